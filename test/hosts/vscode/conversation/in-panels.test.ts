import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import { briefOnPage } from '#course/coach/brief.ts';
import { ThreadSession } from '#hosts/vscode/coach/session.ts';
import { until } from '#harness/until.ts';
import { HABIT, linesOf, TIMEOUT_POINT, VERDICT } from '../../../course/interview/talk/recorded-feedback.ts';
import { createMemento } from '../fake.ts';
import { CHOSEN, openComputer } from './windows.ts';

const key = 'course';
const model = CHOSEN;

describe('the driver of dialogues in the panels', () => {
  let computer;
  let one;
  beforeEach(async () => {
    computer = await openComputer();
    one = computer.openWindow();
  });
  afterEach(() => computer.close());

  async function askCoach(text = 'Show me.') {
    await one.run('ask');
    return computer.sending(() => one.call('coach', 'say', { key, text }));
  }

  const threadOf = async (window) => (await window.state('coach')).thread;
  const textsOf = ({ said }) => said.map(({ text }) => text);

  describe('keeps the words of a reply that breaks off', () => {
    const BEGUN = 'Return the lease:\n```ts\nreturn { holder: id, until: now +';

    it('after Stop, which sends nothing, even inside a code sample', async () => {
      await (await askCoach()).write(BEGUN);
      const { thread } = await one.call('coach', 'stop', { key });
      assert.deepEqual([textsOf(thread), thread.awaited, thread.isBusy], [['Show me.', BEGUN], null, false]);
    });

    it('after Stop, whereas its command is neither shown nor carried out', async () => {
      await (await askCoach()).write('It depends.\n{"do": "state", "design": "I read it."}');
      const { thread } = await one.call('coach', 'stop', { key });
      assert.deepEqual([textsOf(thread), thread.canConfirm], [['Show me.', 'It depends.'], false]);
    });

    it('after a lost connection, and makes them a line once the learner goes on', async () => {
      const request = await askCoach();
      await request.write('A lease ');
      await request.write('expires.');
      await request.fail();
      const failed = await threadOf(one);
      assert.deepEqual([failed.partial, failed.isBusy], ['A lease expires.', false]);
      assert.match(failed.problem, /The connection is lost/u);
      await askCoach('And then?');
      const { problem, ...thread } = await threadOf(one);
      assert.deepEqual([textsOf(thread), problem], [['Show me.', 'A lease expires.', 'And then?'], null]);
    });

    it('after a reload, which sends nothing, until a new reply replaces them', async () => {
      const request = await askCoach();
      await request.write('A lease ');
      await request.write('expires.');
      await one.reload();
      await one.run('ask');
      const { partial, isBusy } = await threadOf(one);
      assert.deepEqual([partial, isBusy], ['A lease expires.', false]);
      await (await computer.sending(() => one.call('coach', 'askAgain', { key }))).end('It ends.');
      assert.deepEqual(textsOf(await threadOf(one)), ['Show me.', 'It ends.']);
    });

    it('as feedback after a reload, with their verdict', async () => {
      const { request, round } = await computer.endRound(one);
      await request.write(linesOf([VERDICT]));
      await request.write(`\n${linesOf([TIMEOUT_POINT])}\n{"part": "hab`);
      await one.reload();
      await one.parts.panels.interview.open(round, 1);
      const { headline, gaps, shortfall } = (await one.state('interview')).debrief;
      assert.deepEqual(
        [headline, gaps.map(({ title }) => title), shortfall],
        ['No hire for senior, but close', [TIMEOUT_POINT.title], 'The feedback was cut off before its end.'],
      );
    });
  });

  it('goes on with a round from where another window has taken it', async () => {
    const other = computer.openWindow();
    await one.parts.panels.interview.open({ interview: 'design' }, 1);
    await one.call('interview', 'begin', { mode: 'mock', minutes: 45 });
    const opening = { model, level: 'senior', remembers: false };
    await (await computer.sending(() => one.call('interview', 'converse', opening))).end('Welcome.');
    await until(() => computer.stored().includes('Welcome.'), 'the round is saved');
    await other.parts.panels.interview.open({ interview: 'design' }, 1);
    await (
      await computer.sending(() => other.call('interview', 'say', { text: 'A queue.', design: '', model }))
    ).end('Why?');
    await until(() => computer.stored().includes('Why?'), 'the reply is saved');
    one.window.fake.fire('onDidChangeWindowState', { focused: true });
    const { conversation } = await one.call('interview', 'say', { text: 'For peaks.', design: '', model });
    assert.deepEqual(textsOf(conversation), ['Welcome.', 'A queue.', 'Why?', 'For peaks.']);
  });

  describe('with a finished round in two windows', () => {
    let other;
    beforeEach(async () => {
      const { request, round } = await computer.endRound(one);
      await request.end(linesOf([VERDICT, HABIT, { ...TIMEOUT_POINT, redo: undefined, ask: undefined }]));
      other = computer.openWindow(createMemento());
      await other.parts.panels.interview.open(round, 1);
    });

    it('puts a reply only under the question that it answers', async () => {
      const first = await computer.sending(() => one.call('interview', 'discuss', { text: 'Why no hire?', model }));
      await other.call('interview', 'redo', { gap: 2, model });
      const second = await computer.sending(() => other.call('interview', 'discuss', { text: 'My answer.', model }));
      await first.end('No hire, because of the race.');
      await second.end('That meets the bar.\n{"do": "judge", "outcome": "meets"}');
      const { followUps } = (await other.state('interview')).debrief;
      assert.deepEqual(
        followUps.map((followUp) => [...textsOf(followUp), followUp.outcome]),
        [
          ['Why no hire?', null],
          [HABIT.redo, 'My answer.', 'That meets the bar.', 'meets'],
        ],
      );
    });

    it('leaves it deleted, and closes it in the other window', async () => {
      one.window.answers.push('Delete');
      await one.call('interview', 'remove');
      await other.call('interview', 'dismiss', { mistake: 1, isOn: true }).catch(() => undefined);
      assert.deepEqual([Boolean(other.content('interview')), computer.stored().includes(HABIT.title)], [false, false]);
    });

    it("sends it to no model but its own from Home's card", async () => {
      await computer.offerChosen(false);
      other.content('interview').goTo('1');
      assert.deepEqual((await other.state('interview')).debrief.followUps, []);
      await computer.offerChosen(true);
      assert.equal((await computer.sending(async () => other.content('interview').goTo('1'))).model, 'Chosen');
    });
  });

  describe('in the coach', () => {
    it('sends no code once Include my code is off, also in the further requests for a message', async () => {
      await one.run('ask');
      const brief = async ({ sharesCode }) => briefOnPage('An exercise.', [['Code', sharesCode && 'my own code']]);
      const view = { page: { key: 'exercise', title: 'Exercise', brief }, source: undefined };
      const session = new ThreadSession(one.parts.panels.coach.services, view, { changed() {}, isShown: () => true });
      await one.call('coach', 'share', { what: 'code', isOn: true });
      const first = await computer.sending(() => session.take({ kind: 'say', text: 'Why?', selection: '', model }));
      await one.call('coach', 'share', { what: 'code', isOn: false });
      const second = await computer.sending(() => first.end('{"do": "dance"}'));
      session.dispose();
      assert.deepEqual(
        [first, second].map(({ prompt }) => prompt.includes('my own code')),
        [true, false],
      );
    });

    it("leaves a thread alone that it can't read, until the learner deletes it", async () => {
      await (await askCoach('My long conversation')).end('Yes.');
      const { threads } = one.parts.panels.coach.services.documents.stores;
      await threads.update(key, { ...threads.get(key), awaited: { kind: 'of a later version' } });
      await one.call('coach', 'keepDraft', { key, text: 'Half a' });
      await assert.rejects(one.call('coach', 'say', { key, text: 'Hello?' }), /can't be read/u);
      assert.equal((await one.state('coach')).isUnreadable, true);
      assert.match(computer.stored(), /My long conversation/u);
      one.window.answers.push('Delete');
      await one.call('coach', 'remove', { key });
      assert.equal((await one.state('coach')).isUnreadable, false);
    });

    it("sends nothing after a reload, while a round's tab waits to be restored", async () => {
      await one.parts.panels.interview.open({ interview: 'design' }, 1);
      await one.call('interview', 'begin', { mode: 'mock', minutes: 45 });
      one.parts.panels.coach.services.screen.refresh();
      const { title } = one.content('interview');
      const { window, TabInputWebview } = one.window.fake.vscode;
      const tabs = [
        { label: title, isActive: false, input: new TabInputWebview('distributedSystemsMastery.interview') },
      ];
      Object.defineProperty(window.tabGroups, 'all', { value: [{ viewColumn: 1, tabs }] });
      await one.reload();
      await one.run('ask');
      await assert.rejects(one.call('coach', 'say', { key, text: 'How?' }), /The coach is off/u);
      tabs.length = 0;
      assert.equal((await one.state('coach')).exam, null);
    });
  });

  /** The files that one state of a page reads. */
  async function readsOf(kind: string) {
    await one.state(kind);
    const reads = ['readFileSync', 'readdirSync', 'statSync'].map((name) => mock.method(fs, name));
    syncBuiltinESMExports();
    await one.state(kind);
    one.content(kind).restoreData();
    const files = reads.flatMap((read) => read.mock.calls.map((call) => call.arguments[0]));
    mock.reset();
    syncBuiltinESMExports();
    return files;
  }

  it('reads no file for a frame of a reply, in a debrief or beside a page', async () => {
    await (await computer.endRound(one)).request.end(linesOf([VERDICT, HABIT]));
    await (await computer.sending(() => one.call('interview', 'discuss', { text: 'Why?', model }))).write('Because');
    await (await askCoach()).write('Because');
    await until(async () => (await threadOf(one)).partial === 'Because', 'the reply has begun');
    assert.deepEqual([await readsOf('interview'), await readsOf('coach')], [[], []]);
  });
});
