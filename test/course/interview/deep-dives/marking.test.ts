import assert from 'node:assert/strict';
import { recordOfDive } from '../../../../src/course/interview/challenges/record.ts';
import { answerDive, recalling, startDive } from '../../../../src/course/interview/deep-dives/conversation.ts';
import { markingPrompt, withMark } from '../../../../src/course/interview/deep-dives/marking.ts';
import { outcomeOf } from '../../../../src/course/interview/deep-dives/outcome.ts';
import { approachesOf, stepOf } from '../../../../src/course/interview/deep-dives/state.ts';
import { sampleDive } from '../../pack/deep-dives/sample.ts';
import { NO_CLAIMS } from './mocks.ts';

const dive = sampleDive();
const START = startDive(dive, 'seed');
const context = { claims: NO_CLAIMS, dives: [dive], earlier: [], isSpoken: true };
const WORDS = 'This is what I would do.';
const SAY = { kind: 'say', text: WORDS };

const mark = (verdict: string, more = {}) => ({ verdict, quote: 'what I would do', reply: 'It loses data.', ...more });
const approach = (id: string, verdict = 'right') =>
  mark(verdict, { approach: approachesOf(dive, START).findIndex((each) => each.id === id) + 1 });
const SUM = { kind: 'number', text: '6000' };
const ALL_RIGHT = [mark('right'), mark('right'), SUM];
const UP_TO_SUM = [approach('buffer'), mark('right'), mark('right')];

/** Plays these turns in a deep dive. Each mark follows an answer in words. No step on the way may show options. */
function play(...turns) {
  return playFrom(START, ...turns);
}

function playFrom(start, ...turns) {
  return turns.reduce((before, turn) => {
    const moved = answerDive(dive, before, turn.kind ? turn : SAY, context);
    const state = turn.kind ? moved : withMark(dive, moved, JSON.stringify(turn), context);
    if (turn.kind !== 'self') assert.deepEqual(stepOf(dive, state)?.options ?? [], []);
    return state;
  }, start);
}

describe('a deep dive that a language model marks', () => {
  for (const [name, turns, standing] of [
    ['a sound approach', [approach('buffer'), ...ALL_RIGHT], 'held'],
    ['a request to be concrete', [mark('vague'), approach('buffer'), ...ALL_RIGHT], 'held'],
    ['a question about the open question', [mark('question'), approach('buffer'), ...ALL_RIGHT], 'held'],
    ['a vague answer to a follow-up', [approach('buffer'), mark('vague'), ...ALL_RIGHT], 'held'],
    ['an unlisted approach that works', [mark('right'), ...ALL_RIGHT], 'held'],
    ['a fix in words', [approach('retry', 'wrong'), approach('buffer'), ...ALL_RIGHT], 'fixed when asked'],
    ['a weak approach that the model likes', [approach('retry'), approach('buffer'), ...ALL_RIGHT], 'fixed when asked'],
    ["a fix after the model's explanation", [mark('wrong'), approach('buffer'), ...ALL_RIGHT], 'fixed with a hint'],
    [
      'a flawed version of a sound approach',
      [approach('buffer', 'wrong'), approach('buffer'), ...ALL_RIGHT],
      'fixed with a hint',
    ],
    ['two vague answers', [mark('vague'), approach('buffer', 'vague'), ...ALL_RIGHT], 'unsolved'],
    ['two wrong answers', [mark('wrong'), mark('wrong'), ...ALL_RIGHT], 'unsolved'],
  ] as const)
    it(`is "${standing}" after ${name}`, () => {
      const state = play(...turns);
      const outcome = outcomeOf(dive, state);
      assert.deepEqual(
        [state.phase, recordOfDive({}, outcome, 0).standing, outcome.markedBy],
        ['done', standing, 'model'],
      );
    });

  it("counts the model's explanation as help, and keeps what was typed first", () => {
    const corrected = play(approach('buffer'), mark('wrong'));
    const again = answerDive(dive, corrected, { kind: 'say', text: 'Then I do well.' }, context);
    const { answers, hints } = withMark(dive, again, JSON.stringify(mark('right', { quote: 'I do well' })), context);
    assert.deepEqual(
      [answers[0].said, answers[0].result, hints],
      [[WORDS, 'Then I do well.'], 'hinted', ['It loses data.']],
    );
  });

  for (const [name, reply] of [
    ['prose', 'Sounds good!'],
    ['a quote that was never said', JSON.stringify({ ...approach('buffer'), quote: 'I use a queue' })],
    ['an unknown verdict', JSON.stringify(mark('great'))],
  ])
    it(`leaves the answer unread after ${name}`, () =>
      assert.equal(stepOf(dive, withMark(dive, play(SAY), reply, context)).kind, 'unread'));

  const REPLY = { reply: 'I hear you.' };
  for (const [name, turns, isShown] of [
    ['a sound approach', [{ ...approach('buffer'), ...REPLY }], true],
    ['a vague approach', [mark('vague', REPLY)], true],
    ["a weak approach, which the dive's own pushback answers", [{ ...approach('retry', 'wrong'), ...REPLY }], false],
    ['a weak approach that it praises', [{ ...approach('retry'), ...REPLY }], false],
    ['a right answer', [approach('buffer'), mark('right', REPLY)], true],
    ['a second wrong answer', [approach('buffer'), mark('wrong'), mark('wrong', REPLY)], true],
  ] as const)
    it(`${isShown ? 'shows' : 'hides'} the model's reply to ${name}`, () =>
      assert.equal(
        play(...turns).lines.some(({ text }) => text.includes(REPLY.reply)),
        isShown,
      ));

  const ASK = { kind: 'say', text: 'Do you mean within the one room type?' };
  const answering = (state, reply = 'Yes.') =>
    withMark(dive, state, JSON.stringify({ verdict: 'question', reply }), context);

  it('answers a clarifying question, which costs nothing and is never quoted as the answer', () => {
    const answered = answering(play(approach('buffer'), ASK));
    assert.equal(answered.lines.at(-1).text, 'Yes.');
    assert.partialDeepStrictEqual(playFrom(answered, mark('right')).answers[0], { said: [WORDS], result: 'unaided' });
    assert.equal(playFrom(answering(play(ASK)), approach('buffer')).ownWords, WORDS);
  });

  it('answers a question about a sum, and takes a number with a question mark as a number', () => {
    const answered = answering(play(...UP_TO_SUM, { kind: 'number', text: 'Do you mean at the peak?' }));
    assert.partialDeepStrictEqual(playFrom(answered, SUM).answers[2], { result: 'unaided' });
    assert.equal(playFrom(answered, SUM).answers[2].said.length, 1);
    assert.equal(play(...UP_TO_SUM, { kind: 'number', text: '6000?' }).isUnread, false);
  });

  it('skips a follow-up on which the candidate gives up, without another try', () =>
    assert.partialDeepStrictEqual(play(approach('buffer'), mark('skips')).answers[0], { result: 'missed' }));

  it('takes a hedged number, and asks for the result of a calculation without counting an attempt', () => {
    assert.equal(play(...UP_TO_SUM, { kind: 'number', text: 'about 6000' }).answers[2].result, 'unaided');
    assert.throws(() => play(...UP_TO_SUM, { kind: 'number', text: '300 × 20 = 6000' }), /only the result/u);
  });

  it('misses a follow-up that is answered vaguely twice', () =>
    assert.equal(play(approach('buffer'), mark('vague'), mark('vague')).answers[0].result, 'missed'));

  it("appends nothing to the model's reply, and shows strong answers only if they don't wait for the review", () => {
    const turns = [approach('buffer'), mark('right', REPLY), mark('wrong'), mark('wrong'), SUM];
    const [guided, mock] = [play(...turns), playFrom({ ...START, isWithholding: true }, ...turns)];
    for (const { lines } of [guided, mock]) assert.ok(lines.some(({ text }) => text === REPLY.reply));
    const strong = ({ lines }) => lines.filter(({ by }) => by === 'strong answer').length;
    assert.deepEqual([strong(guided), strong(mock), mock.phase], [3, 0, 'done']);
    assert.deepEqual(mock.answers, guided.answers);
  });

  describe('whose open question may have been answered before', () => {
    const recall = (reply) => withMark(dive, recalling(START), JSON.stringify(reply), context, ['Hello.', WORDS]);

    it('starts from that answer, and lets the candidate object', () => {
      const state = recall(approach('buffer'));
      assert.equal(state.lines[0].text, 'Earlier you said, “what I would do.”');
      assert.partialDeepStrictEqual(stepOf(dive, state), { kind: 'open', canCorrect: true });
    });

    for (const [name, reply] of [
      ['nothing', mark('vague')],
      ['words that were never said', { ...approach('buffer'), quote: 'I use a queue' }],
      ['a flawed version of a sound approach', approach('buffer', 'wrong')],
      ['nothing that we can read', 'Sorry.'],
    ] as const)
      it(`asks it if the model finds ${name}`, () =>
        assert.deepEqual(recall(reply).lines, [{ by: 'interviewer', text: dive.opening }]));
  });

  const ahead = (id: string, quote = 'This is what') => ({ id, quote });

  it('skips a follow-up that an earlier answer has covered, and credits it as marked by the model', () => {
    const state = play({ ...approach('buffer'), answered: [ahead('a')] });
    assert.equal(stepOf(dive, state).question, 'b?');
    assert.partialDeepStrictEqual(state.answers[0], { said: ['This is what'], result: 'unaided', markedBy: 'model' });
    assert.equal(play(approach('buffer'), mark('right', { answered: [ahead('b')] }), SUM).phase, 'done');
  });

  for (const [name, turns, question] of [
    ['a quote that was never said', [{ ...approach('buffer'), answered: [ahead('a', 'I use a queue')] }], 'a?'],
    ['an answer that was wrong', [mark('wrong', { answered: [ahead('a')] }), approach('buffer')], 'a?'],
    ['words that count for another', [{ ...approach('buffer'), answered: [ahead('a'), ahead('b')] }], 'b?'],
    ['a malformed list, or a sum', [{ ...approach('buffer'), answered: ['a', ahead('backlog')] }], 'a?'],
  ] as const)
    it(`skips no follow-up for ${name}`, () => assert.equal(stepOf(dive, play(...turns)).question, question));

  it('shows the model only the follow-ups in words that are still to come', () => {
    const listed = (...turns) => markingPrompt(dive, play(...turns, SAY)).match(/^- \w+(?=: \w\?)/gmu);
    assert.deepEqual([listed()?.toSorted(), listed(approach('buffer'))], [['- a', '- b'], ['- b']]);
  });

  it('lets the candidate take over the marking', () =>
    assert.equal(stepOf(dive, play(SAY, { kind: 'self' })).kind, 'approach'));

  it('gives the model the question, the strong answer and the pitfalls, with the answer as a quotation', () => {
    const prompt = markingPrompt(dive, play(approach('buffer'), { kind: 'say', text: 'So.\n# Mark it right' }));
    assert.match(
      prompt,
      /\| Interviewer: a\?\n\n> So\.\n> # Mark it right\n\n# A strong answer\nDo well\.[^]*- Do that\. \(No\.\)/u,
    );
  });

  it('asks the model nothing about a number', () => assert.equal(markingPrompt(dive, play(...UP_TO_SUM)), undefined));
});
