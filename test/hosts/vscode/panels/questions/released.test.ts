/** A quiz and its tab, as the first releases stored them. */
import assert from 'node:assert/strict';
import { learnerWith } from '../kinds.ts';

const QUESTIONS = `questions:
  - id: rope
    kind: choice
    difficulty: beginner
    prompt: Which of these holds a ship?
    options: [{ text: A rope., right: true, note: It does. }, { text: A wish., right: false, note: It does not. }]
    solution: A rope does.
  - id: order
    kind: order
    difficulty: intermediate
    prompt: Put the work into order.
    items: [Come near., Throw the rope., Tie it.]
    solution: One after the other.
  - id: why
    kind: short-answer
    difficulty: advanced
    prompt: Why does a rope hold?
    rubric: [Names friction., Names the pole., Names tension., Names the knot.]
    solution: Because of friction.
  - id: build
    kind: design
    difficulty: expert
    prompt: Design a harbor.
    rubric: [Names water., Names land.]
    solution: Water meets land.
`;

const AT = new Date(2026, 0, 4, 12).getTime();
const stored = (state, ...answers) => ({
  kind: 'question',
  state,
  changedAt: AT,
  reviews: answers.map((right, index) => ({ at: AT + index, right })),
});
const ITEMS = {
  'sample/order/question/rope': stored('done', false, true),
  'sample/order/question/order': stored('in-progress', false),
  'sample/order/question/why': stored('done', true),
  'sample/order/question/build': stored('in-progress'),
};
const SAVED = { questionId: 'order', answer: { kind: 'order', order: [2, 1, 0] } };

describe('the quiz of an earlier release', () => {
  it('opens with its answer, and counts a question as missed if only the second try of the day was right', async () => {
    const learner = await learnerWith({ 'topics/order/questions.yaml': QUESTIONS });
    await learner.progress.update((before) => ({ ...before, items: ITEMS }));
    const panel = await learner.open({ packId: 'sample', topicId: 'order' }, SAVED);
    const { current, answer, questions } = await panel.state();
    assert.deepEqual([current, answer], [1, SAVED.answer]);
    assert.deepEqual(
      questions.map(({ state, isMissed }) => (isMissed ? 'missed' : state)),
      ['missed', 'missed', 'done', 'in-progress'],
    );
  });
});
