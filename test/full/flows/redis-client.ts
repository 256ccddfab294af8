/** A connection to Redis that sends one command at a time. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

export async function connectToRedis(host, port) {
  const socket = connect(port, host).setNoDelay();
  await once(socket, 'connect');
  const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
  const reply = async () => {
    const { value: line } = await lines.next();
    const [type, rest] = [line[0], line.slice(1)];
    if (type === '-') return new Error(rest);
    if (type !== '$' && type !== '*') return rest;
    if (rest === '-1') return null;
    if (type === '$') return (await lines.next()).value;
    const items = [];
    while (items.length < Number(rest)) items.push(await reply());
    return items;
  };
  return { query: (command) => (socket.write(`${command}\r\n`), reply()), end: () => socket.destroy() };
}
