// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { inProject } from '#scripts/lib/project.ts';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { checkPack } from '#authoring/check/check-pack.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { loadPack } from '#course/pack/loading/load-pack.ts';
import { BUILT_IN, memoryFiles, SAMPLE } from '../../course/pack/packs.ts';
import { ARGUED } from '../../course/pack/sample-argument.ts';

const CALM = 'scenario "Calm"\nsystem paxos\nuntil 1s\nat 100ms { p1 does "pizza" }\n';
const BROKEN = `scenario "Broken"
system paxos { proposers 2, acceptors 3, flaw a-proposer-ignores-what-promises-report }
until 2s
at 100ms { partition p2 from p1, a1, a2, a3, l1  p1 does "pizza"  wait 500ms  crash p1  heal  p2 does "sushi" }
expect violation of adoption
expect violation of agreement
`;

async function problemsOf(questions: string, builtIn?): Promise<string[]> {
  const scenes = ['calm', 'broken'].map((id) => ({ id, title: id, description: id }));
  const files = memoryFiles({
    'pack.json': String(SAMPLE['pack.json']).replace('"clocks", ', ''),
    'topics/order/topic.json': JSON.stringify({
      ...JSON.parse(String(SAMPLE['topics/order/topic.json'])),
      prerequisites: [],
      scenes,
    }),
    'topics/order/scenarios/calm.dsim': CALM,
    'topics/order/scenarios/broken.dsim': BROKEN,
    'topics/order/interview-questions.yaml': questions,
  });
  const scripts = { grading: '', programs: '', scenarios: scenarioWorker(), diagrams: '' };
  const problems = await checkPack(files, { scripts, builtIn, jobs: 1, only: { topicId: 'order' } });
  return problems.map(({ line, message, remedy }) => `${line}: ${message} ${remedy}`);
}

function naming(...scenes: [string, string][]): string {
  const steps = ARGUED.argument.steps.map(({ ask }, index) => {
    const [scene, violates] = scenes[index] ?? [];
    return { ask, claim: 'So.', without: scene && { label: 'x', scene, violates } };
  });
  return stringify({ questions: [{ ...ARGUED, argument: { ...ARGUED.argument, steps } }] });
}

describe('the check of arguments', () => {
  it('accepts a scene that violates the property, and says what is wrong with the others', async () => {
    const questions = naming(
      ['broken', 'agreement'],
      ['calm', 'agreement'],
      ['broken', 'promises-are-kept'],
      ['broken', 'agrement'],
    );
    assert.deepEqual(await problemsOf(questions), [
      `22: The run of the scene "calm" doesn't violate "agreement". Name a scene that violates it with the default options of its controls.`,
      `28: The run of the scene "broken" doesn't violate "promises-are-kept". Name another scene, or a property that this one violates: "adoption" or "agreement".`,
      '34: There is no property "agrement". Did you mean "agreement"? Name a property that the scene "broken" violates.',
    ]);
  });

  it("runs scenes of the built-in course, as in the manual's example", async () => {
    const course = loadPack(nodeFiles(inProject('exercises/core')), BUILT_IN, {});
    const manual = readFileSync(inProject('docs/reference/interview-format.md'), 'utf8');
    const [, example] = /### Arguments\n.*?```yaml\n(.*?)```/s.exec(manual);
    assert.deepEqual(await problemsOf(example, () => course), []);
    const [problem] = await problemsOf(
      example.replace('core/raft/lost-vote', 'core/raft/split-vote-storm'),
      () => course,
    );
    assert.match(problem, /doesn't violate/);
  });
});
