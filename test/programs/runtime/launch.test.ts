// @tag slow
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mock } from 'node:test';
import { inProject } from '#scripts/lib/project.ts';
import { parseCommand, createLauncher } from '#programs/runtime/launch.ts';
import { untilDescendants, untilGone } from '../../shared/os/processes.ts';
import { standIns } from '../../shared/os/stand-ins.ts';
import { onUnix } from '#harness/systems.ts';

function start(...command: readonly [string, ...string[]]) {
  const seen: string[] = [];
  const emitter = new EventEmitter();
  const note = (kind: string, event: string) => (text: string) => {
    seen.push(`${kind} ${text}`);
    emitter.emit(event);
  };
  const program = createLauncher(command, inProject('test/fixtures/maelstrom'))('n0', {
    printed: note('printed', 'line'),
    logged: note('logged', 'line'),
    ended: note('ended', 'end'),
    refused: note('refused', 'end'),
  });
  return { program, seen, line: () => once(emitter, 'line'), end: () => once(emitter, 'end').then(() => seen) };
}

/** Stops the timers. On a busy machine, the time for a program's last lines could be up before they are read. */
const stopTime = (): void => mock.timers.enable({ apis: ['setTimeout'] });

describe('a program on Windows', () => {
  const replace = standIns();

  it('refuses a pause with a reason', () => {
    const { program, seen } = start(process.execPath, '-e', 'process.stdin.resume()');
    replace(process, { platform: 'win32' });
    program.pause();
    assert.match(seen.join(), /^refused can't be paused: Windows has no signal/);
  });
});

describe('a program on this machine', () => {
  it('is a path, possibly with spaces, or a command with its arguments', async () => {
    const folder = await mkdtemp(path.join(tmpdir(), 'dsim-command-'));
    await writeFile(path.join(folder, 'my node'), '');
    const long = 'x'.repeat(300);
    const lines = [' ./my node ', `python3 -u 'my node.py' --log="a b"`, "./don't stop", `node ${long}`, ''];
    assert.deepEqual(
      lines.map((line) => parseCommand(line, folder)),
      [['./my node'], ['python3', '-u', 'my node.py', '--log=a b'], ["./don't", 'stop'], ['node', long], ['']],
    );
    await rm(folder, { recursive: true });
  });

  onUnix.describe('with a shell', () => {
    afterEach(() => mock.reset());

    for (const [script, ...expected] of [
      ['printf "a\\n\\nb"; exit 3', 'printed a', 'printed ', 'printed b', 'ended exited with code 3'],
      ['echo no luck >&2; kill -s USR1 $$', 'logged no luck', 'ended was ended by SIGUSR1'],
      ['cat /dev/zero', 'ended printed 16 million characters without a line break'],
    ] as const)
      it(`tells what it prints and how it ends: ${script}`, async () => {
        stopTime();
        assert.deepEqual(await start('sh', '-c', script).end(), expected);
      });

    it('has ended even if its child still holds its output open', async () => {
      assert.deepEqual(await start('sh', '-c', 'sleep 600 &').end(), ['ended exited with code 0']);
    });

    it("says why it can't start", async () => {
      assert.deepEqual(await Promise.all([start('./nothing').end(), start('./node.py').end()]), [
        ["refused can't be started: there is no program ./nothing"],
        ["refused can't be started: ./node.py isn't executable. Run chmod +x ./node.py"],
      ]);
    });

    it("doesn't fill our memory with an endless line on stderr", async () => {
      stopTime();
      const [rest = '', ...after] = await start('sh', '-c', 'head -c 20000000 /dev/zero >&2').end();
      assert.deepEqual([rest.length < 4_000_010, ...after], [true, 'ended exited with code 0']);
    });

    it("is ended if it doesn't read", async () => {
      const { program, seen } = start('sleep', '600');
      const write = (megabytes: number) => program.write('x'.repeat(megabytes * 1e6));
      write(63);
      assert.deepEqual(seen, []);
      write(2);
      write(1);
      assert.deepEqual(seen, ["ended doesn't read its standard input: 64 MB of messages wait for it"]);
      await untilGone([program.pid!]);
    });

    it('can be paused, resumed, and asked to end while it is paused', async () => {
      const { program, line, end } = start('cat');
      const pause = () => {
        program.pause();
        return untilDescendants(process.pid, (all) =>
          all.some(({ pid, state }) => pid === program.pid && /^T/.test(state)),
        );
      };
      await pause();
      program.write('ü');
      program.resume();
      await line();
      await pause();
      program.terminate();
      assert.deepEqual(await end(), ['printed ü', 'ended was ended by SIGTERM']);
    });

    it('reports no end that we have caused', async () => {
      const { program, seen } = start('cat');
      program.kill();
      await untilGone([program.pid!]);
      await start('true').end();
      assert.deepEqual(seen, []);
    });
  });
});
