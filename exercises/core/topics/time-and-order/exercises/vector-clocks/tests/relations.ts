/** Checks of compare(). */
import type { Grading } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { compare, countOf, findLead, show, type VectorClock } from './clocks.ts';

const MISSING =
  'One clock lacks an entry that the other has. Does compare() go through the names of both clocks, and read a missing entry as 0?';
const CONFLICT =
  'Each clock is ahead somewhere. Does compare() check both directions over all entries? No single entry or total can decide.';
const ZERO =
  'An entry of 0 is the same as none. Does compare() go by which names are listed, or how many, instead of by their counts?';

/** Each example adds one difficulty to those before it. */
export const PAIRS: readonly (readonly [a: VectorClock, b: VectorClock, hint: string])[] = [
  [
    { ann: 1 },
    { ann: 2 },
    'Check the direction: the result says how the first clock relates to the second, and the one that knows less is before.',
  ],
  [{ ann: 1 }, { ann: 1 }, 'What does compare() return when neither clock is ahead anywhere?'],
  [{ ann: 1, bob: 1 }, { ann: 2, bob: 3 }, 'A clock can be ahead in several entries, and by any amount.'],
  [{ ann: 2, bob: 1 }, { ann: 1, bob: 2 }, CONFLICT],
  [{ ann: 5, bob: 1 }, { ann: 1, bob: 2 }, CONFLICT],
  [
    { ann: 1, bob: 1 },
    { ann: 1, bob: 2 },
    'One entry is equal, which counts for neither clock. A clock doesn’t have to be ahead in every entry to be after.',
  ],
  [{ ann: 1, bob: 1 }, { ann: 2, bob: 1 }, 'The last entry is equal. Does it erase what an earlier entry showed?'],
  [{ ann: 2, bob: 1, cat: 2 }, { ann: 1, bob: 2, cat: 1 }, CONFLICT],
  [{ ann: 2, bob: 1 }, { bob: 1, ann: 2 }, 'The order of the entries means nothing. Compare them by name.'],
  [{ ann: 1 }, { ann: 1, bob: 1 }, MISSING],
  [{ ann: 9 }, { bob: 1 }, MISSING],
  [{ ann: 2 }, { ann: 1, bob: 1 }, `${MISSING} Having more entries doesn’t make a clock later.`],
  [{ ann: 1, bob: 1 }, { ann: 2, cat: 1, dan: 1 }, MISSING],
  [{}, { ann: 1 }, 'The empty clock has 0 for every process, and needs no special case.'],
  [{}, {}, 'The empty clock has 0 for every process, and needs no special case.'],
  [{ ann: 2 }, { ann: 2, bob: 0 }, ZERO],
  [{ ann: 2 }, { ann: 1, bob: 0 }, ZERO],
  [{ ann: 9 }, { ann: 10 }, 'Are counts compared as numbers, or as text?'],
  [{ ann: 1_000 }, { ann: 1_000 }, 'Small counts work. Are counts compared by value, or by identity?'],
  [{ ann: 2 ** 31 - 1 }, { ann: 2 ** 32 }, 'Counts and their differences can be larger than 32 bits.'],
  [{ ann: 2 ** 52, bob: 1 }, { ann: 2 ** 52 + 1, bob: 1 }, 'Compare counts exactly, however large they are.'],
];

export function expectRelation(
  t: Grading,
  a: VectorClock,
  b: VectorClock,
  hint = 'Does compare() look at every entry of both clocks?',
): void {
  const [actual, expected] = [t.learner.call('compare', a, b), compare(a, b)];
  if (actual === expected) return;
  const reason =
    expected === 'equal'
      ? 'all counts are the same'
      : `the first clock is ${describeLead(a, b)}, and the second is ${describeLead(b, a)}`;
  t.expect.fail(`compare(${show(a)}, ${show(b)}) returned "${String(actual)}", but ${reason}.`, {
    expected,
    actual,
    hint,
    evidence: [cite.failure(findLast(t, 'return'), `has to be "${expected}"`)],
  });
}

/**
 * Checks that compare() leaves its arguments unchanged. The task doesn't require this, so it only serves to explain a
 * wrong result of reconcile().
 */
export function expectArgumentsUnchanged(t: Grading): void {
  const clocks: readonly VectorClock[] = [
    { ann: 2, bob: 1 },
    { ann: 1, cat: 1 },
  ];
  const held = clocks.map((clock) => t.learner.hold(clock));
  t.learner.call('compare', ...held);
  for (const [index, { value: actual }] of held.entries())
    t.expect.ok(compare(actual, clocks[index]!) === 'equal', 'compare() changed one of its arguments.', {
      expected: clocks[index],
      actual,
      evidence: () => [cite.failure(findLast(t, 'return'), 'changed an argument')],
      hint: 'reconcile() also returned a wrong result, and a changed clock can explain that. Only read the two clocks, or work on copies.',
    });
}

function describeLead(one: VectorClock, other: VectorClock): string {
  const name = findLead(one, other);
  return name ? `ahead for ${name} (${countOf(one, name)} > ${countOf(other, name)})` : 'ahead nowhere';
}
