import assert from 'node:assert/strict';
import { listLoadProblems, load, SAMPLE } from '../packs.ts';

const FILE = 'topics/clocks/exercises/counter/debrief.yaml';
const spoken = (id) =>
  `questions: [{ id: ${id}, kind: short-answer, title: Q, difficulty: expert, prompt: Why?, rubric: [So.], solution: So. }]`;
const withDebrief = (text) => ({
  ...SAMPLE,
  'topics/clocks/interview-questions.yaml': spoken('drift'),
  'topics/order/interview-questions.yaml': spoken('causality'),
  [FILE]: text,
});
const exerciseOf = async (files) => (await load(files)).pack.modules[0].topics[0].exercises[0];

describe("an exercise's debrief", () => {
  it('has decisions, and names interview questions of any topic', async () => {
    const debrief = {
      decisions: [{ title: 'Count', explanation: 'So.' }],
      questions: [{ question: 'And ten?', answer: 'Shard.' }],
      followUps: ['drift', 'order/causality'],
    };
    const files = withDebrief(JSON.stringify(debrief));
    assert.deepEqual(await listLoadProblems(files), []);
    assert.deepEqual((await exerciseOf(files)).debrief, debrief);
  });

  for (const [name, message] of [
    ['causality', 'The topic "clocks" has no interview question "causality".'],
    ['order/why', 'The topic "order" has no interview question "why".'],
    ['time/drift', 'There is no topic "time" in this pack.'],
    ['other/clocks/drift', `"other/clocks/drift" doesn't name an interview question.`],
    ['drift', 'The question "drift" is given twice.'],
  ])
    it(`is reported if it names ${name} after drift`, async () => {
      const problems = await listLoadProblems(withDebrief(`followUps:\n  - drift\n  - ${name}\n`));
      assert.deepEqual(problems, [`${FILE}:3:5 ${message}`]);
    });

  it('is reported once if it has a mistake, and leaves the exercise usable', async () => {
    const files = withDebrief('decisions: [{ title: Count }]');
    assert.equal((await listLoadProblems(files)).length, 1);
    const { exerciseId, debrief } = await exerciseOf(files);
    assert.deepEqual([exerciseId, debrief], ['counter', undefined]);
  });
});
