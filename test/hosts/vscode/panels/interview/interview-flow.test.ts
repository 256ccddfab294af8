// @tag slow
/** The flow of a mock interview, from the question to the review. */
import assert from 'node:assert/strict';
import { findFlowBlocks } from '#design/drawing/reading/flow-blocks.ts';
import { settingId } from '#hosts/vscode/settings.ts';
import { until } from '#harness/until.ts';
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
const DESIGN = 'flowchart LR\n  users --> api[Booking service x4] --> db[(PostgreSQL)]';
const withFlow = (...steps: string[]): string =>
  [DESIGN, '%% flow', ...steps.map((step) => `%%   ${step}`), '%% end flow'].join('\n');
const RACY = withFlow(
  'select holder from seat where id = 1',
  'if holder is not null return 409',
  'update seat set holder = :user where id = 1',
);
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

describe('the flow in a conversation with a language model', () => {
  const SAID = 'I sell each seat once.';
  const RACE = {
    do: 'race',
    title: 'One seat',
    tables: [{ name: 'seat', columns: ['id', 'holder'], rows: [[1, null]] }],
    requests: ['book x2'],
    promises: [{ holds: 'succeeded(book) <= 1', harm: 'Both get it.' }],
    faults: ['race'],
  };

  /** A learner whose model runs the race. Its translator writes down the statements of this drawing's flow. */
  async function learnerWithModel(design: string) {
    const learner = await learnerWith({ 'topics/order/questions.yaml': SCENARIO });
    const lines = findFlowBlocks(design)[0].lines.map(({ text, indent }) => ({
      code: ' '.repeat(indent + 2) + text,
      quote: SAID,
    }));
    const replies = [
      'Welcome.',
      JSON.stringify(RACE),
      JSON.stringify({ lines: [{ code: 'book:' }, ...lines] }),
      'Why?',
      'Great. {"verdict": "hire", "gaps": []}',
    ];
    learner.models.push(fakeModel(() => [replies.shift()]));
    return learner;
  }

  async function talk(design: string) {
    const learner = await learnerWithModel(design);
    let panel = await learner.open({ interview: 'design' });
    const settled = () =>
      until(async () => {
        const state = await panel.state();
        return !state.conversation.isBusy && state;
      }, 'the model has answered');
    await panel.methods.begin({ mode: 'mock', minutes: 35 });
    await panel.methods.converse({ model: 'stand-in', level: 'senior', remembers: true });
    await settled();
    await panel.methods.say({ text: SAID, design, model: 'stand-in' });
    await settled();
    panel.dispose();
    panel = await learner.open({ interview: 'design' }, panel.restoreData());
    await panel.methods.endConversation({ text: '', design });
    const { run } = (await settled()).conversation.said.find(({ from }) => from === 'run');
    return [run.outcome, (await panel.methods.replay({ id: run.number })).report.verdict];
  }

  it('holds if it is safe', async () => assert.deepEqual(await talk(SAFE), ['held', 'safe']));

  it('breaks with a race, whose counterexample the review can show', async () =>
    assert.deepEqual(await talk(RACY), ['broke', 'unsafe']));

  it('asks whether to go on if the request limit keeps the model from checking a run', async () => {
    const learner = await learnerWithModel(RACY);
    // The greeting, the race and its translation are three requests.
    learner.settings.set(settingId('requestsPerMock'), 3);
    const panel = await learner.open({ interview: 'design' });
    // Like the page, the test reads the state only when it is told of a change.
    let shown = panel.state();
    let awaited;
    panel.onDidChange(() => {
      awaited = panel.restoreData().conversation?.awaited?.kind;
      shown = panel.state();
    });
    // The run waits until the model's last change is shown, which could otherwise bring the result along.
    const create = learner.runService.create.bind(learner.runService);
    const mayRun = Promise.withResolvers<void>();
    learner.runService.create = (...args) => mayRun.promise.then(() => create(...args));
    await panel.methods.begin({ mode: 'mock', minutes: 35 });
    await panel.methods.converse({ model: 'stand-in', level: 'senior', remembers: true });
    const isIdle = async () => !(await panel.state()).conversation.isBusy;
    await until(isIdle, 'the model has greeted the candidate');
    await panel.methods.say({ text: SAID, design: RACY, model: 'stand-in' });
    await until(() => awaited === 'result', 'the page is told that the run has begun');
    mayRun.resolve();
    await until(isIdle, 'the run has ended');
    const { said, isBusy, isAtLimit } = (await shown).conversation;
    assert.deepEqual([said.at(-1).run?.outcome, isBusy, isAtLimit], [undefined, false, true]);
    panel.dispose();
  });
});
