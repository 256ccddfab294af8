/**
 * Exchanges lines with a program on Windows, where only the event loop can read a pipe. A second thread reads the pipe,
 * and this thread sleeps until there is a line.
 */
import { MessageChannel, receiveMessageOnPort, Worker, workerData, type MessagePort } from 'node:worker_threads';
import type { ProgramCommand } from '../messages.ts';
import { ProgramEnded, ProgramNotStarted } from '../realm/program-ended.ts';
import { describeExit, LONGEST_LINE, start, type AnswerLimit, type LineExchange } from './program-process.ts';

interface ThreadData {
  readonly command: ProgramCommand;
  readonly port: MessagePort;
  /** Counts the thread's messages. */
  readonly count: Int32Array;
}

type FromThread =
  | { readonly kind: 'started'; readonly pid: number | undefined }
  | { readonly kind: 'refused'; readonly message: string }
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'ended'; readonly exit: string | undefined };

export function openThread(command: ProgramCommand, script: string, limit?: AnswerLimit): LineExchange {
  const { port1: port, port2 } = new MessageChannel();
  const count = new Int32Array(new SharedArrayBuffer(4));
  const data: ThreadData = { command, port: port2, count };
  const thread = new Worker(script, { workerData: data, transferList: [port2] });
  let seen = 0;
  /** @returns undefined if nothing comes within this many milliseconds */
  const receive = (patience = Infinity): FromThread | undefined => {
    for (;;) {
      const received = receiveMessageOnPort(port) as { readonly message: FromThread } | undefined;
      if (received) return received.message;
      // Returns at once if a message has come since.
      if (Atomics.wait(count, 0, seen, patience) === 'timed-out') return undefined;
      seen = Atomics.load(count, 0);
    }
  };
  const close = (): void => {
    port.close();
    void thread.terminate();
  };
  const first = receive();
  if (first?.kind !== 'started') {
    close();
    throw new ProgramNotStarted(first?.kind === 'refused' ? first.message : '');
  }
  // The first answer may include the program's start, which only the job's own limit bounds.
  let nextPatience = Infinity;
  let ended: ProgramEnded | undefined;
  const read = (patience?: number): string => {
    if (ended) throw ended;
    const message = receive(patience);
    if (message?.kind === 'line') return message.text;
    if (!message) limit?.onOver();
    ended = new ProgramEnded('', () => Promise.resolve(message?.kind === 'ended' ? message.exit : undefined));
    throw ended;
  };
  return {
    pid: first.pid,
    read,
    exchange(line) {
      port.postMessage(`${line}\n`);
      const patience = nextPatience;
      nextPatience = (limit?.seconds ?? Infinity) * 1_000;
      return read(patience);
    },
    close,
  };
}

/** Runs in the second thread, and relays lines to and from the program. */
export function serveThread(): void {
  const { port, count, command } = workerData as ThreadData;
  const send = (message: FromThread): void => {
    port.postMessage(message);
    Atomics.add(count, 0, 1);
    Atomics.notify(count, 0);
  };
  let program: ReturnType<typeof start>;
  try {
    program = start(command);
  } catch (error) {
    // The other thread is asleep, and wouldn't hear of an uncaught error.
    return send({ kind: 'refused', message: (error as Error).message });
  }
  let parts: string[] = [];
  let size = 0;
  program.stdout.setEncoding('utf8').on('data', (text: string) => {
    parts.push(text);
    size += text.length;
    if (text.endsWith('\n')) {
      send({ kind: 'line', text: parts.join('').slice(0, -1) });
      parts = [];
      size = 0;
    } else if (size > LONGEST_LINE) program.kill('SIGKILL');
  });
  // Writing to a program that has ended fails, and its end is reported below.
  program.stdin.on('error', () => undefined);
  program.once('close', (code, signal) => send({ kind: 'ended', exit: describeExit(code, signal) }));
  port.on('message', (line: string) => program.stdin.write(line));
  port.on('close', () => program.kill('SIGKILL'));
  send({ kind: 'started', pid: program.pid });
}
