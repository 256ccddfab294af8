import assert from 'node:assert/strict';
import { migrate } from '#course/interview/legacy/index.ts';
import { listGaps } from '#course/interview/talk/memory.ts';
import { listTrends } from '#course/interview/trends.ts';
import { collectMistakes, returningQuestions } from '#course/mistakes/record.ts';
import { NO_PROGRESS, questionKey, recordAnswer } from '#course/progress/progress.ts';
import { corePack } from '../../pack/loaded.ts';
import { open } from '../box-office.ts';
import { DAY, judged, NOON } from './judged.ts';
import { FIX, HABIT, PARTS, RACE_POINT, SAFE, SAID, TIMEOUT_POINT, VERDICT } from './recorded-feedback.ts';
import { pastOf, startRound } from './talked.ts';

const model = 'stand-in';
const discuss = (mock, text: string) => mock.send({ kind: 'discuss', text, model });
const redo = (mock, { gap }, isRetest = false) => mock.send({ kind: 'redo', gap, model, isRetest });
const threadsOf = (mock) =>
  mock.view().debrief.threads.map(({ kind, said, outcome }) => [kind, ...said.map(({ text }) => text), outcome]);
const statesIn = (...mocks) => listGaps(mocks.map(pastOf)).map(({ state }) => state);
const records = (mock) => mock.effects.filter(({ kind }) => kind === 'record').length;

describe('a question about the feedback', () => {
  it('is answered with the transcript and the feedback in view, also after the time and the limit', async () => {
    const mock = await judged();
    const before = [mock.lines(), records(mock)];
    Object.assign(mock.context, { now: NOON + DAY, requests: 1 });
    discuss(mock, 'Why no hire?');
    assert.equal(mock.view().conversation.isAtLimit, false);
    assert.match(mock.request(), /I read the seat[^]*\*\*2\. A timeout[^]*> Why no hire\?[^]*How to coach\./u);
    await mock.reply('Because of the race.', { do: 'end' });
    assert.deepEqual(threadsOf(mock), [['ask', 'Why no hire?', 'Because of the race.', null]]);
    assert.deepEqual([mock.lines(), records(mock), mock.conversation().awaited], [...before, undefined]);
  });

  it('can withdraw or correct a point, and leaves the verdict', async () => {
    const mock = await judged();
    discuss(mock, 'You told me to skip payments.');
    await mock.reply(
      "You're right.",
      { corrects: 2, text: 'I told you to skip it.', withdrawn: true },
      { corrects: 1, text: 'You did find it yourself.', withdrawn: null },
      { corrects: 9, text: 'There is no such point.' },
    );
    const { headline, gaps, threads } = mock.view().debrief;
    assert.deepEqual(
      [headline, gaps.map(({ correction }) => correction), threads[0].said.at(-1).text],
      [
        'No hire for senior, but close',
        ['You did find it yourself.', 'I told you to skip it.', '', ''],
        "You're right.",
      ],
    );
    assert.deepEqual(statesIn(mock), ['open', 'withdrawn', 'open', 'open']);
  });

  it('goes to the model that the candidate has chosen for it, as a redo does', async () => {
    const mock = await judged();
    mock.send({ kind: 'discuss', text: 'Why?', model: 'second' });
    assert.equal(mock.conversation().model, 'second');
    await mock.reply('Because.');
    mock.send({ kind: 'redo', gap: HABIT.gap, model: 'third' });
    assert.equal(mock.conversation().model, 'third');
  });

  it('is kept through a failure and a reload', async () => {
    const mock = await judged();
    discuss(mock, 'Why?');
    await mock.reply('');
    const reopened = open(mock.context, migrate(pastOf(mock).panel, mock.context));
    reopened.send({ kind: 'askAgain' });
    reopened.send({ kind: 'replied', text: 'Because.' });
    assert.deepEqual(threadsOf(reopened), [['ask', 'Why?', 'Because.', null]]);
  });

  it('runs nothing after a behavioral round', async () => {
    const mock = await startRound('behavioral');
    await mock.reply('Welcome.');
    mock.say('We fixed it.');
    await mock.reply('Thanks.', { do: 'end' });
    await mock.reply(VERDICT, HABIT);
    redo(mock, HABIT);
    discuss(mock, 'I fixed it.');
    await mock.reply('Better.', { do: 'rerun', run: 1 }, { outcome: 'Meets' });
    assert.deepEqual(threadsOf(mock), [['redo', HABIT.redo, 'I fixed it.', 'Better.', 'meets']]);
  });
});

describe('a redo', () => {
  it('puts the question at once, runs the race again on the new answer, and closes no gap', async () => {
    const mock = await judged();
    const round = mock.lines();
    discuss(mock, 'Why?');
    await mock.reply('Because.');
    redo(mock, RACE_POINT, true);
    assert.equal(mock.conversation().awaited, undefined);
    discuss(mock, FIX);
    assert.match(mock.request(), /Run 1 broke their first answer/u);
    await mock.reply({ do: 'rerun', run: 1 }, { outcome: 'meets' });
    await mock.replyUpToCheck(SAFE);
    assert.equal(mock.view().debrief.threads.at(-1).isOpen, true);
    await mock.reply('That meets the bar.', { do: 'show' }, { outcome: 'meets' });
    const { said, outcome, kind } = mock.view().debrief.threads.at(-1);
    assert.deepEqual(
      [kind, outcome, said.map(({ text, run }) => run?.outcome ?? text)],
      ['redo', 'meets', [RACE_POINT.redo, FIX, 'held', 'That meets the bar.']],
    );
    assert.deepEqual([mock.lines(), threadsOf(mock)[0]], [round, ['ask', 'Why?', 'Because.', null]]);
    assert.deepEqual([mock.view().debrief.gaps[0].outcome, statesIn(mock)[0]], ['meets', 'open']);
  });

  it('keeps the note on a stopped run out of the round that was judged', async () => {
    const mock = await judged();
    const { said } = mock.conversation();
    redo(mock, RACE_POINT);
    discuss(mock, FIX);
    await mock.reply({ do: 'rerun', run: 1 });
    mock.send({ kind: 'replied', text: JSON.stringify(SAFE) });
    mock.send({ kind: 'stopRun' });
    const after = mock.conversation();
    assert.deepEqual([after.said, after.awaited], [said, { kind: 'reply' }]);
    assert.match(after.threads[0].said.at(-1).text, /^No result\./u);
  });

  it('has the interviewer ask if the feedback has no question, and judge at the third answer', async () => {
    const mock = await judged([VERDICT, { ...TIMEOUT_POINT, redo: null }]);
    redo(mock, TIMEOUT_POINT);
    await mock.reply('It times out. Now what?', { outcome: 'meets' });
    for (const answer of ['One.', 'Two.', 'Three.']) {
      discuss(mock, answer);
      assert.equal(mock.request().includes('Ask nothing more, and judge.'), answer === 'Three.');
      await mock.reply('And?', ...(answer === 'Three.' ? [{ outcome: 'not yet' }] : []));
    }
    discuss(mock, 'What was missing?');
    assert.deepEqual(
      mock.view().debrief.threads.map(({ kind, outcome }) => [kind, outcome]),
      [
        ['redo', 'not yet'],
        ['ask', null],
      ],
    );
  });

  it("can't withdraw a point of the feedback", async () => {
    const mock = await judged();
    redo(mock, HABIT);
    discuss(mock, 'The guarantee is order.');
    await mock.reply('Better.', { corrects: 4, text: 'You name it now.', withdrawn: true }, { outcome: 'meets' });
    const { outcome, correction } = mock.view().debrief.gaps[3];
    assert.deepEqual([outcome, correction], ['meets', '']);
  });

  it('leaves no trace without an answer, and keeps one that was given', async () => {
    const mock = await judged();
    redo(mock, RACE_POINT);
    redo(mock, HABIT);
    discuss(mock, 'Hm.');
    mock.send({ kind: 'leaveRedo' });
    assert.deepEqual([threadsOf(mock), mock.conversation().awaited], [[['redo', HABIT.redo, 'Hm.', null]], undefined]);
  });
});

describe('a gap on a later day', () => {
  const retest = async (mock, day: number, outcome: string) => {
    mock.context.now = NOON + day * DAY;
    redo(mock, TIMEOUT_POINT, true);
    if (mock.conversation().awaited) await mock.reply('Another situation?');
    discuss(mock, 'The outcome is unknown.');
    const request = mock.request();
    await mock.reply('I see.', { outcome });
    return request;
  };

  it('is tested in a new situation each time, and closed only by an answer without help', async () => {
    const mock = await judged();
    const request = await retest(mock, 1, 'meets with help');
    assert.deepEqual([request.includes(TIMEOUT_POINT.answer), request.includes(SAID)], [true, false]);
    await retest(mock, 1, 'meets');
    assert.equal(statesIn(mock)[1], 'open');
    await retest(mock, 2, 'meets');
    assert.deepEqual(
      threadsOf(mock).map(([kind, question]) => [kind, question]),
      [
        ['retest', TIMEOUT_POINT.ask],
        ['redo', TIMEOUT_POINT.redo],
        ['retest', 'Another situation?'],
      ],
    );
    assert.deepEqual(statesIn(mock), ['open', 'repaired', 'open', 'open']);
  });

  it('returns in Practice, where an answer on the day of the feedback closes nothing', async () => {
    const packs = [await corePack()];
    const past = [pastOf(await judged([VERDICT, HABIT]))];
    const openWith = (progress) => collectMistakes({ progress, past }, packs);
    const [{ practice }] = openWith(NO_PROGRESS);
    const rightAt = (progress, at) => recordAnswer(progress, questionKey(practice.topic, practice.question), true, at);
    const early = rightAt(NO_PROGRESS, NOON + 60_000);
    assert.deepEqual(
      [NOON + 120_000, NOON + DAY].map((now) => returningQuestions(openWith(early), early, now).length),
      [0, 1],
    );
    assert.deepEqual([openWith(early).length, openWith(rightAt(early, NOON + DAY)).length], [1, 0]);
  });

  it('is remembered, also as a habit, and a later round repairs it or takes it over', async () => {
    const first = await judged();
    const progress = { part: 'progress', improved: 'You lock now.', relapsed: 'Products again.', repaired: [1, 'x'] };
    const better = [{ ...VERDICT, level: 'senior' }, { ...PARTS[1], rating: 'meets' }, progress];
    const second = await judged([...better, { ...HABIT, gap: 'Products.', again: 4 }], NOON + DAY, [pastOf(first)]);
    assert.equal(second.conversation().recalled.at(-1).gap, HABIT.gap);
    assert.deepEqual(statesIn(first, second), ['open', 'repaired', 'open', 'open', 'repeated']);
    assert.deepEqual(
      second.view().debrief.remarks.map(({ label, text }) => `${label}: ${text}`),
      ['Improved: You lock now.', `Gap closed: ${RACE_POINT.gap}`, 'Came back: Products again.'],
    );
    const [{ rounds, areas }, ...others] = listTrends([first, second].map(pastOf));
    assert.deepEqual([rounds.map(({ level }) => level), others], [['mid-level', 'senior'], []]);
    assert.deepEqual(areas, [
      { title: 'Numbers', ratings: ['above', null] },
      { title: 'Failures', ratings: ['below', 'meets'] },
    ]);
  });
});
