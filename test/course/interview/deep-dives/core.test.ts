// @tag slow
/** Plays the built-in course's deep dives, as each scenario fills them in. */
import assert from 'node:assert/strict';
import { findGiveaways } from '#authoring/check/deep-dives.ts';
import { recordOfDive } from '#course/interview/challenges/record.ts';
import { answerDive, startDive } from '#course/interview/deep-dives/conversation.ts';
import { outcomeOf } from '#course/interview/deep-dives/outcome.ts';
import { stepOf } from '#course/interview/deep-dives/state.ts';
import { buildDives, withoutRepeats, type Dive } from '#course/pack/deep-dives/dive.ts';
import { corePack } from '../../pack/loaded.ts';
import { expertMove } from '../interviewee.ts';
import { measureRepeatsInTenth, NO_CLAIMS } from './mocks.ts';

const SEEDS = [...'abcdefghij'];

/** The standing of a candidate who names these approaches in turn, and gets every follow-up right. */
function standingAfter(dive: Dive, ...approaches: string[]): string {
  const context = { claims: NO_CLAIMS, dives: [dive], earlier: [] };
  let state = startDive(dive, '');
  for (let step = stepOf(dive, state); step; step = stepOf(dive, state)) {
    const move = step.kind === 'approach' ? { kind: 'pick', id: approaches.shift() } : expertMove(step, [dive]);
    state = answerDive(dive, state, move, context);
  }
  return recordOfDive({}, outcomeOf(dive, state), 0).standing;
}

describe("the built-in course's deep dives", () => {
  let scenarios: { readonly id: string; readonly dives: readonly Dive[] }[] = [];

  before(async () => {
    const pack = await corePack();
    scenarios = pack.modules
      .flatMap(({ topics }) => topics.flatMap(({ questions }) => questions))
      .filter((question) => 'turns' in question && question.interview)
      .map((question) => ({
        id: question.questionId,
        dives: buildDives(pack, question),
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
        assert.deepEqual([...repeated, ...findGiveaways({ ...dive, skip })], [], `${id}: ${dive.id}`);
      }
  });

  it('each list a weak approach', () => {
    const dives = scenarios.flatMap((scenario) => scenario.dives);
    assert.deepEqual(
      dives.filter(({ approaches }) => !approaches.some(({ unfit }) => unfit)).map(({ id }) => id),
      [],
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
    const shares = SEEDS.map((seed) => measureRepeatsInTenth(scenarios, seed));
    assert.ok(shares.reduce((sum, share) => sum + share) / shares.length < 0.1, shares.join(', '));
  });

  it('credit each sound approach, and count it as help after a weak one', () => {
    for (const { id, dives } of scenarios)
      for (const dive of dives) {
        const sound = dive.approaches.filter(({ unfit }) => unfit === undefined);
        for (const approach of dive.approaches) {
          const expected = sound.includes(approach) ? 'held' : 'fixed with a hint';
          assert.equal(standingAfter(dive, approach.id, sound[0]!.id), expected, `${id}: ${dive.id}/${approach.id}`);
        }
      }
  });
});
