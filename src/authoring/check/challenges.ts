/** Grades a scenario's loads and incidents as we grade exercises: wrong answers have to break, and right ones to hold. */
import { AS_DRAWN } from '../../shared/contract/challenge.ts';
import { formatNumber } from '../../shared/util/numbers.ts';
import {
  isRunChallenge,
  variantsOf,
  type ChallengeInput,
  type Proof,
  type RunChallenge,
} from '../../design/checks/challenges/challenge.ts';
import type { DesignPool } from '../../simulation/workers/worker-pool.ts';
import type { Conclusion } from '../../design/checks/check.ts';
import { playBlindly } from './blind-play.ts';
import type { Place, QuestionSource } from './question-sources.ts';
import type { Report } from './report.ts';
import { findRoundGuess } from './round-guess.ts';

const SOLUTION = 'The solution';

export interface ChallengeCase {
  /** Such as "The solution". */
  readonly name: string;
  readonly input: ChallengeInput;
  readonly expected: Conclusion['outcome'];
}

export interface PackChallenge extends Place {
  readonly challenge: RunChallenge;
  readonly cases: readonly ChallengeCase[];
}

export function challengesIn({ question, placeOf }: QuestionSource): readonly PackChallenge[] {
  const solution = 'design' in question ? question.design : undefined;
  return (question.challenges ?? []).flatMap((challenge, index) =>
    isRunChallenge(challenge)
      ? { ...placeOf('challenges', index), challenge, cases: casesOf(challenge, solution) }
      : [],
  );
}

/**
 * The designs that test a challenge, in every variant, with their expected results. The solution gets no answers, so
 * its drawing has to show them.
 */
export function casesOf(challenge: RunChallenge, solution: string | undefined): readonly ChallengeCase[] {
  const { tempting, alternative } = challenge.proofs ?? {};
  const designs: readonly (readonly [string, Proof | undefined, ChallengeCase['expected']])[] = [
    ['The tempting design', tempting, 'broke'],
    [SOLUTION, solution === undefined ? undefined : { ...AS_DRAWN, drawing: solution }, 'held'],
    ['The alternative', alternative, 'held'],
  ];
  return designs.flatMap(([name, proof, expected]) => {
    if (!proof) return [];
    const { drawing: text, ...approach } = proof;
    return Array.from({ length: variantsOf(challenge) }, (_, variant) => ({
      name,
      expected,
      input: { text, challenge, variant, approach },
    }));
  });
}

type Pool = Pick<DesignPool, 'assess'>;

export async function checkChallenge({ cases, file, at }: PackChallenge, pool: Pool, report: Report): Promise<void> {
  for (const { name, input, expected } of cases) {
    const result = await play(input, pool);
    if (!result) return;
    if (result.outcome === expected) continue;
    report(
      file,
      at,
      `${name} should ${expected === 'held' ? 'hold' : 'break'} in "${input.challenge.id}", variant ${input.variant + 1}. ${result.fact}`,
      'Correct the design, or the numbers and goals of the challenge.',
    );
  }
}

/** Warns of a challenge that guessing passes. The built-in course has no warnings. */
export async function checkBlindPlay(packed: PackChallenge, pool: Pool, warn: Report): Promise<void> {
  const { challenge, cases, file, at } = packed;
  const holds = async (input: ChallengeInput): Promise<boolean> => (await play(input, pool))?.outcome === 'held';
  for (const hasMechanisms of [false, true]) {
    const { tries, held, isGuessable } = await playBlindly(challenge, hasMechanisms, holds);
    if (!isGuessable) continue;
    return warn(
      file,
      at,
      `"${challenge.id}" held in ${held} of ${tries} blind tries with a stock drawing and ${hasMechanisms ? 'every' : 'no'} mechanism.`,
      'Ask for a number with a limit on both sides, or make it a deep dive.',
    );
  }
  const solution = cases.find(({ name }) => name === SOLUTION);
  const guess = solution && (await findRoundGuess(solution.input, holds));
  if (guess !== undefined)
    warn(
      file,
      at,
      `The solution holds in "${challenge.id}" with a guess of ${formatNumber(guess)} for its only number.`,
      'Change the load or the limits, so that no round number and no number on the screen is right.',
    );
}

async function play(
  { text, challenge, variant, approach }: ChallengeInput,
  pool: Pool,
): Promise<Conclusion | undefined> {
  const submission = { text, variant, approaches: { [challenge.id]: approach }, isConfirmed: true };
  return (await pool.assess(submission, [challenge]))?.results[0];
}
