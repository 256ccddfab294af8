import assert from 'node:assert/strict';
import { recordOfDive } from '../../../../src/course/interview/challenges/record.ts';
import { startDive } from '../../../../src/course/interview/deep-dives/conversation.ts';
import {
  answerAloud,
  readingPrompt,
  spokenStepOf,
  withReading,
} from '../../../../src/course/interview/deep-dives/spoken.ts';
import { outcomeOf } from '../../../../src/course/interview/deep-dives/outcome.ts';
import { stepOf } from '../../../../src/course/interview/deep-dives/state.ts';
import { sampleDive } from '../../pack/deep-dives/sample.ts';
import { NO_CLAIMS } from './mocks.ts';

const dive = sampleDive();
const WORDS = 'I would let them wait in line.';
const SAY = { kind: 'say', text: WORDS };
const pick = (id: string) => ({ kind: 'pick', id });
const AT_CHOICE = [SAY, pick('buffer'), { kind: 'number', text: '6000' }];

/** An event without a kind is the model's reply, which takes the words for the options in `means`. */
function play(...events) {
  return events.reduce(
    (state, event) => {
      if (event.kind) return answerAloud(dive, state, event, { claims: NO_CLAIMS, dives: [dive], earlier: [] });
      const { means = [], quote = WORDS, ...rest } = event;
      const listed = stepOf(dive, state.phase === 'open' ? { ...state, phase: 'approach' } : state).options;
      const options = [means]
        .flat()
        .map((meant) => ({ option: listed.findIndex(({ id }) => id === meant) + 1, quote }));
      return withReading(dive, state, JSON.stringify({ options, ...rest }), WORDS);
    },
    startDive(dive, 'seed'),
  );
}

const readings = (state) => spokenStepOf(dive, state).readings?.map(({ option }) => option);
const other = (works: boolean) => ({ other: { quote: WORDS, works, why: 'It is fair.' } });
const OWN = pick('my own answer');

describe('a deep dive with a language model', () => {
  it('shows the options of a follow-up only after the own words', () => {
    assert.deepEqual(spokenStepOf(dive, play(...AT_CHOICE)).options, []);
    assert.equal(spokenStepOf(dive, play(...AT_CHOICE, SAY)).options.length, 4);
  });

  it('tells the model neither the explanation, the hint nor the objections', () => {
    assert.doesNotMatch(readingPrompt(dive, play(SAY), ''), /adds load|6,000|Follow-up/);
    assert.doesNotMatch(readingPrompt(dive, play(...AT_CHOICE, SAY), ''), /It works|Think of|No\./);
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
    const state = play(...AT_CHOICE, SAY, { means: '1' }, pick('1'));
    assert.deepEqual([state.lines.at(-1).text, readings(state)], ["Here's a hint: Think of a.", undefined]);
  });

  for (const [name, reply] of [
    ['an invented quote', { means: 'buffer', quote: 'I use a queue.' }],
    ['a quote of one word', { means: 'buffer', quote: 'wait' }],
    ['an option that there is not', { options: [{ option: 4, quote: WORDS }] }],
    ['an opinion on an invented quote', { other: { ...other(true).other, quote: 'I use a lottery.' } }],
  ] as const)
    it(`drops a reading with ${name}`, () => assert.deepEqual(readings(play(SAY, reply)), []));

  it('accepts an answer that covers two approaches, and credits both', () => {
    const read = [SAY, { means: ['shed', 'buffer'] }];
    assert.deepEqual(readings(play(...read)), ['shed', 'buffer']);
    const { comparison } = outcomeOf(dive, play(...read, pick('buffer')));
    assert.deepEqual(
      comparison.filter(({ isChosen }) => isChosen).map(({ name }) => name),
      ['Buffer', 'Shed'],
    );
  });

  it("labels its opinion on an approach that the dive doesn't know, and goes on with a common one", () => {
    const state = play(SAY, other(true), OWN);
    assert.match(outcomeOf(dive, state).opinion, /^In the language model's opinion.* works: It is fair\.$/u);
    assert.equal(spokenStepOf(dive, state).question, '100 emails?');
  });

  it("accepts an answer that a follow-up doesn't foresee, but a standing needs two checked ones", () => {
    const recordAfter = (...events) => recordOfDive({}, outcomeOf(dive, play(...AT_CHOICE, ...events)), 0);
    const accepted = [SAY, other(true), OWN];
    const { standing, fact } = recordAfter(...accepted, SAY, pick('0'));
    assert.deepEqual([standing, fact.endsWith("Right only in the language model's opinion: 1.")], ['held', true]);
    assert.equal(recordAfter(...accepted, ...accepted).standing, 'not checked');
  });

  it("doesn't count the model's doubts against the candidate", () =>
    assert.equal(play(...AT_CHOICE, SAY, other(false), OWN, pick('0')).answers[1].result, 'unaided'));

  it('refuses an own answer that no model has read', () =>
    assert.throws(() => play(...AT_CHOICE, SAY, OWN), /doesn't answer the current question/));

  it("doesn't ask what the conversation has answered", () => {
    assert.match(readingPrompt(dive, play(), WORDS), /whether they have already answered this very question/u);
    assert.deepEqual(readings(play({ means: 'buffer' })), ['buffer']);
    assert.equal(spokenStepOf(dive, play({ means: [] })).kind, 'open');
  });

  it("doesn't ask a follow-up that was answered before, and credits the earlier words", () => {
    assert.ok(readingPrompt(dive, play(...AT_CHOICE), 'Earlier.').includes(`> Earlier.\n> ${WORDS}`));
    const { result, quote } = play(...AT_CHOICE, { means: '0' }, pick('0')).answers[1];
    assert.deepEqual([result, quote], ['unaided', WORDS]);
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
    for (const state of [play(blank, blank), play(...AT_CHOICE, { kind: 'aloud' }), atDrawing])
      assert.equal(readingPrompt(dive, state, ''), undefined);
  });

  it('reads the last object of a reply, even if it has one "choice" as a string', () => {
    const state = play(SAY);
    const reply = [{ option: 1 }, { choice: '2' }]
      .map((each) => JSON.stringify({ ...each, quote: WORDS }))
      .join(' No: ');
    assert.deepEqual(readings(withReading(dive, state, reply, '')), [spokenStepOf(dive, state).options[1].id]);
  });
});
