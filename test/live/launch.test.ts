import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { commandIn, launcher } from '../../src/live/launch.ts';
import { realClock } from '../../src/live/real-clock.ts';
import { runProgram } from '../../src/maelstrom/run.ts';
import { WORKLOADS } from '../../src/maelstrom/workloads/workloads.ts';
import { inProject } from '../../scripts/lib/project.ts';
import { ORDER } from './virtual.ts';

const programs = inProject('test/fixtures/maelstrom');

function run(...command: readonly [string, ...string[]]) {
  // With several nodes, any of them could be the first to end.
  const order = { ...ORDER, workload: WORKLOADS['unique-ids'], nodes: 1, clients: 2, time: 200_000, recovery: 0 };
  return runProgram(order, launcher(command, programs), realClock());
}

describe('a program on this machine', () => {
  it('is a path, possibly with spaces, or a command with its arguments', async () => {
    const folder = await mkdtemp(path.join(tmpdir(), 'dsim-command-'));
    await writeFile(path.join(folder, 'my node'), '');
    const words = (text: string) => commandIn(text, folder);
    assert.deepEqual(words(' ./my node '), ['./my node']);
    assert.deepEqual(words(`python3 -u 'my node.py' --log="a b"`), ['python3', '-u', 'my node.py', '--log=a b']);
    assert.deepEqual(words("./don't stop"), ["./don't", 'stop']);
    await rm(folder, { recursive: true });
  });

  it('says why it can’t run', async () => {
    await assert.rejects(run('./nothing'), {
      message: "n0 can't be started: there is no program ./nothing.",
    });
    await assert.rejects(run('./node.py'), {
      message: "n0 can't be started: ./node.py isn't executable. Run chmod +x ./node.py.",
    });
    await assert.rejects(run(process.execPath, '-e', 'console.error("no luck"); process.exitCode = 3'), {
      message: 'n0 exited with code 3. Its last lines on stderr:\n  no luck',
    });
  });
});
