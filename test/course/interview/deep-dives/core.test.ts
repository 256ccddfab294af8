/** Plays the built-in course's deep dives, as each scenario fills them in. */
import assert from 'node:assert/strict';
import { giveawaysIn } from '../../../../src/authoring/check/deep-dives.ts';
import { answerDive, startDive } from '../../../../src/course/interview/deep-dives/conversation.ts';
import { outcomeOf } from '../../../../src/course/interview/deep-dives/outcome.ts';
import { NONE_OF_THESE, probeOf, stepOf } from '../../../../src/course/interview/deep-dives/state.ts';
import { divesOf, withoutRepeats, type Dive, type Probe } from '../../../../src/course/pack/deep-dives/dive.ts';
import { corePack } from '../../pack/loaded.ts';
import type { DiveMove, DiveOutcome, DiveStep } from '../../../../src/shared/contract/dives.ts';
import { shuffled } from '../../../../src/shared/util/shuffle.ts';
import { repeatsInTenth, NO_CLAIMS } from './mocks.ts';
import { choicesIn, successByRule } from './tells.ts';

type Options = DiveStep['options'];
type Candidate = (step: DiveStep, probe: Probe | undefined, seed: string) => DiveMove;

const SEEDS = [...'abcdefghij'];
/** The share of dives that a way of guessing may pass. */
const MAX_LUCK = 0.1;

function play(dive: Dive, candidate: Candidate, seed: string): DiveOutcome['rating'] {
  const context = { claims: NO_CLAIMS, dives: [dive], earlier: [] };
  let state = startDive(dive, seed);
  for (let step = stepOf(dive, state); step; step = stepOf(dive, state)) {
    const move: DiveMove =
      step.kind === 'open' ? { kind: 'say', text: 'It scales.' } : candidate(step, probeOf(dive, state), seed);
    state = answerDive(dive, state, move, context);
  }
  return outcomeOf(dive, state).rating;
}

/** For a number, it repeats the first one in the question. */
function guesser(choose: (options: Options, seed: string) => Options[number] | undefined): Candidate {
  return ({ kind, question, options }, _probe, seed) => {
    if (kind === 'number') return { kind, text: /\d+(?:,\d{3})*/.exec(question)?.[0] ?? '1' };
    const offered = options.filter(({ id }) => id !== NONE_OF_THESE.id);
    return { kind: 'pick', id: choose(offered, `${seed} ${question}`)!.id };
  };
}

function expert(approachId: string): Candidate {
  return ({ options }, probe) => {
    if (probe?.kind === 'number') return { kind: 'number', text: probe.value.toFixed(2) };
    if (probe?.kind !== 'choice') return { kind: 'pick', id: approachId };
    const right = probe.options.find(({ pushback }) => pushback === undefined)!;
    return { kind: 'pick', id: options.find(({ text }) => text === right.text)!.id };
  };
}

const byLength = (options: Options): Options => options.toSorted((one, other) => one.text.length - other.text.length);

describe("the built-in course's deep dives", () => {
  let scenarios: { readonly id: string; readonly dives: readonly Dive[] }[] = [];

  before(async () => {
    const pack = await corePack();
    scenarios = pack.modules
      .flatMap(({ topics }) => topics.flatMap(({ questions }) => questions))
      .filter((question) => 'turns' in question && question.interview)
      .map((question) => ({
        id: question.questionId,
        dives: divesOf(pack, question),
        challenges: question.challenges,
      }));
    assert.ok(scenarios.length > 0);
  });

  it("have enough follow-ups that can't be guessed, besides those that the interview asks elsewhere", () => {
    for (const { id, dives } of scenarios)
      for (const dive of dives.filter(({ isRetired }) => !isRetired)) {
        const skip = [...dive.skip, ...dive.estimates.flatMap(({ probe }) => probe ?? [])];
        const asked = dive.approaches.flatMap(({ probes }) => withoutRepeats(probes, skip));
        const repeated = asked.filter((probe) => skip.includes(probe.id));
        assert.deepEqual([...repeated, ...giveawaysIn({ ...dive, skip })], [], `${id}: ${dive.id}`);
      }
  });

  it('have terms for each approach', () => {
    for (const { id, approaches } of scenarios.flatMap(({ dives }) => dives))
      assert.ok(
        approaches.every(({ words }) => words.length > 0),
        id,
      );
  });

  it('fill a mock of each scenario, which has time for its defining ones', () => {
    for (const { id, dives } of scenarios) {
      const asked = dives.filter(({ isRetired }) => !isRetired);
      assert.ok(asked.length >= 2, `${id} needs at least two dives.`);
      assert.ok(
        [1, 2].includes(asked.filter(({ isDefining }) => isDefining).length),
        `${id} needs one or two defining dives.`,
      );
    }
  });

  it('all link to a source', () => {
    const dives = scenarios.flatMap((scenario) => scenario.dives);
    assert.deepEqual(
      dives.filter(({ references }) => !references?.some(({ url }) => url)).map(({ id }) => id),
      [],
    );
  });

  it('all have numbers that change in a retake', () => {
    for (const { id, dives } of scenarios)
      for (const dive of dives.filter(({ isRetired }) => !isRetired))
        assert.notDeepEqual(dive.vary, {}, `${id}: ${dive.id}`);
  });

  it('repeat less than a tenth of their probes in the tenth mock', () => {
    const shares = SEEDS.map((seed) => repeatsInTenth(scenarios, seed));
    assert.ok(shares.reduce((sum, share) => sum + share) / shares.length < 0.1, shares.join(', '));
  });

  it("don't give the right option away by its wording", () => {
    const choices = choicesIn(scenarios.flatMap(({ dives }) => dives).filter(({ isRetired }) => !isRetired));
    assert.deepEqual(
      successByRule([...choices.values()]).filter(({ share }) => share >= 0.32),
      [],
    );
  });

  it('rate right answers as strong, on every approach that fits', () => {
    for (const { id, dives } of scenarios)
      for (const dive of dives)
        for (const approach of dive.approaches.filter(({ unfit }) => unfit === undefined))
          assert.equal(play(dive, expert(approach.id), id), 'strong', `${id}: ${dive.id}/${approach.id}`);
  });

  for (const [way, candidate] of [
    ['the first option', guesser((options) => options[0])],
    ['the last option', guesser((options) => options.at(-1))],
    ['the longest option', guesser((options) => byLength(options).at(-1))],
    ['the second longest option', guesser((options) => byLength(options).at(-2) ?? options[0])],
    ['the shortest option', guesser((options) => byLength(options)[0])],
    ['at random', guesser((options, seed) => options[shuffled(seed, options.length)[0]!])],
  ] as const)
    it(`are rarely passed by picking ${way}`, () => {
      const ratings = scenarios.flatMap(({ id, dives }) =>
        dives.flatMap((dive) => SEEDS.map((seed) => play(dive, candidate, `${id} ${seed}`))),
      );
      const passed = ratings.filter((rating) => rating !== 'weak').length;
      assert.ok(passed <= MAX_LUCK * ratings.length, `It passes ${passed} of ${ratings.length} dives.`);
    });
});
