// @tag slow
/** The whole extension on two machines, with a stand-in for Settings Sync between them. */
import assert from 'node:assert/strict';
import { deflateRawSync } from 'node:zlib';
import { decompressProgress } from '#course/progress/stored/compact-progress.ts';
import { linesOf } from '#harness/expected.ts';
import { until } from '#harness/until.ts';
import { ARGUED, WITH_ARGUMENT } from '../../../course/pack/sample-argument.ts';
import { CLOCKS, COURSE } from '../../../transcripts/kit/course.ts';
import { closeEditors, openEditor } from '../coach/asking.ts';
import { settle } from '../conversation/windows.ts';

const [READ_AT, MISSED_AT, ANSWERED_AT] = [1768910460000, 1768910520000, 1768910580000];

/** What 0.12.0 records after the lesson on clocks, a wrong answer to `both`, and a right one to `shop`. */
const PROGRESS_OF_0_12_0 = {
  version: 1,
  items: {
    'sample/clocks/lesson/lesson': { kind: 'lesson', state: 'done', changedAt: READ_AT },
    'sample/clocks/question/both': {
      kind: 'question',
      state: 'in-progress',
      changedAt: MISSED_AT,
      reviews: [{ at: MISSED_AT, right: false }],
    },
    'sample/clocks/question/shop': {
      kind: 'question',
      state: 'done',
      changedAt: ANSWERED_AT,
      reviews: [{ at: ANSWERED_AT, right: true }],
    },
  },
};

/** That release syncs its record as raw DEFLATE in base64. Node's zlib packs it here, so today's code has no say in it. */
const FROM_0_12_0 = { 'progress.v1.compact': deflateRawSync(JSON.stringify(PROGRESS_OF_0_12_0)).toString('base64') };

const OWN_WORDS = 'At Acme, each counter only grows, and a receiver goes past the stamp.';

async function openMachine() {
  const opened = await openEditor({ ...COURSE, ...WITH_ARGUMENT });
  const { editor, fake, run, call, replies, contentOf } = opened;
  const { globalState } = editor.context;
  const interview = (isShown) => until(async () => isShown(await contentOf('interview').state()), 'the round goes on');
  return {
    ...opened,
    /** The part of the global state that the extension has registered for Settings Sync. */
    synced: () => Object.fromEntries(globalState.keysForSync.map((key) => [key, globalState.get(key)])),
    /** Settings Sync overwrites those keys, and fires no event. The learner then returns to the window. */
    async receive(state: object) {
      for (const key of globalState.keysForSync) await globalState.update(key, state[key]);
      fake.fire('onDidChangeWindowState', { focused: true });
      await settle();
    },
    tree: async () => (await linesOf(editor.looksAtEverything())).join('\n'),
    /** The state of each item, with its answers. */
    results: () =>
      Object.fromEntries(
        Object.entries(editor.parts.progress.current.items).map(([id, { state, reviews = [] }]) => [
          id.split('/').at(-1),
          [state, ...reviews.map(({ right }) => right)].join(' '),
        ]),
      ),
    finishLesson: () => run('markDone', { kind: 'lesson', ...CLOCKS, itemId: 'lesson' }),
    async missArgument() {
      await run('practice', { questions: [`sample/order/${ARGUED.id}`] });
      await call('questions', 'answer', { kind: 'text', text: OWN_WORDS });
      await call('questions', 'judge', { marks: [true, false, false, false] });
    },
    async failMock() {
      replies.push('Welcome.', JSON.stringify({ part: 'verdict', verdict: 'no hire', reason: 'It oversold.' }));
      await run('mockInterview', { ...CLOCKS, questionId: 'shop' });
      await call('interview', 'begin', { mode: 'mock', minutes: 45 });
      await call('interview', 'converse', { model: 'test::stand-in', level: 'senior', remembers: false });
      await interview(({ conversation }) => conversation.said.length > 0 && !conversation.isBusy);
      await call('interview', 'endConversation', { text: OWN_WORDS, design: '' });
      await interview(({ debrief, conversation }) => debrief && !conversation.isBusy);
    },
    async deleteMock() {
      editor.window.answers.push('Delete');
      await call('interview', 'remove');
    },
  };
}

describe('two machines with Settings Sync', () => {
  let laptop, desktop;
  beforeEach(async () => {
    [laptop, desktop] = [await openMachine(), await openMachine()];
  });
  afterEach(closeEditors);

  async function exchange(): Promise<void> {
    await desktop.receive(laptop.synced());
    await laptop.receive(desktop.synced());
  }

  it('show what the learner did on either, and then have nothing more to send', async () => {
    const ofNewUser = await laptop.tree();
    await laptop.finishLesson();
    await desktop.missArgument();
    await exchange();
    for (const each of [laptop, desktop])
      assert.deepEqual(each.results(), { lesson: 'done', [ARGUED.id]: 'in-progress false' });
    assert.notEqual(await desktop.tree(), ofNewUser);
    assert.equal(await desktop.tree(), await laptop.tree());
    const settled = laptop.synced();
    await exchange();
    assert.deepEqual([laptop.synced(), desktop.synced()], [settled, settled]);
  });

  it("exchange none of the learner's words", async () => {
    await laptop.missArgument();
    await laptop.ask(OWN_WORDS);
    await laptop.failMock();
    const sent = JSON.stringify(Object.values(laptop.synced()).flatMap((value) => [value, decompressProgress(value)]));
    assert.match(sent, /question\/shop/u);
    assert.doesNotMatch(sent, /Acme/u);
  });

  it("lose a deleted mock's result on both, even if the other machine sends its copy first", async () => {
    await laptop.failMock();
    await exchange();
    assert.deepEqual(desktop.results(), { shop: 'in-progress false' });
    await laptop.deleteMock();
    await desktop.finishLesson();
    await laptop.receive(desktop.synced());
    await exchange();
    for (const each of [laptop, desktop]) {
      assert.deepEqual(each.results(), { lesson: 'done' });
      each.editor.restart();
      assert.deepEqual(each.results(), { lesson: 'done' });
    }
  });

  it('take in the progress of 0.12.0, and keep their own work when it overwrites the copy again', async () => {
    await laptop.receive(FROM_0_12_0);
    await laptop.failMock();
    await laptop.receive(FROM_0_12_0);
    await exchange();
    assert.deepEqual(desktop.results(), { lesson: 'done', both: 'in-progress false', shop: 'in-progress true false' });
    await laptop.deleteMock();
    await exchange();
    assert.deepEqual(desktop.results(), { lesson: 'done', both: 'in-progress false', shop: 'done true' });
  });
});
