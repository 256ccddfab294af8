import assert from 'node:assert/strict';
import { listFlawsToPractice } from '../../../src/course/drills/flaws.ts';
import { designDrillsOf } from '../../../src/course/pack/design-drills/offered.ts';
import { drillKey } from '../../../src/course/progress/design-drills.ts';
import { recordAnswer, NO_PROGRESS, questionKey } from '../../../src/course/progress/progress.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, noon } from '../practice/topics.ts';

describe('the flaws to drill', () => {
  let packs;
  before(async () => void (packs = [await corePack()]));
  const flawsAfter = (id, kind, progress = NO_PROGRESS) => {
    const record = { id, kind, title: '', subject: '', defining: false, variant: 0, standing: 'unsolved', fact: '' };
    const questions = [{ packId: 'core', topicId: 'design-scenarios', questionId: 'ticket-booking' }];
    const mock = {
      at: noon,
      kind: 'design',
      challenges: [record],
      panel: { set: { questions }, challenges: [record] },
    };
    return listFlawsToPractice([mock], progress, packs);
  };
  const keyOf = (id) => drillKey(designDrillsOf(packs).find(({ drillId }) => drillId === id));

  for (const [name, drillId, isSolved, at, open] of [
    ['lose one whose drill is solved after the mock', 'slow-payments', true, noon + 1, 0],
    ['lose one whose problem is solved on another scenario', 'slow-provider', true, noon + 2 * DAY, 0],
    ['keep one whose drill is missed', 'slow-payments', false, noon + 1, 1],
    ['keep one whose drill was solved before the mock', 'slow-payments', true, noon - DAY, 1],
    ['keep one when a drill on another problem is solved', 'star-posts', true, noon + 1, 1],
  ])
    it(name, () => {
      const progress = recordAnswer(NO_PROGRESS, keyOf(drillId), isSolved, at);
      assert.equal(flawsAfter('slow-provider', 'incident', progress).length, open);
    });

  it('lose a race once its flow question is solved', () => {
    const { challenges } = packs[0].modules
      .flatMap(({ topics }) => topics.flatMap(({ questions }) => questions))
      .find(({ questionId }) => questionId === 'ticket-booking');
    const { id } = challenges.find(({ kind }) => kind === 'race');
    const [{ practice }] = flawsAfter(id, 'race');
    const progress = recordAnswer(NO_PROGRESS, questionKey(practice.topic, practice.question), true, noon + 1);
    assert.deepEqual(flawsAfter(id, 'race', progress), []);
  });
});
