import assert from 'node:assert/strict';
import { designDrillsOf } from '../../../src/course/pack/design-drills/offered.ts';
import { topicsOf } from '../../../src/course/practice/syllabus.ts';
import { findBiggestGap } from '../../../src/course/progress/biggest-gap.ts';
import { drillKey } from '../../../src/course/progress/design-drills.ts';
import { NO_PROGRESS, questionKey, recordAnswer } from '../../../src/course/progress/progress.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, noon } from '../practice/topics.ts';

describe("a learner's biggest gap", () => {
  let packs;
  before(async () => void (packs = [await corePack()]));
  const gapOf = (progress, ...past) => {
    const gap = findBiggestGap(progress, past, packs);
    return gap && `${gap.subject.topicId}: ${gap.evidence.map(({ kind }) => kind).join(', ')}`;
  };
  const answer = (before, id, count, right, at = noon) => {
    const topic = topicsOf(packs).find(({ topicId }) => topicId === id);
    return topic.questions
      .filter(({ kind }) => kind !== 'design')
      .slice(0, count)
      .reduce((progress, question) => recordAnswer(progress, questionKey(topic, question), right, at), before);
  };
  const play = (before, right, at = noon) => {
    const drill = designDrillsOf(packs).find(({ problem }) => problem === 'Retry storm');
    return recordAnswer(before, drillKey(drill), right, at);
  };
  const mock = (challenges, stages) => ({
    at: noon,
    kind: 'design',
    challenges,
    panel: { set: { questions: [{ packId: 'core', topicId: 'any', questionId: 'any' }] }, challenges, stages },
  });
  const failed = mock([{ id: 'storm', kind: 'incident', subject: 'Storm', standing: 'unsolved', topic: 'retries' }]);

  it('needs more than one missed question', () =>
    assert.deepEqual(
      [1, 2].map((count) => gapOf(answer(NO_PROGRESS, 'cap', count, false))),
      [undefined, 'cap: missed question, missed question'],
    ));

  it('adds up what a mock and a drill show about one topic', () =>
    assert.equal(gapOf(play(answer(NO_PROGRESS, 'cap', 5, false), false), failed), 'retries: open flaw, missed drill'));

  it('names the test that failed', () => {
    const titled = mock([{ ...failed.challenges[0], title: 'Everybody retries' }]);
    const { evidence } = findBiggestGap(NO_PROGRESS, [titled], packs);
    assert.deepEqual(evidence, [{ kind: 'open flaw', test: 'Everybody retries' }]);
  });

  it("is the skipped estimates once the same mock's flaw is practiced, or if more speaks against them", () => {
    const poor = mock(failed.challenges, { asked: [], ended: [{ stage: 'estimates', text: '' }] });
    const learners = [NO_PROGRESS, play(NO_PROGRESS, true, noon + 1), answer(NO_PROGRESS, 'estimation', 2, false)];
    assert.deepEqual(
      learners.map((progress) => gapOf(progress, poor)),
      [
        'retries: open flaw',
        'estimation: skipped stage',
        'estimation: skipped stage, missed question, missed question',
      ],
    );
  });

  it('closes when the drill is solved on a later day', () =>
    assert.equal(gapOf(play(play(NO_PROGRESS, false), true, noon + DAY), failed), undefined));

  it('is a skipped stage, until three questions on its topic are answered right', () => {
    const hurried = mock([], { asked: ['Who?'], ended: [{ stage: 'api', text: '', isSkipped: true }] });
    hurried.panel.conversation = {};
    const gapAfter = (count) => gapOf(answer(NO_PROGRESS, 'api-design', count, true, noon + 1), hurried);
    assert.deepEqual([2, 3].map(gapAfter), ['api-design: skipped stage', undefined]);
  });
});
