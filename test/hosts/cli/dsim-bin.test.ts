// @tag second-half
/** The command itself, both from an installed package and from a checkout. */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import esbuild from 'esbuild';
import { parts } from '#scripts/build/parts.ts';
import { inProject } from '#scripts/lib/project.ts';
import { childScript } from '../../course/grader/support.ts';
import { untilDescendants, untilGone } from '../../shared/os/processes.ts';
import { Disk } from '../../transcripts/kit/disk.ts';
import { onUnix } from '#harness/systems.ts';
import { INTERRUPTIBLE, pressCtrlC } from './interruptible.ts';

const FLAKY =
  'scenario "Flaky <&>"\nsystem raft { nodes 3 }\nseeds 1..12\nuntil 400ms\nat 1ms { pause n3 }\neventually within 250ms "Somebody \\u0001 leads.": some server is leader\n';
const GOES = 'scenario "Goes"\nsystem raft { nodes 3 }\nseeds 1..5\nuntil 400ms\nfinally: n1 is up\n';
const LONG = 'scenario "Long"\nsystem raft { nodes 5 }\nseeds 1..100000\nuntil 2s\nfinally: n1 is up\n';

describe('the command dsim', () => {
  const disk = new Disk();
  const { folder } = disk;
  const written = (name: string): string => disk.read(name);

  /** @param interruptAt interrupts the command once its standard error matches */
  async function start(script: string, line: string, interruptAt?: RegExp) {
    const child = spawn(process.execPath, [script, ...line.split(' ')], { cwd: folder, stdio: INTERRUPTIBLE });
    let [out, complaints] = ['', ''];
    child.stdout.on('data', (data: Buffer) => (out += data.toString()));
    child.stderr.on('data', (data: Buffer) => {
      complaints += data.toString();
      if (interruptAt?.test(complaints)) pressCtrlC(child);
    });
    await once(child, 'close');
    return { code: child.exitCode, out, complaints };
  }

  const installed = path.join(folder, 'node_modules', 'distributed-systems-mastery');
  const manifest = JSON.parse(readFileSync(inProject('package.json'), 'utf8')) as { bin: { dsim: string } };
  const program = path.join(installed, manifest.bin.dsim);

  before(async () => {
    // The bundle starts in a third of the time that the sources need.
    for (const options of parts.host(false)) await esbuild.build({ ...options, outdir: path.join(installed, 'dist') });
    cpSync(childScript, path.join(installed, 'dist', 'lab-child.cjs'));
    cpSync(inProject('package.json'), path.join(installed, 'package.json'));
    disk.write({ 'flaky.dsim': FLAKY, 'goes.dsim': GOES, 'long.dsim': LONG });
  });
  after(() => disk.remove());

  it('gives the same result with any number of threads, in shards and from the sources, with the right exit code', async () => {
    const run = 'run flaky.dsim goes.dsim';
    const one = await start(program, `${run} --jobs 1 --json 1.json --junit 1.xml`);
    assert.equal(one.code, 1);
    assert.equal(one.complaints, '');
    assert.match(one.out, /FAILED with \d+ of 12 seeds \(1 to 12\)/);
    const shards = await Promise.all([
      start(program, `${run} --jobs 2 --shard 1/2 --json shard-1.json`),
      start(inProject('scripts/dsim.ts'), `${run} --jobs 2 --shard 2/2 --json shard-2.json`),
    ]);
    for (const { complaints } of shards) assert.equal(complaints, '');
    const merged = await start(program, 'merge shard-2.json shard-1.json --json merged.json --junit merged.xml');
    assert.deepEqual(merged, one);
    for (const kind of ['json', 'xml']) assert.equal(written(`merged.${kind}`), written(`1.${kind}`));
  });

  it('stops when it is interrupted, reports what was done, and exits with 130', async () => {
    const { code, out } = await start(program, 'run long.dsim --progress --json none.json', /Long: \d+ of 100000 runs/);
    assert.equal(code, 130);
    assert.match(
      out,
      /passed with \d[\d,]* of 100,000 seeds[^]*Interrupted after \d[\d,]* of 100,000 runs; no files were written\.\n$/,
    );
    assert.throws(() => written('none.json'));
  });

  it('writes its files and keeps its exit code if nobody reads the output', async () => {
    const child = spawn(process.execPath, [program, 'run', 'goes.dsim', '--json', 'unread.json'], { cwd: folder });
    child.stdout.destroy();
    const [complaints] = await Promise.all([child.stderr.toArray(), once(child, 'close')]);
    assert.equal(child.exitCode, 0);
    assert.equal(complaints.join(''), '');
    assert.match(written('unread.json'), /"Goes"/);
  });

  onUnix.describe('in a shell', () => {
    const shell = (line: string): string =>
      execFileSync('sh', ['-c', `dsim() { "$NODE" "$DSIM" "$@"; }; ${line}`], {
        cwd: folder,
        env: { ...process.env, NODE: process.execPath, DSIM: program },
        encoding: 'utf8',
      });

    it('adds a report to its own output, if that is the file', () => {
      shell('dsim run goes.dsim --json apart.json > apart.txt; dsim run goes.dsim --json /dev/stdout > both.txt');
      assert.equal(written('both.txt'), written('apart.txt') + written('apart.json'));
    });

    it('reads the standard input, and expands a pattern itself', () => {
      disk.write({
        'long.log': `${'\n'.repeat(70_000)}{:process 0 :type :invoke :f :acquire} {:process 0 :type :ok :f :acquire}`,
      });
      assert.match(shell('dsim check-history - < long.log'), /^HOLDS/m);
      assert.match(shell('dsim run "go*.dsim" --progress 2>&1'), /^Goes: 5 of 5 runs\nGoes \(goes\.dsim\)\n/m);
    });

    it("keeps the earlier report if the new one doesn't fit, and says so of its output, too", () => {
      const why = "can't be written: it would be larger than a file may be there. Choose another place.\n2\n";
      disk.write({ 'kept.json': 'earlier' });
      const said = shell(`ulimit -f 0; dsim run goes.dsim --json kept.json 2>&1 > /dev/null; echo $?
        dsim --help 2>&1 > help.txt; echo $?`);
      assert.equal(said, `kept.json ${why}The output ${why}`);
      assert.equal(written('kept.json'), 'earlier');
    });

    /** Sends the signal once a grandchild runs, and waits until everything has ended. */
    async function endsWith(signal: NodeJS.Signals, ...args: string[]): Promise<void> {
      const child = spawn(process.execPath, [program, ...args], { cwd: folder, stdio: 'ignore' });
      const started = await untilDescendants(child.pid!, (all) => all.some(({ command }) => command === 'sleep 600'));
      child.kill(signal);
      await untilGone([child.pid!, ...started.map(({ pid }) => pid)]);
    }
    const HANGS = ['sh', '-c', 'sleep 600 & wait'];
    /** A program's first message shows that dsim has told its reaper of it. A SIGKILL before that leaves an orphan. */
    const READS_AND_HANGS = ['sh', '-c', 'read -r _; sleep 600 & wait'];

    it("takes Maelstrom's nodes with it when it is killed", () =>
      endsWith('SIGKILL', 'maelstrom', '--workload', 'echo', '--nodes', '1', '--', ...READS_AND_HANGS));

    for (const [what, signal, commands] of [
      ['a graded program', 'SIGKILL', { run: READS_AND_HANGS }],
      ['a compiler', 'SIGHUP', { build: HANGS, run: ['true'] }],
      ['a compiler', 'SIGINT', { build: HANGS, run: ['true'] }],
    ] as const) {
      it(`takes ${what} with it after ${signal}`, () => {
        const language = { title: 'Shell', entry: 'solution.sh', extension: '.sh', ...commands };
        disk.write({ 'own/dsim.json': JSON.stringify(language), 'own/solution.sh': '' });
        const exercise = inProject('exercises/core/topics/time-and-order/exercises/lamport-clocks');
        return endsWith(signal, 'repeat', exercise, 'own', 'local-events');
      });
    }
  });
});
