// @tag slow
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { programChild } from '#scripts/lib/lab-child.ts';
import { inProject } from '#scripts/lib/project.ts';
import { Programs } from '#programs/own-code/programs.ts';
import { openSession } from '#programs/own-code/remote-session.ts';
import type { RunningProgram } from '#programs/own-code/running-program.ts';
import type { SimulationView } from '#shared/contract/simulation/simulation.ts';
import { UserError } from '#shared/util/user-error.ts';
import { replayRun } from '#harness/sessions.ts';

const EAGER = inProject('test/fixtures/programs/eager.ts');

describe('the session of a program', () => {
  const programs = new Programs({ script: programChild() });
  after(() => programs.dispose());

  it('behaves like any other, and reopens where it was', async () => {
    const session = await openSession(async () => programs.start(EAGER), EAGER, { nodes: 4 });
    assert.equal(session.isUnderWay, false);
    assert.deepEqual(
      (await session.snapshot()).nodes.map(({ command }) => command),
      [null, null, null, null],
      'There is no field for commands that the code ignores.',
    );
    const led = await session.seek({ time: 1_000_000 });
    assert.deepEqual(
      led.nodes.map(({ name, role }) => [name, role]),
      ['n0', 'n1', 'n2', 'n3'].map((name) => [name, 'leader']),
    );
    const crashed = await session.act({ kind: 'crash', node: 2, torn: false });
    assert.equal(crashed.nodes[2]?.status, 'crashed');
    assert.equal(session.isUnderWay, true);
    await assert.rejects(session.act({ kind: 'crash', node: 2, torn: false }), UserError);
    const saved = session.save();
    assert.equal(saved.program, EAGER);
    session.close();
    const again = await openSession(async () => programs.start(EAGER), EAGER, saved);
    assert.deepEqual((await again.snapshot()).nodes, crashed.nodes);
    again.close();
  });

  it('passes on commands to code that takes them', async () => {
    const place = inProject('test/fixtures/programs/obedient.ts');
    const session = await openSession(async () => programs.start(place), place, { nodes: 2 });
    await session.seek({ time: 1_000 });
    const { nodes } = await session.act({ kind: 'command', node: 1, command: 'set x 1' });
    session.close();
    assert.deepEqual(
      nodes.map(({ command, summary }) => [command?.verb, summary]),
      [
        ['Tell', 'told ""'],
        ['Tell', 'told set x 1'],
      ],
    );
  });

  it("begins with an exercise's commands, or else says how to give one", async () => {
    const place = inProject('test/fixtures/programs/obedient.ts');
    const lastTitle = async (words) => {
      const session = await openSession(async () => programs.start(place), place, {}, words);
      const { telling } = await session.seek({ time: 5_000 });
      session.close();
      return telling.now.title;
    };
    assert.equal(await lastTitle({}), 'The nodes have started, and are idle.');
    assert.equal(
      await lastTitle({ nodes: { noun: 'station' }, commands: [{ node: 1, command: 'go' }] }),
      'Station 1 gets the command “go”.',
    );
  });

  it('uses the latest code when it starts over', async () => {
    const folder = await mkdtemp(path.join(tmpdir(), 'dsim-session-'));
    const place = path.join(folder, 'node.ts');
    const write = (role: string) => writeFile(place, `export class Node { role = ${role}; onMessage() {} }`);
    const roles = (view: SimulationView) => view.nodes.map(({ role }) => role);
    await write("'first'");
    const session = await openSession(async () => programs.start(place), place, { nodes: 2 });
    assert.equal(await session.isOutdated(), false);
    await write("'second'");
    assert.equal(await session.isOutdated(), true);
    assert.deepEqual(roles(await session.seek({ time: 1_000 })), ['first', 'first']);
    await session.configure({});
    assert.deepEqual(roles(await session.seek({ time: 1_000 })), ['second', 'second']);
    assert.equal(await session.isOutdated(), false);
    await write('');
    await assert.rejects(session.configure({}), /^UserError: node\.ts:1: /);
    assert.deepEqual(roles(await session.snapshot()), ['second', 'second'], 'The run stays as it was.');
    session.close();
    await rm(folder, { recursive: true });
  });

  it('exports a run that opens without the program', async () => {
    const session = await openSession(async () => programs.start(EAGER), EAGER, {});
    await session.seek({ time: 500_000 });
    const { nodes } = await session.snapshot();
    const stored = await session.shared();
    const file = await session.exportRun({ format: 'run', from: 0, to: 0 });
    assert.deepEqual(JSON.parse(file.text), JSON.parse(JSON.stringify(stored)));
    session.close();
    assert.ok(!JSON.stringify(stored).includes(EAGER));
    const { session: elsewhere, deviation } = await replayRun(stored);
    assert.equal(deviation, null);
    assert.deepEqual(
      (await elsewhere.snapshot()).nodes.map(({ name, role }) => [name, role]),
      nodes.map(({ name, role }) => [name, role]),
    );
  });

  it('leaves no process behind when new code fails, and keeps telling of progress', async () => {
    const did: string[] = [];
    const codes = ['broken', 'first', 'first', 'unbuilt', 'broken', 'second', 'second', 'third'];
    const started: { onProgress(): void }[] = [];
    const start = async (): Promise<RunningProgram> => {
      const code = codes.shift()!;
      const saved = { type: 'program', values: { nodes: 2 }, branches: [{}, { values: { nodes: 3 } }], branch: 1 };
      const program = {
        code,
        onProgress: () => undefined,
        end: () => did.push(`end ${code}`),
        hasSameCode: async (other: { code: string }) => (code === 'unbuilt' ? assert.fail(code) : other.code === code),
        async ask({ kind, values }: { kind: string; values: unknown }) {
          did.push(`${kind} ${code} ${JSON.stringify(values)}`);
          return code === 'broken' ? undefined : { kind: 'returned', state: { saved } };
        },
      };
      started.push(program);
      return program as unknown as RunningProgram;
    };
    await assert.rejects(openSession(start, '', {}), { message: 'The program was ended.' });
    const session = await openSession(start, '', { nodes: 2 });
    session.onJobChange(() => did.push('progress'));
    for (const seed of [1, 2, 3, 4]) await session.configure({ seed }).catch(({ message }: Error) => did.push(message));
    started.at(-1)!.onProgress();
    assert.deepEqual([await session.isOutdated(), await session.isOutdated()], [false, true]);
    session.close();
    assert.deepEqual(did.join('; ').split(/; (?=open)/), [
      'open broken {}; end broken',
      'open first {"nodes":2}; end first; call first [{"seed":1}]; end unbuilt; unbuilt',
      'open broken {"nodes":3}; end broken; The program was ended.',
      'open second {"nodes":3}; end first; call second [{"seed":4}]; progress; end second; end third; end second',
    ]);
  });
});
