import assert from 'node:assert/strict';
import { recordOfDive } from '../../../../src/course/interview/challenges/record.ts';
import { outcomeOf } from '../../../../src/course/interview/deep-dives/outcome.ts';
import { sampleDive } from '../../pack/deep-dives/sample.ts';

const dive = sampleDive();
const answer = (result: string, question = 'Why?', ...said: string[]) => ({ result, question, said });
const [UNAIDED, HINTED, MISSED] = ['unaided', 'hinted', 'missed'].map((result) => answer(result));
const RESOLVED = { text: 'Redrawn.', isResolved: true };
const STANDING = { text: 'Not drawn.', isResolved: false };

/** Three right answers, unless the changes say otherwise. */
function outcomeWith(changes: object, of = dive) {
  const clean = { rejected: [], hints: [], contradictions: [], isAssigned: false };
  const answers = [UNAIDED, UNAIDED, UNAIDED];
  return outcomeOf(of, { approach: 'buffer', answers, ...clean, ...changes });
}

describe('the outcome of a deep dive', () => {
  for (const [name, changes, expected] of [
    ['no mistake', {}, 'strong, held'],
    ['one answer before the pack changed', { answers: [UNAIDED] }, 'weak, not checked'],
    ["the interviewer's approach", { isAssigned: true }, 'strong, held'],
    ['a resolved contradiction', { contradictions: [RESOLVED] }, 'strong, held'],
    ['two standing contradictions', { contradictions: [STANDING, STANDING] }, 'weak, unsolved'],
    ['two unfit approaches', { rejected: ['retry', 'shed'] }, 'weak, fixed when asked'],
    ['a hint before the follow-ups', { hints: ['Wait.'] }, 'solid, fixed with a hint'],
    ['two answers before time ran out', { answers: [UNAIDED, UNAIDED] }, 'solid, held'],
    ['one answer and a miss', { answers: [UNAIDED, MISSED], hints: ['Wait.'] }, 'weak, unsolved'],
    ['one answer and a hinted one', { answers: [UNAIDED, HINTED], hints: ['Wait.'] }, 'weak, fixed with a hint'],
  ] as const)
    it(`is "${expected}" with ${name}`, () => {
      const outcome = outcomeWith(changes);
      assert.equal(`${outcome.rating}, ${recordOfDive({}, outcome, 0).standing}`, expected);
    });

  for (const [name, changes, mistake] of [
    ['nothing after a resolved contradiction', { contradictions: [RESOLVED] }, undefined],
    [
      'the first contradiction that stands',
      { contradictions: [RESOLVED, STANDING, { ...STANDING, text: 'Later.' }] },
      'Not drawn.',
    ],
    [
      'the first unfit approach before a miss',
      { rejected: ['retry', 'buffer'], answers: [MISSED] },
      'You chose “Retry”. That adds load.',
    ],
    [
      'the first miss before a hinted answer',
      { answers: [HINTED, answer('missed', 'How?', 'So.'), MISSED] },
      'Asked “How?” you answered “So.”',
    ],
    [
      'the first hinted answer before a contradiction',
      { answers: [answer('hinted', 'How?', 'Wrong.', 'Right.'), HINTED], contradictions: [STANDING] },
      'Asked “How?” you answered “Wrong.”',
    ],
    [
      'the need for help, not the right answer after a hint',
      { answers: [answer('hinted', 'How?', 'Right.')] },
      'Asked “How?” you needed help.',
    ],
    ['a pass, without claiming any help', { answers: [MISSED] }, 'Asked “Why?” you gave no answer.'],
  ] as const)
    it(`names as the mistake ${name}`, () => assert.equal(outcomeWith(changes).mistake, mistake));

  it("compares all approaches, each with its own lesson, and marks the candidate's picks", () => {
    const approaches = dive.approaches.map((each) => ({ ...each, topic: `on-${each.id}` }));
    const outcome = outcomeWith({ rejected: ['retry'] }, { ...dive, approaches });
    assert.deepEqual([outcome.dive, outcome.title, outcome.topic], ['backlogs', 'Backlogs', 'clocks']);
    assert.deepEqual(outcome.comparison, [
      { name: 'Buffer', when: 'Bursts.', topic: 'on-buffer', isChosen: true },
      { name: 'Shed', when: 'Overload.', topic: 'on-shed', isChosen: false },
      { name: 'Retry', unfit: 'That adds load.', topic: 'on-retry', isChosen: true },
    ]);
  });

  it("passes on the dive's sources, for the review", () => {
    const references = [{ title: 'Queues', url: 'https://example.com/queues' }];
    assert.deepEqual(outcomeWith({}, sampleDive({}, { references })).references, references);
  });

  it("doesn't mark the approach that the interviewer assigned", () =>
    assert.equal(outcomeWith({ isAssigned: true }).comparison[0].isChosen, false));
});
