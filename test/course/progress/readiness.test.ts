import assert from 'node:assert/strict';
import { designReadiness } from '../../../src/course/progress/readiness.ts';
import { topic } from '../practice/topics.ts';

describe('readiness for a design round', () => {
  const topics = [topic('quiz', 3)];
  const scenarios = topic('scenarios', 0, 12);
  const interview = (questionId: string, grade?: string) => ({
    kind: 'design',
    share: 1,
    grade,
    panel: { set: { questions: [{ packId: 'core', topicId: 'scenarios', questionId }] } },
  });
  const after = (...past) => designReadiness(past, [...topics, scenarios]);

  it('rises with each scenario that ends with Hire', () =>
    assert.deepEqual(after(interview('d0', 'hire')), { done: 1, of: 8 }));

  it('is complete after eight of them', () => {
    const eight = Array.from({ length: 8 }, (_, place) => interview(`d${place}`, 'hire'));
    assert.deepEqual(after(...eight), { done: 8, of: 8 });
  });

  for (const grade of ['strong-no-hire', 'no-hire', 'borderline', 'undecided', undefined])
    it(`stays at zero with all points and ${grade ?? 'no verdict'}`, () =>
      assert.equal(after(interview('d0', grade)).done, 0));

  it('counts a scenario once', () => assert.equal(after(interview('d0', 'hire'), interview('d0', 'hire')).done, 1));

  it('follows the latest verdict on a scenario', () =>
    assert.equal(after(interview('d0', 'hire'), interview('d0', 'no-hire')).done, 0));

  it("isn't shown without scenarios", () => assert.equal(designReadiness([], topics), undefined));
});
