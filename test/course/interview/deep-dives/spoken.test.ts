import assert from 'node:assert/strict';
import { NO_CLAIMS } from '../../../../src/course/interview/deep-dives/claims.ts';
import { startDive } from '../../../../src/course/interview/deep-dives/conversation.ts';
import {
  answerAloud,
  readingPrompt,
  spokenStepOf,
  withReading,
} from '../../../../src/course/interview/deep-dives/spoken.ts';
import { sampleDive } from '../../pack/deep-dives/sample.ts';

const dive = sampleDive();
const WORDS = 'I would let them wait in line.';
const SAY = { kind: 'say', text: WORDS };
const pick = (id: string) => ({ kind: 'pick', id });
const AT_CHOICE = [SAY, pick('buffer'), { kind: 'number', text: '6000' }];

/** An event without a kind is the model's reply, which takes the words for the option `means`. */
function play(...events) {
  return events.reduce(
    (state, event) => {
      if (event.kind) return answerAloud(dive, state, event, { claims: NO_CLAIMS, dives: [dive], earlier: [] });
      const option = spokenStepOf(dive, state).options.findIndex(({ id }) => id === event.means) + 1;
      return withReading(dive, state, JSON.stringify({ option, quote: WORDS, ...event }));
    },
    startDive(dive, 'seed'),
  );
}

describe('a deep dive with a language model', () => {
  it('shows the options of a follow-up only after the own words', () => {
    assert.deepEqual(spokenStepOf(dive, play(...AT_CHOICE)).options, []);
    assert.equal(spokenStepOf(dive, play(...AT_CHOICE, SAY)).options.length, 4);
  });

  it('tells the model neither the explanation, the hint nor the objections', () => {
    assert.doesNotMatch(readingPrompt(dive, play(SAY), NO_CLAIMS), /adds load|6,000/);
    assert.doesNotMatch(readingPrompt(dive, play(...AT_CHOICE, SAY), NO_CLAIMS), /It works|Think of|No\./);
  });

  it('counts a reading only once it is confirmed, and then quotes the candidate', () => {
    const read = [...AT_CHOICE, SAY, { means: '0' }];
    assert.equal(play(...read).answers.length, 1);
    assert.equal(play(...read, pick('0')).answers[1].quote, WORDS);
  });

  it('costs nothing to correct a misreading', () => {
    const { result, quote } = play(...AT_CHOICE, SAY, { means: '1' }, pick('0')).answers[1];
    assert.deepEqual([result, quote], ['unaided', undefined]);
  });

  it('pushes back on a wrong answer, whatever the model says', () => {
    const state = play(...AT_CHOICE, SAY, { means: '1', next: 'Perfect!' }, pick('1'));
    assert.deepEqual([state.lines.at(-1).text, spokenStepOf(dive, state).reading], ['Think of a.', undefined]);
  });

  for (const [name, reply] of [
    ['an invented quote', { quote: 'I use a queue.' }],
    ['a quote of one word', { quote: 'wait' }],
    ['no option', { option: 0 }],
    ['an option that there is not', { option: 4 }],
  ] as const)
    it(`drops a reading with ${name}`, () => {
      assert.equal(spokenStepOf(dive, play(SAY, { means: 'buffer', ...reply })).reading, undefined);
    });

  it("asks in the model's words only if they have the probe's numbers and no others", () => {
    const asked = ['A line, then. And 100 emails?', '200 emails?', '100 emails, so 6,000?', ''].map(
      (next) => play(SAY, { means: 'buffer', next }, pick('buffer')).lines.at(-1).text,
    );
    assert.deepEqual(asked, ['A line, then. And 100 emails?', '100 emails?', '100 emails?', '100 emails?']);
  });

  const askedAfter = (...events) => play(...events).lines.at(-1).text;

  it('asks the prepared probe if the candidate corrects the reading, or passes', () => {
    assert.equal(askedAfter(...AT_CHOICE, SAY, { means: '0', next: 'And b?' }, pick('0')), 'And b?');
    assert.equal(askedAfter(...AT_CHOICE, SAY, { means: '1', next: 'And b?' }, pick('0')), 'b?');
    assert.equal(askedAfter(SAY, { means: 'buffer', next: 'And 100 emails?' }, { kind: 'pass' }), '100 emails?');
  });

  it("doesn't replace the hint after a wrong answer with the model's next question", () =>
    assert.equal(askedAfter(...AT_CHOICE, SAY, { means: '1', next: 'And b?' }, pick('1')), 'Think of a.'));

  it("takes a wording from half the probe's length to 150 characters more, not counting outer spaces", () => {
    const isTaken = (length) => {
      const next = '100 '.padEnd(length, 'x');
      return askedAfter(SAY, { means: 'buffer', next: ` ${next} ` }, pick('buffer')) === next;
    };
    // "100 emails?" has 11 characters.
    assert.deepEqual([5, 6, 161, 162].filter(isTaken), [6, 161]);
  });

  it("puts the model's wording in place of the probe, with its numbers in any order", () => {
    const approaches = [{ ...dive.approaches[0], probes: [{ id: 'sum', ask: '1 or 2?' }] }];
    const spoken = [{ reading: { option: 'buffer', wording: '2 or 1?' } }];
    const state = { ...play(SAY), lines: [], spoken };
    assert.deepEqual(
      answerAloud({ ...dive, approaches }, state, pick('buffer'), { claims: NO_CLAIMS, earlier: [] }).lines,
      [
        { by: 'candidate', text: 'I queue.' },
        { by: 'interviewer', text: '2 or 1?' },
      ],
    );
  });

  it('keeps each answer with its probe, and a reading with its answer', () => {
    const state = play(...AT_CHOICE, { kind: 'say', text: ` ${WORDS} ` }, { means: '2', quote: ' wait in line ' });
    assert.deepEqual(state.spoken, [
      { probe: undefined, words: WORDS },
      { probe: 'a', words: WORDS, reading: { option: '2', quote: 'wait in line', wording: '' } },
    ]);
    assert.deepEqual(state.lines.at(-1), { by: 'candidate', text: WORDS });
    assert.deepEqual(spokenStepOf(dive, state).reading, { option: '2', quote: 'wait in line' });
  });

  it('asks each choice as an open question, but no number', () => {
    const kinds = [AT_CHOICE.slice(0, 2), AT_CHOICE, [...AT_CHOICE, SAY], [...AT_CHOICE, SAY, pick('0')]].map(
      (events) => spokenStepOf(dive, play(...events)).kind,
    );
    assert.deepEqual(kinds, ['number', 'open', 'choice', 'open']);
  });

  it('refuses words where a pick or a number is due', () => {
    for (const events of [[SAY], AT_CHOICE.slice(0, 2), [...AT_CHOICE, SAY]])
      assert.throws(() => play(...events, SAY), /doesn't answer the current question/);
  });

  it('gives the model nothing to read without words, or without options', () => {
    const blank = { kind: 'say', text: ' ' };
    const atDrawing = { ...play(SAY), phase: 'drawing' };
    for (const state of [play(blank, blank), play(...AT_CHOICE), atDrawing])
      assert.equal(readingPrompt(dive, state, NO_CLAIMS), undefined);
  });

  for (const [name, events, question, after, last] of [
    [
      'approach, each with its follow-up',
      [SAY],
      'Too many emails. What now?',
      { buffer: '100 emails?', shed: 'b?', retry: 'none' },
      [],
    ],
    ['option, and then one follow-up', [...AT_CHOICE, SAY], 'a?', undefined, ['Follow-up: b?']],
  ] as const)
    it(`shows the model the question, the words and every ${name}`, () => {
      const state = play(...events);
      const options = spokenStepOf(dive, state).options.filter(({ text }) => text !== 'None of these');
      const listed = options.map(({ id, text }, n) => `${n + 1}. ${text}${after ? ` Follow-up: ${after[id]}` : ''}`);
      assert.deepEqual(readingPrompt(dive, state, NO_CLAIMS).split('\n\n').slice(1, -1), [
        `You asked: ${question}\n> ${WORDS}`,
        [...listed, ...last].join('\n'),
      ]);
    });

  it('reads the last object of a reply, even if its option is a string', () => {
    const state = play(SAY);
    const reply = [1, '2'].map((option) => JSON.stringify({ option, quote: WORDS })).join(' No, rather: ');
    const { options, reading } = spokenStepOf(dive, withReading(dive, state, reply));
    assert.equal(reading.option, options[1].id);
  });

  it('ignores a reply that has no object or no quote, or that no answer waits for', () => {
    for (const [state, reply] of [
      [play(SAY), 'Option 1.'],
      [play(SAY), '{"option": 1}'],
      [play(...AT_CHOICE), JSON.stringify({ option: 1, quote: WORDS })],
    ])
      assert.equal(withReading(dive, state, reply), state);
  });
});
