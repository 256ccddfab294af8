// @tag slow
import assert from 'node:assert/strict';
import { topicsOf } from '#course/practice/syllabus.ts';
import { questionsOf } from '#course/practice/topic-question.ts';
import { Binding } from '#design/checks/challenges/binding/binding.ts';
import { isMiscalculated } from '#design/checks/challenges/calculation/miscalculation.ts';
import { corePack } from '../../../../course/pack/loaded.ts';

describe('a load that broke', () => {
  let challenge;
  before(async () => {
    const scenarios = questionsOf(topicsOf([await corePack()]));
    [challenge] = scenarios.find(({ question }) => question.questionId === 'job-scheduler').question.challenges;
  });

  function runWith([workers, key]) {
    const text = `flowchart LR\n  u[Users] --> api[API] --> db[(DynamoDB runs)]\n  w[Worker x${workers}] -- polls --> db`;
    const approach = { answers: { due: 'db', workers: 'w', key }, paths: {}, mechanisms: [] };
    return new Binding({ text, challenge, variant: 0, approach });
  }

  for (const [name, broken, held, expected] of [
    ['too few workers, and a fix', [100, 'job'], [170, 'job'], true],
    ['too few workers, and no fix', [20, 'job'], undefined, true],
    ['a hot key, and a fix', [170, 'minute'], [170, 'job'], false],
    ['a hot key and too few workers, and no fix', [20, 'minute'], undefined, false],
  ] as const)
    it(`is ${expected ? 'a' : 'no'} miscalculation with ${name}`, () =>
      assert.equal(isMiscalculated(runWith(broken), held && runWith(held)), expected));
});
