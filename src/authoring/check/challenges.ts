/** Grades a scenario's loads and incidents as we grade exercises: wrong answers have to break, and right ones to hold. */
import { AS_DRAWN, NO_LIMIT } from '../../shared/contract/challenge.ts';
import {
  isRunChallenge,
  variantsOf,
  type ChallengeInput,
  type Proof,
  type RunChallenge,
} from '../../design/checks/challenges/challenge.ts';
import { setUpChallenge } from '../../design/checks/challenges/setup.ts';
import type { DesignPool } from '../../simulation/workers/worker-pool.ts';
import type { Conclusion } from '../../design/checks/check.ts';
import type { Place, QuestionSource } from './question-sources.ts';
import type { Report } from './report.ts';

/** What people draw for any question. */
export const STOCK_DRAWING = `flowchart LR
  users[Users] --> lb[Load balancer] --> api[API]
  api --> redis[(Redis)] & db[(PostgreSQL)]
  api --> kafka[[Kafka]] --> worker[Worker] --> db & redis
`;

export interface ChallengeCase {
  /** Such as "The solution". */
  readonly name: string;
  readonly input: ChallengeInput;
  readonly expected: readonly Conclusion['outcome'][];
}

export interface PackChallenge extends Place {
  readonly cases: readonly ChallengeCase[];
}

export function challengesIn({ question, placeOf }: QuestionSource): readonly PackChallenge[] {
  const solution = 'design' in question ? question.design : undefined;
  return (question.challenges ?? []).flatMap((challenge, index) =>
    isRunChallenge(challenge) ? { ...placeOf('challenges', index), cases: casesOf(challenge, solution) } : [],
  );
}

/**
 * The designs that test a challenge, in every variant, with their expected results. The solution gets no answers, so
 * its drawing has to show them.
 */
export function casesOf(challenge: RunChallenge, solution: string | undefined): readonly ChallengeCase[] {
  const { tempting, alternative } = challenge.proofs ?? {};
  const designs: readonly (readonly [string, Proof | undefined, ChallengeCase['expected']])[] = [
    ['The stock answer', stockAnswer(challenge), ['broke', 'open']],
    ['The tempting design', tempting, ['broke']],
    ['The solution', solution === undefined ? undefined : { ...AS_DRAWN, drawing: solution }, ['held']],
    ['The alternative', alternative, ['held']],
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

/** It accepts what is proposed, and otherwise takes the API or the database, the author's first option, and no mechanism. */
function stockAnswer(challenge: RunChallenge): Proof {
  const answers = Object.fromEntries(challenge.choices.map(({ id, options }) => [id, options[0]!.id]));
  const approach = { ...AS_DRAWN, answers };
  for (;;) {
    const { questions } = setUpChallenge({ text: STOCK_DRAWING, challenge, variant: 0, approach });
    const open = questions.find(({ answer }) => !answer);
    if (!open) return { ...approach, drawing: STOCK_DRAWING };
    const option = open.options.findLast(({ id }) => ['api', 'db'].includes(id)) ?? open.options[0];
    // A count of servers doesn't take "none".
    answers[open.id] = option?.id ?? (answers[open.id] === NO_LIMIT ? '1' : NO_LIMIT);
  }
}

export async function checkChallenge(
  { cases, file, at }: PackChallenge,
  pool: Pick<DesignPool, 'assess'>,
  report: Report,
): Promise<void> {
  for (const { name, input, expected } of cases) {
    const { text, challenge, variant, approach } = input;
    const submission = { text, variant, approaches: { [challenge.id]: approach }, isConfirmed: true };
    const [result] = (await pool.assess(submission, [challenge]))?.results ?? [];
    if (!result) return;
    if (expected.includes(result.outcome)) continue;
    report(
      file,
      at,
      `${name} should ${expected.includes('held') ? 'hold' : 'break'} in "${challenge.id}", variant ${variant + 1}. ${result.fact}`,
      'Correct the design, or the numbers and goals of the challenge.',
    );
  }
}
