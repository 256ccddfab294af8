// @tag slow
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { Network } from '#engine/sim/network.ts';
import { Random } from '#engine/sim/random.ts';
import { withProgramFrom } from '#programs/own-code/worker-pool.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { Cluster } from '#programs/services/cluster.ts';
import { Links } from '#programs/services/links.ts';
import { isListening, listen } from '#programs/services/ports.ts';
import { NO_DELAY, settingsOf } from '#simulation/catalog/user-systems/service/definition.ts';
import { describeAnswer } from '#simulation/catalog/user-systems/service/operations.ts';
import { until } from '#harness/until.ts';
import { untilDescendants, untilGone } from '../../shared/os/processes.ts';
import { standIns } from '../../shared/os/stand-ins.ts';
import { FIXTURES, HTTP, onUnix, skipAnHour } from './running.ts';

/** A server that logs its port, and leaves the listening to the test. */
const IDLE = "sh -c 'echo {port}; exec cat'";

onUnix('a cluster', () => {
  const replace = standIns();
  const cleanups: (() => unknown)[] = [];
  afterEach(() => Promise.all(cleanups.splice(0).map((clean) => clean())));

  function begin(command: string, parameters = 'nodes 1', client = HTTP) {
    const scene = compileOrThrow(`scenario "Try" system service "${command}" { ${parameters} } ${client}`);
    const { system } = withProgramFrom(FIXTURES, scene);
    const settings = settingsOf({ ...system.parameters, timeout: 10_000_000 });
    const exempt = [...settings.names.keys()].slice(settings.nodes);
    const network = new Network(settings.names.length, { ...NO_DELAY, exempt }, Random.fromSeed(1));
    const links = new Links(settings.nodes, () => network, 1);
    const [cluster, stopping] = [new Cluster(system, settings, links), new AbortController()];
    const started = cluster.start(stopping.signal).then(
      () => 'started',
      ({ message }: Error) => message,
    );
    cleanups.push(() => (stopping.abort(), started.then(() => cluster.stop())));
    const logOf = (node: number) => until(() => cluster.servers[node]?.lastWords.split('\n  ')[1], 'a line of the log');
    const read = async (client: number, key: string) =>
      describeAnswer(await cluster.call(client, { type: 'read', key }));
    return { cluster, network, links, stopping, started, logOf, read };
  }

  async function serve(port: string | number, listener: RequestListener = () => undefined): Promise<number> {
    const server = createServer(listener);
    cleanups.push(() => server.close());
    return listen(server, Number(port));
  }

  for (const addresses of ['per-link', 'per-node'])
    it(`cuts the links that the network cuts, with addresses ${addresses}`, async () => {
      const command = './server.mjs --port {port} --peers {peers} --careless';
      const { cluster, network, links, started, read } = begin(command, `nodes 3, addresses ${addresses}`);
      assert.equal(await started, 'started');
      network.partition([[0], [1, 2]]);
      await cluster.call(3, { type: 'write', key: 'a', value: 1 });
      await cluster.call(4, { type: 'write', key: 'b', value: 2 });
      await until(async () => (await read(5, 'b')) === '2', 'n1 to reach n2');
      assert.deepEqual([await read(3, 'a'), await read(3, 'b'), await read(4, 'a')], ['1', 'nothing', 'nothing']);
      const isCallerKnown = links.takeTraffic().some(({ from, to }) => from === 1 && to === 2);
      assert.ok(isCallerKnown);
      network.heal();
      await until(async () => (await read(4, 'a')) === '1', 'the partition to heal');
    });

  it('refuses connections to a crashed node and across a cut, until the fault is over', async () => {
    const { cluster, network, logOf } = begin("sh -c 'echo {port} {peers}; exec cat'", 'nodes 2');
    const [n0, n1] = [(await logOf(0)).split(/[ :]/), (await logOf(1)).split(/[ :]/)];
    await serve(n1[0]!, (_, response) => response.end());
    const reachesN1 = () => isListening(Number(n0[2]));
    cluster.follow({ kind: 'crash', node: 1 }, 0);
    assert.equal(await reachesN1(), false, 'n1 has crashed');
    cluster.follow({ kind: 'restart', node: 1 }, 1);
    await until(reachesN1, 'the restart');
    network.link(1, 0).blocked = true;
    cluster.follow({ kind: 'cut', from: 1, to: 0 }, 2);
    assert.equal(await reachesN1(), false, 'the way back is cut');
    network.heal();
    cluster.follow({ kind: 'heal' }, 3);
    await until(reachesN1, 'the cut to heal');
  });

  it('closes a shared port that no running server can reach', async () => {
    const { cluster, network, logOf } = begin("sh -c 'echo {n1}; exec cat'", 'nodes 3, addresses per-node');
    const port = Number((await logOf(0)).split(':')[1]);
    network.link(1, 0).blocked = true;
    cluster.follow({ kind: 'cut', from: 1, to: 0 }, 0);
    assert.equal(await isListening(port), true, 'n2 still reaches n1');
    cluster.follow({ kind: 'crash', node: 2 }, 1);
    assert.equal(await isListening(port), false, 'n2 has crashed');
  });

  it('resets a connection across a cut to a shared port, and says that it opened', async () => {
    const { cluster, network, logOf } = begin('node caller.mjs {n1}', 'nodes 3, addresses per-node');
    await logOf(0);
    network.link(0, 1).blocked = true;
    cluster.follow({ kind: 'cut', from: 0, to: 1 }, 0);
    cluster.servers[0]!.tell('call');
    await until(() => cluster.servers[0]!.lastWords.includes('ECONNRESET'), 'the reset');
    assert.match(cluster.findings(false).remarks!.join(), /^Connections to n1 opened during a cut/);
  });

  it('finds servers that are connected past the proxies during a partition', async () => {
    const { cluster, network, started } = begin('node gossip.mjs {port} {dir}', 'nodes 2');
    assert.equal(await started, 'started');
    network.partition([[0], [1]]);
    cluster.follow({ kind: 'partition', groups: [[0], [1]] }, 0);
    const finding = await until(() => cluster.findings(false).evaded[0], 'the direct connection');
    assert.match(finding, /^A network fault didn't take effect: n\d and n\d are connected directly/);
  });

  it('refuses shared addresses on Windows', async () => {
    replace(process, { platform: 'win32' });
    assert.match(await begin(IDLE, 'addresses per-node').started, /^"addresses per-node" doesn't work on Windows/);
  });

  it('fills in the blanks, and leaves nothing behind', async () => {
    const blanks = '{node} {id} {port} {peer-port} {address} {n0} {n1} {peers} {dir}';
    const { cluster, stopping, started, logOf } = begin(`sh -c 'echo ${blanks}; exec cat'`, 'nodes 2');
    const lines = [await logOf(0), await logOf(1)];
    const ports = [...new Set(lines.join().match(/(?<=[ :])\d{4,5}\b/g))];
    assert.deepEqual(
      lines.map((line) =>
        line
          .replace(/ \S*dsim-service-\w+/, ' DISKS')
          .replaceAll(/\d{4,5}/g, (port) => 'ABCDEFGH'[ports.indexOf(port)]!)
          .replaceAll('127.0.0.1', ''),
      ),
      ['n0 0 A B :C :C :D :D DISKS/n0', 'n1 1 E F :G :H :G :H DISKS/n1'],
    );
    await serve(ports[5]!, (_, response) => response.end('F'));
    const reply = await fetch(`http://127.0.0.1:${ports[3]}`, { headers: { connection: 'close' } });
    assert.equal(await reply.text(), 'F', 'peers reach each other’s second port');
    const [disk, pids] = [lines[0]!.split(' ').at(-1)!, cluster.servers.map(({ group }) => group!)];
    assert.ok(existsSync(disk));
    stopping.abort();
    await started;
    await cluster.stop();
    await untilGone(pids);
    assert.deepEqual([existsSync(disk), cluster.error], [false, undefined]);
  });

  it('follows a redirect to a node’s own port, and no other', async () => {
    const { started, logOf, read } = begin(IDLE, 'nodes 2');
    let visits = 0;
    const [n0, n1] = [await logOf(0), await logOf(1)];
    const other = await serve(0, (_, response) => response.end(String(++visits)));
    await serve(n1, ({ url }, response) => response.end(url === '/kv/a' ? 'n1' : ''));
    await serve(n0, ({ url }, response) =>
      response.writeHead(307, { location: `http://127.0.0.1:${url === '/kv/b' ? other : n1}${url}` }).end(),
    );
    assert.deepEqual([await started, await read(2, 'a')], ['started', '"n1"']);
    await assert.rejects(read(2, 'b'), {
      message: `The service redirects to http://127.0.0.1:${other}/kv/b. Clients only follow redirects to the nodes of this run, on 127.0.0.1.`,
    });
    assert.equal(visits, 0);
  });

  it('gives a client program the address of its node, and ends it when the run is canceled', async () => {
    const client = `client "sh -c 'while read line; do echo fail $$ {node} {port} {address} $line; done'"`;
    const { logOf, started, stopping, read } = begin(IDLE, 'nodes 2', client);
    await Promise.all([logOf(0), logOf(1)]);
    const [, pid, node, port, address] = (await read(3, 'a')).split(' ');
    assert.deepEqual([node, address, await isListening(Number(port))], ['n1', `127.0.0.1:${port}`, true]);
    stopping.abort();
    await started;
    await untilGone([Number(pid)]);
  });

  it('gives up on a service that doesn’t listen', async () => {
    const { started, logOf } = begin(IDLE);
    const port = await logOf(0);
    skipAnHour();
    const why = `After 30 s, n0 doesn't listen on 127.0.0.1:${port}, which is its {port}.`;
    assert.equal(await started, `${why} Its last lines:\n  ${port}`);
  });

  it('gives up on a service that refuses every read', async () => {
    const { started, logOf } = begin(IDLE);
    const port = await logOf(0);
    await serve(port, (_, response) => (skipAnHour(), response.writeHead(403).end('no')));
    assert.equal(await started, `After 30 s, “read k1” gets: refused: HTTP 403 no. Its last lines:\n  ${port}`);
  });

  it('says what keeps it from starting', async () => {
    const port = await serve(0);
    const client = `client "sh -c 'while read line; do echo ok 5; done'"`;
    const old = begin(IDLE, 'nodes 1, clients 2, workload transactions', client);
    await serve(await old.logOf(0));
    const runs = [
      old,
      begin(IDLE, `nodes 1, port ${port}`),
      begin('./nothing'),
      begin('./server.mjs/x'),
      begin("sh -c 'echo {node} has no license; exit 3'"),
    ];
    assert.deepEqual(await Promise.all(runs.map(({ started }) => started)), [
      "Before anything is written, “transaction read k1” gets: 5. Keep the service's data in {dir}, and let a key without a value read as nothing.",
      `The service can't start: port ${port} is taken. End the program that has it, or leave out "port" to get free ones.`,
      "n0 can't be started: there is no program ./nothing.",
      "n0 can't be started: a part of the path ./server.mjs/x isn't a folder. Correct the path.",
      'n0 exited with code 3. Its last lines:\n  n0 has no license',
    ]);
  });

  it('leaves no process and no folder behind when its owner is killed', async () => {
    const plan = [{ program: "sh -c 'sleep 60; true' {dir}", client: { program: 'cat' } }, settingsOf({ nodes: 2 })];
    const source = JSON.stringify(import.meta.resolve('../../../src/programs/services/cluster.ts'));
    const code = `await new (await import(${source})).Cluster(...${JSON.stringify(plan)}).start(new AbortController().signal);`;
    const owner = spawn(process.execPath, ['--input-type=module', '-e', code], { stdio: 'inherit' });
    const started = await untilDescendants(
      owner.pid!,
      (found) => found.filter(({ command }) => command === 'sleep 60').length === 2,
    );
    const disk = started.find(({ command }) => command.endsWith('/n0'))!.command.split('true ')[1]!;
    assert.ok(existsSync(disk));
    owner.kill('SIGKILL');
    await untilGone(started.map(({ pid }) => pid));
    await until(() => !existsSync(disk), `the removal of ${disk}`);
  });
});
