// @tag second-half
/** test/full/serve.test.ts has shards, Python and --check. */
import assert from 'node:assert/strict';
import { createServer } from 'node:net';
import { inProject } from '#scripts/lib/project.ts';
import { listen } from '#programs/services/ports.ts';
import { expectText } from '#harness/expected.ts';
import { untilGone } from '../../shared/os/processes.ts';
import { Disk } from '../../transcripts/kit/disk.ts';
import { copyStage, freePorts, serve } from './served.ts';
import { runDsim } from './support.ts';

const DSIM = inProject('scripts/dsim.ts');

describe('dsim serve', function () {
  this.timeout(300_000);
  let disk;
  let store;
  beforeEach(() => copyStage((disk = new Disk()), 'kv-service/solution'));
  afterEach(async () => {
    await store?.stop();
    disk.remove();
  });

  it('applies a write once, although its leader is killed and all servers restart', async () => {
    const port = await freePorts();
    const append = (server) => store.ask(server, 'POST', '/kv/cart?client=me&seq=1', 'milk');
    store = serve(DSIM, disk, port);
    const [, leader, pid] = await store.printed(/n(\d) \(process (\d+)\) is the leader/);
    assert.equal(await append(0), 'milk\n');
    process.kill(Number(pid), 'SIGKILL');
    await store.printed(new RegExp(`n${leader} .* It restarts from its files`));
    assert.equal(await append((Number(leader) + 1) % 3), 'milk\n');
    assert.equal(await store.stop(), 0);
    await untilGone([...store.output().matchAll(/process (\d+)/g)].map(([, each]) => Number(each)));

    store = serve(DSIM, disk, port);
    assert.equal(await store.ask(1, 'GET', '/kv/cart'), 'milk\n');
  });

  it('stops all servers when the code throws, and names the line', async () => {
    const code = disk.read('store/index.ts').replace('  onStart() {', '$& throw new Error("Oops");');
    const line = code.split('\n').findIndex((each) => each.includes('Oops')) + 1;
    disk.write({ 'store/index.ts': code });
    store = serve(DSIM, disk, await freePorts());
    assert.equal(await store.ended, 2);
    assert.match(store.output(), new RegExp(`Oops.* \\(index\\.ts:${line}\\)\\n[^]*has crashed, so all servers stop`));
  });

  it('takes a single file, as the editor names it outside an exercise', async () => {
    disk.write({ 'other/mine.ts': 'export class Node { onMessage() {} }', 'other/index.ts': '(' });
    const { complaints } = await runDsim(['serve', disk.at('other/mine.ts')], {});
    assert.match(complaints, /mine\.ts has no onRequest\(\)/);
  });

  it('explains bad input', async () => {
    const taken = createServer();
    const port = await listen(taken);
    disk.write({ 'other/index.ts': 'export class Node { onMessage() {} }' });
    const lines = [];
    for (const line of [
      'missing',
      'other',
      'store --port 70000',
      `store --port ${port}`,
      'store --id 0',
      'store --id 3 --peers 127.0.0.1:1,127.0.0.1:2',
      'store --out shown',
      `store --check --out ${disk.at('other')}`,
    ]) {
      const [folder, ...options] = line.split(' ');
      const { exitCode, complaints } = await runDsim(['serve', disk.at(folder), ...options], {});
      lines.push(`dsim serve ${line}\n  ${exitCode}: ${complaints}\n`);
    }
    taken.close();
    await expectText(
      new URL('./serve.txt', import.meta.url),
      disk.anonymous(lines.join('\n')).replaceAll(port, 'TAKEN'),
    );
  });
});
