/** Finds a guess that passes for the one number which a load asks the candidate to work out. */
import type { Approach } from '../../shared/contract/challenge.ts';
import { Binding } from '../../design/checks/challenges/binding.ts';
import type { ChallengeInput } from '../../design/checks/challenges/challenge.ts';
import { MECHANISMS } from '../../design/checks/mechanisms.ts';

const ROUND = [1, 10, 100, 1e3, 1e4, 1e5].flatMap((scale) => [1, 2, 3, 4, 5, 8].map((digit) => digit * scale));
const POWERS_OF_TWO = [16, 32, 64, 128, 256, 512, 1024];

/** A number in a design. */
interface Decision {
  readonly value: number;
  readonly isCount: boolean;
  answeredWith(value: string): Approach;
}

/**
 * A round number, or one from the screen, with which a right design still holds. Undefined if there is none, or if the
 * design has no number or several: a guess at two is rarely right.
 */
export async function findRoundGuess(
  input: ChallengeInput,
  holds: (input: ChallengeInput) => Promise<boolean>,
): Promise<number | undefined> {
  const binding = new Binding(input);
  const [decision, ...others] = decisionsIn(binding, input.approach);
  if (input.challenge.kind !== 'load' || !decision || others.length > 0) return undefined;
  const guesses = [...ROUND, ...(decision.isCount ? POWERS_OF_TWO : []), ...numbersShown(binding)];
  // The numbers that hold lie in one range, so if any guess is in it, one of the nearest two is.
  const below = Math.max(...guesses.filter((guess) => guess <= decision.value));
  const above = Math.min(...guesses.filter((guess) => guess > decision.value));
  for (const guess of [below, above].filter(Number.isFinite))
    if (await holds({ ...input, approach: decision.answeredWith(String(guess)) })) return guess;
  return undefined;
}

function decisionsIn({ uses, ttls }: Binding, approach: Approach): readonly Decision[] {
  const amounts = uses
    .filter(({ mechanism }) => MECHANISMS[mechanism].unit !== undefined && mechanism !== 'timeout')
    .map(({ mechanism, box, value }) => ({
      value,
      isCount: mechanism === 'servers' || mechanism === 'split' || mechanism === 'batch',
      answeredWith: (typed: string) => ({
        ...approach,
        mechanisms: [...approach.mechanisms, { mechanism, box: box.id, value: typed }],
      }),
    }));
  const times = [...ttls].map(([{ id }, value]) => ({
    value,
    isCount: false,
    answeredWith: (typed: string) => ({ ...approach, answers: { ...approach.answers, [`ttl ${id}`]: typed } }),
  }));
  return [...amounts, ...times];
}

function numbersShown(binding: Binding): readonly number[] {
  const { challenge, numbers, boxes } = binding;
  const amounts = challenge.traffic.flatMap(({ rate, goals }) => [rate, goals.rate, goals.done, goals.fresh]);
  const limits = boxes
    .map((box) => binding.capacityOf(box))
    .flatMap((each) => [each.servers, each.rate, each.concurrency, each.keyRate, each.quota]);
  return [
    ...[...Object.keys(challenge.numbers), ...amounts].flatMap((each) => (each === undefined ? [] : numbers.of(each))),
    ...limits.filter((limit) => limit !== undefined),
  ];
}
