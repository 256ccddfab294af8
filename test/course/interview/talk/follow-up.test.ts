import assert from 'node:assert/strict';
import * as v from 'valibot';
import { expectText } from '#harness/expected.ts';
import { migrate } from '#course/interview/legacy/index.ts';
import { afterFollowUpStep, afterMove, contextOfFollowUp, tellFollowUp } from '#course/interview/talk/follow-up.ts';
import { lineOf } from '#course/interview/talk/dialogue.ts';
import { Conversation } from '#course/interview/talk/conversation.ts';
import { tellFeedback } from '#course/interview/talk/told-feedback.ts';
import { listGaps } from '#course/interview/talk/memory.ts';
import { listTrends } from '#course/interview/trends.ts';
import { collectMistakes, returningQuestions } from '#course/mistakes/record.ts';
import { NO_PROGRESS, questionKey, recordAnswer } from '#course/progress/progress.ts';
import { corePack } from '../../pack/loaded.ts';
import { open } from '../box-office.ts';
import { DAY, judged, NOON } from './judged.ts';
import { FIX, HABIT, linesOf, PARTS, RACE_POINT, SAFE, SAID, TIMEOUT_POINT, VERDICT } from './recorded-feedback.ts';
import { pastOf, startRound } from './talked.ts';

const model = 'stand-in';
const discuss = (mock, text: string) => mock.send({ kind: 'discuss', text, model });
const idOf = (mock, { gap }) => mock.conversation().feedback.gaps.find((each) => each.gap === gap).id;
const redo = (mock, gap, isRetest = false) => mock.send({ kind: 'redo', gap: idOf(mock, gap), model, isRetest });
const followUpsOf = (mock) =>
  mock.view().debrief.followUps.map(({ kind, said, outcome }) => [kind, ...said.map(({ text }) => text), outcome]);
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
    assert.deepEqual(followUpsOf(mock), [['ask', 'Why no hire?', 'Because of the race.', null]]);
    assert.deepEqual([mock.lines(), records(mock), mock.dialogue().awaited], [...before, undefined]);
  });

  it('can withdraw or correct a point, and leaves the verdict', async () => {
    const mock = await judged();
    discuss(mock, 'You told me to skip payments.');
    await mock.reply(
      "You're right.",
      { do: 'concede', point: 2, text: 'I told you to skip it.', withdrawn: true },
      { do: 'concede', point: 1, text: 'You did find it yourself.', withdrawn: null },
      { do: 'concede', point: 9, text: 'There is no such point.' },
    );
    const { headline, gaps, followUps } = mock.view().debrief;
    assert.deepEqual(
      [headline, gaps.map(({ correction }) => correction), followUps[0].said.at(-1).text],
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
    mock.send({ kind: 'redo', gap: idOf(mock, HABIT), model: 'third' });
    assert.equal(mock.conversation().model, 'third');
  });

  it('is kept through a failure and a reload', async () => {
    const mock = await judged();
    discuss(mock, 'Why?');
    await mock.reply('');
    const reopened = open(mock.context, migrate(pastOf(mock).panel, mock.context));
    reopened.send({ kind: 'askAgain' });
    reopened.send({ kind: 'replied', text: 'Because.' });
    assert.deepEqual(followUpsOf(reopened), [['ask', 'Why?', 'Because.', null]]);
  });

  it('keeps an example with the key "outcome" in its answer', async () => {
    const mock = await judged();
    const answer = 'Store `{"key": "k1", "outcome": "unknown"}` before you call the provider.';
    discuss(mock, 'How would a senior handle the timeout?');
    await mock.reply(answer);
    assert.equal(followUpsOf(mock)[0][2], answer);
  });

  it('takes a correction without words, also of a part that has no number', async () => {
    const mock = await judged();
    discuss(mock, 'I needed no prompt.');
    await mock.reply({ do: 'concede', text: 'You found it yourself.', retracts: [VERDICT.reason] });
    const { remarks, retracted } = mock.view().debrief;
    assert.deepEqual(
      [followUpsOf(mock)[0][2], remarks[0], retracted],
      [
        'You found it yourself.',
        { label: 'Correction', text: 'You found it yourself.', tone: 'correction' },
        [VERDICT.reason],
      ],
    );
  });

  it('leaves a point withdrawn when cut-off feedback is completed, and tells the interviewer so', async () => {
    const mock = await judged([VERDICT, TIMEOUT_POINT, '{"part": "habit", "title": "You na']);
    discuss(mock, 'You told me to skip payments.');
    await mock.reply("You're right.", { do: 'concede', point: 1, text: 'I told you to skip it.', withdrawn: true });
    mock.send({ kind: 'askAgain', model });
    assert.match(mock.request(), /Withdrawn afterward: I told you to skip it\./u);
    await mock.reply(linesOf(PARTS));
    assert.deepEqual([idOf(mock, TIMEOUT_POINT), statesIn(mock)], [1, ['withdrawn', 'open', 'open', 'open']]);
  });

  it('drops the reply to a request that the candidate has moved on from', async () => {
    const mock = await judged();
    discuss(mock, 'Why?');
    const { request } = mock.dialogue();
    mock.send({ kind: 'arrived', text: 'Well,' });
    discuss(mock, 'No, wait. How?');
    mock.send({ kind: 'replied', request, text: 'Well, because.' });
    await mock.reply('Like this.');
    assert.deepEqual(followUpsOf(mock), [['ask', 'Why?', 'Well,', 'No, wait. How?', 'Like this.', null]]);
  });

  it('runs nothing after a behavioral round', async () => {
    const mock = await startRound('behavioral');
    await mock.reply('Welcome.');
    mock.say('We fixed it.');
    await mock.reply('Thanks.', { do: 'end' });
    await mock.reply(VERDICT, HABIT);
    redo(mock, HABIT);
    discuss(mock, 'I fixed it.');
    await mock.reply('Better.', { do: 'rerun', run: 1 }, { do: 'judge', outcome: 'Meets' });
    assert.deepEqual(followUpsOf(mock), [['redo', HABIT.redo, 'I fixed it.', 'Better.', 'meets']]);
  });
});

describe('a redo', () => {
  it('puts the question at once, runs the race again on the new answer, and closes no gap', async () => {
    const mock = await judged();
    const round = mock.lines();
    discuss(mock, 'Why?');
    await mock.reply('Because.');
    redo(mock, RACE_POINT, true);
    assert.equal(mock.dialogue().awaited, undefined);
    discuss(mock, FIX);
    assert.match(mock.request(), /Run 1 broke their first answer/u);
    await mock.reply({ do: 'rerun', run: 1 }, { do: 'judge', outcome: 'meets' });
    await mock.replyUpToCheck(SAFE);
    assert.equal(mock.view().debrief.followUps.at(-1).isOpen, true);
    await mock.reply('That meets the bar.', { do: 'show' }, { do: 'judge', outcome: 'meets' });
    const { said, outcome, kind } = mock.view().debrief.followUps.at(-1);
    assert.deepEqual(
      [kind, outcome, said.map(({ text, run }) => run?.outcome ?? text)],
      ['redo', 'meets', [RACE_POINT.redo, FIX, 'held', 'That meets the bar.']],
    );
    assert.deepEqual([mock.lines(), followUpsOf(mock)[0]], [round, ['ask', 'Why?', 'Because.', null]]);
    assert.deepEqual([mock.view().debrief.gaps[0].outcome, statesIn(mock)[0]], ['meets', 'open']);
  });

  it('keeps the note on a stopped run out of the round that was judged', async () => {
    const mock = await judged();
    const { said } = mock.conversation();
    redo(mock, RACE_POINT);
    discuss(mock, FIX);
    await mock.reply({ do: 'rerun', run: 1 });
    mock.send({ kind: 'replied', text: JSON.stringify(SAFE) });
    mock.send({ kind: 'stopped', text: '' });
    const after = mock.conversation();
    assert.deepEqual([after.said, mock.dialogue().awaited], [said, { kind: 'reply' }]);
    assert.match(after.followUps[0].said.at(-1).text, /^No result\./u);
  });

  it('has the interviewer ask if the feedback has no question, and judge at the third answer', async () => {
    const mock = await judged([VERDICT, { ...TIMEOUT_POINT, redo: null }]);
    redo(mock, TIMEOUT_POINT);
    await mock.reply('It times out. Now what?', { do: 'judge', outcome: 'meets' });
    for (const answer of ['One.', 'Two.', 'Three.']) {
      discuss(mock, answer);
      assert.equal(mock.request().includes('Ask nothing more, and judge.'), answer === 'Three.');
      await mock.reply('And?', ...(answer === 'Three.' ? [{ do: 'judge', outcome: 'not yet' }] : []));
    }
    discuss(mock, 'What was missing?');
    assert.deepEqual(
      mock.view().debrief.followUps.map(({ kind, outcome }) => [kind, outcome]),
      [
        ['redo', 'not yet'],
        ['ask', null],
      ],
    );
  });

  for (const name of ['correct', 'withdraw'])
    it(`can't ${name} a run of the round that was judged`, async () => {
      const mock = await judged();
      const before = mock.lines();
      redo(mock, RACE_POINT);
      discuss(mock, FIX);
      await mock.reply({ do: name, run: 1, reason: 'They now use a conditional update.' });
      assert.deepEqual([mock.lines(), mock.view().debrief.gaps[0].run], [before, 1]);
      assert.match(mock.request(), /Run 1 is on record, and stays as it is/u);
    });

  it('asks for a new difficulty after the first answer, and keeps all of its lines for a small model', async () => {
    const mock = await judged();
    redo(mock, HABIT);
    discuss(mock, 'I need order within a key.');
    const versions = mock.versions();
    assert.match(versions[0], /Add one new difficulty/u);
    assert.deepEqual(
      [SAID, HABIT.redo, 'I need order within a key.'].map((text) => versions.at(-1).includes(text)),
      [false, true, true],
    );
  });

  it('puts the new situation off from the day on which it is judged, whenever it was opened', async () => {
    const mock = await judged();
    redo(mock, HABIT);
    mock.context.now = NOON + DAY;
    discuss(mock, 'I would use Kafka.');
    await mock.reply('Not yet.', { do: 'judge', outcome: 'not yet' });
    mock.context.now += 60_000;
    redo(mock, HABIT, true);
    discuss(mock, 'I need order within a key.');
    await mock.reply('Yes.', { do: 'judge', outcome: 'meets' });
    assert.deepEqual([followUpsOf(mock)[1][0], statesIn(mock)[3]], ['redo', 'open']);
  });

  it("can't withdraw a point of the feedback", async () => {
    const mock = await judged();
    redo(mock, HABIT);
    discuss(mock, 'The guarantee is order.');
    await mock.reply(
      'Better.',
      { do: 'concede', point: 4, text: 'You name it now.', withdrawn: true },
      { do: 'judge', outcome: 'meets' },
    );
    const { outcome, correction } = mock.view().debrief.gaps[3];
    assert.deepEqual([outcome, correction], ['meets', '']);
  });

  it('leaves no trace without an answer, and keeps one that was given', async () => {
    const mock = await judged();
    redo(mock, RACE_POINT);
    redo(mock, HABIT);
    discuss(mock, 'Hm.');
    mock.send({ kind: 'leaveRedo' });
    assert.deepEqual([followUpsOf(mock), mock.dialogue().awaited], [[['redo', HABIT.redo, 'Hm.', null]], undefined]);
  });
});

describe('a gap on a later day', () => {
  const retest = async (mock, day: number, outcome: string) => {
    mock.context.now = NOON + day * DAY;
    redo(mock, TIMEOUT_POINT, true);
    if (mock.dialogue().awaited) await mock.reply('Another situation?');
    discuss(mock, 'The outcome is unknown.');
    const request = mock.request();
    await mock.reply('I see.', { do: 'judge', outcome });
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
      followUpsOf(mock).map(([kind, question]) => [kind, question]),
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

describe('the rules of a follow-up', () => {
  const gaps = [
    { id: 1, gap: 'Races.', run: 2, redo: 'Again?', ask: 'Elsewhere?', answer: 'With a lock.' },
    { id: 2, gap: 'Numbers.', run: 1 },
    { id: 3, gap: 'Caches.', ask: 'Stale?' },
  ];
  const followUp = (kind: string, gap?: number, answers: string[] = [], more = {}) => ({
    kind,
    gap,
    at: NOON,
    said: answers.map((text) => lineOf('candidate', text)),
    ...more,
  });

  /** A round that was judged at noon, and the day after it. */
  function roundWith(followUps: object[], more = {}) {
    const said = [lineOf('candidate', 'My design.')];
    const stored = { model, level: 'senior', said, board: 'LR', feedback: { text: 'No.', at: NOON, gaps }, followUps };
    const conversation = { ...v.parse(Conversation, stored), ...more };
    return { state: { conversation }, context: { now: NOON + DAY }, set: {}, dialogueContext: { faced: [] } };
  }

  const tell = ({ kind, gap = '', said, isLeft, awaited }): string =>
    [`${kind}${gap}`, ...said.map(({ text }) => text), isLeft && 'left', awaited && '…'].filter(Boolean).join(' ');
  const move = (event: object, ...followUps) => afterMove(roundWith(followUps), event)?.followUps.map(tell);

  it('add a message to the open redo or the last questions, and else begin new questions', () => {
    const say = (...followUps) => move({ kind: 'discuss', text: ' Why? ' }, ...followUps);
    assert.deepEqual(say(followUp('ask', undefined, ['A.']), followUp('redo', 1, ['B.'])), [
      'ask A.',
      'redo1 B. Why? …',
    ]);
    assert.deepEqual(say(followUp('ask', undefined, ['A.'])), ['ask A. Why? …']);
    assert.deepEqual(say(followUp('redo', 1, ['B.'], { isLeft: true })), ['redo1 B. left', 'ask Why? …']);
    const [{ shown }] = afterMove(roundWith([followUp('ask', undefined, [], { shown: 1 })]), {
      kind: 'discuss',
      text: 'Why?',
    }).followUps;
    assert.equal(shown, undefined);
  });

  it('ignore an empty message, an unknown gap, the open redo, and any move before the feedback', () => {
    assert.equal(move({ kind: 'discuss', text: ' ' }), undefined);
    assert.equal(move({ kind: 'redo', gap: 9 }), undefined);
    assert.equal(move({ kind: 'redo', gap: 1 }, followUp('redo', 1)), undefined);
    assert.equal(move({ kind: 'leaveRedo' }, followUp('ask')), undefined);
    assert.equal(afterMove(roundWith([], { feedback: undefined }), { kind: 'discuss', text: 'Why?' }), undefined);
  });

  it('leave the open redo for another gap, or for a retest of the same one', () => {
    const begun = followUp('redo', 1, ['B.'], { awaited: { kind: 'reply' } });
    assert.deepEqual(move({ kind: 'redo', gap: 2 }, begun), ['redo1 B. left', 'redo2 …']);
    assert.deepEqual(move({ kind: 'redo', gap: 1, isRetest: true }, begun), ['redo1 B. left', 'retest1 Elsewhere?']);
  });

  it("put a gap's new situation only until it has had an answer", () => {
    const retest = (earlier) => move({ kind: 'redo', gap: 1, isRetest: true }, earlier).at(-1);
    const left = (kind: string, gap: number) => followUp(kind, gap, ['B.'], { isLeft: true });
    assert.deepEqual([left('retest', 3), left('redo', 1), left('retest', 1)].map(retest), [
      'retest1 Elsewhere?',
      'retest1 Elsewhere?',
      'retest1 …',
    ]);
  });

  it('date a retest by the round if its feedback has no time, and give up feedback that is still awaited', () => {
    const round = roundWith([], { feedback: { gaps }, awaited: { kind: 'feedback' } });
    const after = (since: number) => afterMove({ ...round, set: { since } }, { kind: 'redo', gap: 1, isRetest: true });
    assert.deepEqual(
      [NOON, NOON + DAY].map((since) => after(since).followUps[0].kind),
      ['retest', 'redo'],
    );
    assert.deepEqual([after(NOON).awaited, after(NOON).followUps[0].at], [undefined, NOON + DAY]);
  });

  function replyIn(last: object, text: string, { kind = 'replied', corrections = [] } = {}) {
    const round = roundWith([followUp('ask'), { ...last, awaited: { kind: 'reply' }, request: 'a' }], { corrections });
    return afterFollowUpStep(round, { kind, request: 'a', text });
  }
  const judging = (...outcomes: string[]): string =>
    outcomes.map((outcome) => JSON.stringify({ do: 'judge', outcome })).join('\n');

  it('take the last outcome of a whole reply, even without words, but only after an answer in a redo', () => {
    const outcomeOf = (...given) => replyIn(...given)?.followUps[1].outcome;
    const answered = followUp('redo', 1, ['B.']);
    assert.equal(outcomeOf(answered, judging('meets', ' Not Yet ', 'perhaps')), 'not yet');
    assert.equal(outcomeOf(answered, `Yes. ${judging('meets')}`, { kind: 'stopped' }), undefined);
    for (const other of [followUp('redo', 1), followUp('ask', undefined, ['Why?'])])
      assert.equal(outcomeOf(other, `Yes. ${judging('meets')}`), undefined);
    assert.equal(replyIn(answered, judging('perhaps')), undefined);
    assert.equal(outcomeOf(answered, 'Yes. {"do": "mark", "outcome": "meets"}'), undefined);
  });

  it('add corrections to the earlier ones, and speak them if the reply has no words', () => {
    const conceded = [{ point: 2, text: 'One.' }, { text: ' ' }, { text: 'Two.' }].map((each) =>
      JSON.stringify({ do: 'concede', ...each }),
    );
    const { corrections, followUps } = replyIn(followUp('ask', undefined, ['Why?']), conceded.join('\n'), {
      corrections: ['earlier'],
    });
    const [one, two] = [
      [2, 'One.'],
      [undefined, 'Two.'],
    ].map(([gap, text]) => ({ gap, text, isWithdrawn: false, retracted: [] }));
    assert.deepEqual(
      [corrections, followUps.map(tell)],
      [
        ['earlier', one, two],
        ['ask', 'ask Why? One. Two.'],
      ],
    );
  });

  it('give the last one the round, the feedback and the others as its context, but a retest only their runs', () => {
    const round = roundWith([followUp('ask', undefined, ['Why?']), followUp('redo', 2, ['B.'])]);
    const { conversation } = round.state;
    const notes = (): string[] => contextOfFollowUp(round).earlier.said.map(({ from, text }) => `${from}: ${text}`);
    assert.deepEqual(notes(), [
      'candidate: My design.',
      `note: The interview is over, and the candidate has read this feedback of yours:\n\n${tellFeedback(conversation)}\n`,
      'note: The candidate asks about your feedback.',
      'candidate: Why?',
      'note: The candidate answers a question again, for this gap: Numbers.',
    ]);
    assert.equal(contextOfFollowUp(round).board, 'LR');
    conversation.followUps.push(followUp('retest', 1));
    for (const [index, each] of [conversation, ...conversation.followUps].entries())
      Object.assign(each, { runs: [{ number: index }], dropped: [index] });
    const { earlier, ...others } = contextOfFollowUp(round);
    assert.match(notes().join('|'), /^note: On a later day, [^|]*: Races\.$/u);
    assert.deepEqual(
      [earlier.runs.map(({ number }) => number), earlier.dropped, others],
      [[0, 1, 2], [0, 1, 2], { faced: [], board: '' }],
    );
  });

  it("tell the model the task that fits the follow-up's state", () => {
    const runs = ['held', 'broke'].map((outcome, index) => ({ number: index + 1, result: { outcome } }));
    const attempts = { said: Array.from({ length: 3 }, () => ({ from: 'interviewer', text: '', action: '{}' })) };
    const tasks = Object.entries({
      questions: [followUp('ask')],
      'questions after three attempts at a run': [followUp('ask', undefined, [], attempts)],
      'the same after a behavioral round': [followUp('ask', undefined, [], attempts), 'behavioral'],
      'a redo without a question': [followUp('redo', 2)],
      "a redo with only the new situation's question": [followUp('redo', 3)],
      'a first answer, after a run that broke': [followUp('redo', 1, ['A.'])],
      'a second answer, after its own run': [followUp('redo', 1, ['A.', 'B.'], { runs })],
      'a third answer, after a run that held': [followUp('redo', 2, ['A.', 'B.', 'C.'])],
      'a retest without a question': [followUp('retest', 1)],
      'a retest with a strong answer': [followUp('retest', 1, ['A.'])],
      'a retest without one': [followUp('retest', 2, ['A.', 'B.'])],
    }).map(([name, [last, round = 'design']]) => {
      const followUps = [followUp('ask'), { runs: [], ...last }];
      return `=== ${name}\n${tellFollowUp({ round, feedback: { gaps }, runs, followUps }, 'The guide.')}\n`;
    });
    return expectText(new URL('./follow-up.txt', import.meta.url), tasks);
  });
});
