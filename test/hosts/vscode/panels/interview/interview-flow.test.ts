/** The flow of a mock interview, from the question to the review. */
import assert from 'node:assert/strict';
import { findFlowBlocks } from '../../../../../src/design/drawing/reading/flow-blocks.ts';
import { until } from '../../../../harness/until.ts';
import { fakeModel } from '../../fake.ts';
import { learnerWith, signal } from '../kinds.ts';

const SCENARIO = `questions:
  - id: seats
    kind: design
    difficulty: advanced
    prompt: Design a box office.
    rubric: [Sells each seat once]
    solution: Sell each seat once, with a conditional update.
    estimates: [{ id: rate, ask: Bookings, unit: /s, times: [40] }]
    conditions:
      load: 40
      requests: [{ name: book, share: 1, does: writes }]
      goals: [no accepted order lost]
      flow:
        ask: Two fans want the last seat.
        records: [{ name: seat, rule: one holder, example: seat 14C }]
        faults: [race]
`;
const flowQuestion = (id: string, fault: string, ...broken: string[]): string => `  - id: ${id}
    kind: flow
    difficulty: beginner
    prompt: Fix it.
    drawing: ${JSON.stringify(DESIGN)}
    effect: { records: [{ name: seat, rule: one holder }], faults: [${fault}] }
    broken: ${JSON.stringify([...broken, 'update seat set holder = :user where id = 1'].join('\n'))}
    steps: "update seat set holder = :user where id = 1 and holder is null\\nif rows = 0 return 409"
    solution: Like this.
`;
const DESIGN = 'flowchart LR\n  users --> api[Booking service x4] --> db[(PostgreSQL)]';
const withFlow = (...steps: string[]): string =>
  [DESIGN, '%% flow', ...steps.map((step) => `%%   ${step}`), '%% end flow'].join('\n');
const RACY = withFlow(
  'select holder from seat where id = 1',
  'if holder is not null return 409',
  'update seat set holder = :user where id = 1',
);
const CHECK = ['select holder from seat where id = 1', 'if holder is not null return 409'];
const FLOW_QUESTIONS = [
  flowQuestion('blind-write', 'race'),
  flowQuestion('failover', 'failover', ...CHECK),
  flowQuestion('check-then-act', 'race', ...CHECK),
];
const SAFE = withFlow('update seat set holder = :user where id = 1 and holder is null', 'if rows = 0 return 409');

/** @param flows the flows that the candidate hands in, one after another */
async function play(...flows: string[]) {
  const learner = await learnerWith({ 'topics/order/questions.yaml': SCENARIO });
  let panel = await learner.open({ interview: 'design', format: { mode: 'mock', minutes: 45 } }, undefined);
  const work = {
    text: 'Sell each seat once, with a conditional update.',
    numbers: ['40'],
    design: DESIGN,
  };
  for (const stage of ['requirements', 'estimates', 'design']) await panel.methods.endStage({ ...work, stage }, signal);
  const skip = { step: (await panel.state()).challenge.id, move: { kind: 'next' }, design: DESIGN };
  await panel.methods.move(skip, signal);
  // A second click must not skip the race as well.
  const { id: step } = (await panel.methods.move(skip, signal)).challenge;
  const shown = [];
  for (const design of flows) {
    await panel.methods.move({ step, move: { kind: 'run' }, design }, signal);
    const saved = JSON.parse(JSON.stringify(panel.restoreData()));
    panel.dispose();
    panel = await learner.open({ interview: 'design' }, saved);
    await until(async () => !(await panel.state()).challenge.task.isRunning, 'the search has ended');
    shown.push((await panel.state()).challenge.task.result.report.verdict);
  }
  await panel.methods.move({ step, move: { kind: 'next' }, design: flows.at(-1) }, signal);
  const { report } = await panel.methods.endStage({ ...work, stage: 'wrap-up' }, signal);
  return { shown, panel, ...report.tests[0] };
}

describe('the flow in a mock interview', () => {
  it('holds if it is safe, and the review can show its search', async () => {
    const { panel, id, outcome } = await play(SAFE);
    assert.deepEqual([outcome, (await panel.methods.replay({ id })).report.verdict], ['held', 'safe']);
  });

  it('shows its counterexample, and can be fixed', async () => {
    const { shown, outcome } = await play(RACY, SAFE);
    assert.deepEqual([shown, outcome], [['unsafe', 'safe'], 'broke, then held']);
  });

  it('is unsolved while it is unsafe, and not checked while it is missing', async () => {
    const { outcome, paragraphs } = await play(RACY);
    assert.equal(outcome, 'still breaks');
    assert.match(paragraphs[0], /seat 14C/);
    assert.equal((await play(DESIGN)).outcome, 'not tested');
  });
});

describe('the flow in a conversation with a language model that would hire anybody', () => {
  const SAID = 'I sell each seat once.';

  /** The translator writes down the statements of this drawing's flow. */
  async function talk(design: string) {
    const learner = await learnerWith({
      'topics/order/questions.yaml': SCENARIO,
      'topics/clocks/questions.yaml': `questions:\n${FLOW_QUESTIONS.join('')}`,
    });
    const lines = findFlowBlocks(design)[0].lines.map(({ text, indent }) => ({
      code: ' '.repeat(indent) + text,
      quote: SAID,
    }));
    const replies = [
      'Welcome.',
      '{"do": "test", "id": "the flow"}',
      JSON.stringify({ lines }),
      'Why?',
      'Great. {"hire": true, "topics": []}',
    ];
    learner.models.push(fakeModel(() => [replies.shift()]));
    let panel = await learner.open({ interview: 'design' });
    const settled = () =>
      until(async () => {
        const state = await panel.state();
        return !state.conversation.isBusy && state;
      }, 'the model has answered');
    await panel.methods.begin({ mode: 'mock', minutes: 35 });
    await panel.methods.converse({ model: 'stand-in', level: 'senior' });
    await settled();
    await panel.methods.say({ text: SAID, design, model: 'stand-in' });
    await settled();
    panel.dispose();
    panel = await learner.open({ interview: 'design' }, panel.restoreData());
    await panel.methods.endConversation({ text: '', design });
    return { learner, panel, ...(await settled()).report };
  }

  it('holds if it is safe', async () => assert.equal((await talk(SAFE)).tests[0].outcome, 'held'));

  it('is unsolved with a race, has its counterexample, and leads to the flow question for that race', async () => {
    const { learner, panel, tests, takeaways, coverage } = await talk(RACY);
    await panel.methods.practice(takeaways[0].practice.exercise);
    assert.deepEqual(
      [tests[0].outcome, coverage, learner.opened],
      ['still breaks', undefined, ['Find the Race: check-then-act']],
    );
    assert.equal((await panel.methods.replay({ id: takeaways[0].replay })).report.verdict, 'unsafe');
  });
});
