/** Reads the heading of a loop with a fixed number of rounds, which the compiler unrolls. */
import { UserError } from '../../../shared/util/user-error.ts';

const MAX_ROUNDS = 5;

const RANGE = /^for (\w+) in (\d+) ?\.\. ?(\d+)$/i;
const COUNT = /^for (\w+) in range\((\d+)\)$|^repeat (?:up to )?(\d+) times$/i;

export interface Loop {
  readonly variable: string | undefined;
  /** The variable's value in each round. */
  readonly values: readonly number[];
}

export function readLoop(text: string): Loop {
  const [range, count] = [RANGE.exec(text), COUNT.exec(text)];
  if (!range && !count)
    throw new UserError(
      'There are no loops over rows or conditions.',
      'Write "repeat 3 times:", or "consumer of outbox:" for each new row of a table such as outbox.',
    );
  const first = Number(range?.[2] ?? 0);
  const length = range ? Number(range[3]) - first + 1 : Number(count![2] ?? count![3]);
  if (length < 1 || length > MAX_ROUNDS)
    throw new UserError(`A loop has 1 to ${MAX_ROUNDS} rounds.`, 'Three are enough for most races.');
  return { variable: (range ?? count)![1]?.toLowerCase(), values: Array.from({ length }, (_, round) => first + round) };
}
