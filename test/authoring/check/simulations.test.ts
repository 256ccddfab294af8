// @tag slow
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { programChild } from '#scripts/lib/lab-child.ts';
import { inProject } from '#scripts/lib/project.ts';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { checkPack } from '#authoring/check/check-pack.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { registerPacks } from '#programs/own-code/packs.ts';
import { childScript } from '../../course/grader/support.ts';

const SKELETON = inProject('samples/pack/simulations/my-simulation');

describe('checking the simulations of a pack', () => {
  let root: string;

  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'pack-'));
    cpSync(inProject('samples/pack/pack.json'), path.join(root, 'pack.json'));
    cpSync(inProject('samples/pack/topics/my-topic/topic.json'), path.join(root, 'topics/my-topic/topic.json'));
    const topic = path.join(root, 'topics/my-topic');
    edit(path.join(topic, 'topic.json'), /"scenes": \[[^]*\],\n/, '"scenes": [],\n');
    edit(path.join(topic, 'topic.json'), '["durable-counter"]', '[]');
    writeFileSync(path.join(topic, 'lesson.md'), 'A rumor spreads.\n');
  });
  afterEach(() => {
    registerPacks([]);
    rmSync(root, { recursive: true });
  });

  function edit(file: string, piece: string | RegExp, replacement: string): void {
    const text = readFileSync(file, 'utf8');
    assert.notEqual(text.replace(piece, replacement), text);
    writeFileSync(file, text.replace(piece, replacement));
  }

  async function problemsWith(file: string, piece: string, replacement: string): Promise<readonly string[]> {
    cpSync(SKELETON, path.join(root, 'simulations/rumor'), { recursive: true });
    rmSync(path.join(root, 'simulations/rumor/try-it.dsim'));
    edit(path.join(root, 'simulations/rumor', file), piece, replacement);
    const scripts = { grading: childScript, programs: programChild(), scenarios: scenarioWorker(), diagrams: '' };
    const problems = await checkPack(nodeFiles(root), { scripts, jobs: 1 });
    return problems.map(
      ({ file: found, line, message }) => `${found.replace('simulations/rumor/', '')}:${line} ${message}`,
    );
  }

  for (const [mistake, file, piece, replacement, problems] of [
    [
      'a claim that means nothing',
      'simulation.json',
      'is informed',
      'is infomred',
      ['simulation.json:31 No node is ever "infomred". Did you mean "informed"?'],
    ],
    [
      'a claim that only a scenario can check',
      'simulation.json',
      'every node is informed',
      'sent rumor > 3',
      [
        'simulation.json:31 Only speak of what nodes are and show. Events and numbers of messages belong in a scenario.',
      ],
    ],
    [
      'a claim that is broken',
      'simulation.json',
      'within 10s',
      'within 100ms',
      ["simulation.json:31 With seed 1: It didn't happen within 100 ms. Seen: true of n0."],
    ],
    [
      'code that throws',
      'node.ts',
      "this.role = 'informed';",
      "this.role = 'informed';\n    if (this.#context.id > 0) throw new Error('Who?');",
      [
        'node.ts:39 With seed 1: n7: Error: Who? (node.ts:39)',
        "simulation.json:31 With seed 1: It didn't happen within 10 s. Seen: true of n0.",
      ],
    ],
    [
      'code that is unreadable',
      'node.ts',
      'onMessage(): void {',
      'onMessage(: void {',
      ['node.ts:23 node.ts:23: Unexpected token'],
    ],
  ] as const)
    it(`finds ${mistake}`, async () => {
      assert.deepEqual(await problemsWith(file, piece, replacement), problems);
    });
});
