/** Checks of reconcile(). */
import type { Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { compare, show, type VectorClock, type Version } from './clocks.ts';
import { expectArgumentsUnchanged, expectRelation } from './relations.ts';

/** A hint for each way in which the result can be wrong. */
interface Hints {
  readonly lost?: string;
  readonly stale?: string;
  readonly twice?: string;
}

const version = (text: string, clock: VectorClock): Version => ({ text, clock });
const first = version('first', { ann: 1 });
const second = version('second', { ann: 2 });
const third = version('third', { ann: 3 });
const other = version('other', { bob: 1 });
const both = version('both', { ann: 1, bob: 1 });
const crowd = Array.from({ length: 150 }, (_, index) => version(`guest ${index}`, { [`guest${index}`]: 1 }));

const CONFLICT = {
  lost: 'These versions are concurrent, so both stay. Does reconcile() pick a winner, or take "concurrent" for replaced or equal?',
};
const SAME_TEXT =
  'Two versions have the same text here. Does reconcile() identify versions by their text? Only the clock tells them apart.';
const APART = {
  stale:
    'An unrelated version is in the list, too. Is each version compared with all others, or does the search stop at a neighbor or a concurrent one?',
};
const SEVERAL = {
  stale:
    'One version replaces several at once here. Does the loop stop after the first removal, or skip an element as it removes one?',
};

/** Each example adds one difficulty to those before it. */
export const EXAMPLES: readonly (readonly [versions: readonly Version[], hints: Hints])[] = [
  [[first], { lost: 'Is a version compared with itself? An equal clock doesn’t replace it.' }],
  [
    [first, second],
    {
      lost: 'Check the direction: a version goes if its clock is before another one.',
      stale: 'The newer version comes later in the list. Does it evict a version that was already kept?',
    },
  ],
  [
    [second, first],
    {
      lost: 'The newer version comes first in the list. Only the clocks decide, not the position.',
      stale: 'The older version comes later in the list. Is it checked against the versions before it?',
    },
  ],
  [[first, other], CONFLICT],
  [[third, both], CONFLICT],
  [[both, third], CONFLICT],
  [
    [first, first],
    {
      lost: 'The version is in the list twice. Do the duplicates eliminate each other? Of equal clocks, exactly one stays.',
      twice:
        'What does reconcile() do when two clocks are equal? Duplicates are separate objects, so compare their clocks by content.',
    },
  ],
  [
    [other, other, second, other],
    { twice: 'Duplicates aren’t always neighbors in the list. Is each version compared with all that were kept?' },
  ],
  [[third, first], { stale: 'A version replaces all that it knew of, not only its direct predecessor.' }],
  [
    [first, both],
    { stale: 'The newer clock has an entry that the older one lacks. Does reconcile() decide as compare() does?' },
  ],
  [
    [both, first],
    { stale: 'The newer clock has an entry that the older one lacks. Does reconcile() decide as compare() does?' },
  ],
  [[first, other, second], APART],
  [[other, first, second], APART],
  [[second, other, first], APART],
  [[other, second, first], APART],
  [[first, other, both], SEVERAL],
  [[both, first, other], SEVERAL],
  [[first, second, third], SEVERAL],
  [
    [both, version('both', { bob: 1, ann: 1 })],
    {
      twice:
        'The duplicates list their entries in a different order. Detect duplicates with compare(), not by a serialized clock.',
    },
  ],
  [
    [first, version('first', { ann: 1, cat: 0 })],
    {
      twice:
        'One duplicate has an entry of 0, which is the same as none. Detect duplicates with compare(), not by the listed entries.',
    },
  ],
  [[first, version('first', { bob: 1 })], { lost: SAME_TEXT }],
  [[first, second, version('first', { ann: 3 })], { lost: SAME_TEXT, stale: SAME_TEXT }],
  [
    [first, version('', { ann: 2 })],
    { lost: 'Is an empty text taken for no version? It is a version like any other.' },
  ],
  [[], {}],
  [[first, ...crowd, second], { lost: 'Short lists work. Does something limit the number of versions?' }],
];

export function expectReconciled(t: Grading, given: readonly Version[], hints: Hints = {}): void {
  const call = t.learner.attempt<Version[]>('reconcile', given);
  const actual = call.value;
  const fail = (what: string, hint: string, subject?: Version, why = ''): never => {
    // reconcile() usually relies on compare(), which may be the one at fault.
    if (subject) for (const { clock } of given) t.untold(() => expectRelation(t, subject.clock, clock));
    t.untold(() => expectArgumentsUnchanged(t));
    const input = given.length > 4 ? `${given.length} versions` : given.map(describe).join(', ');
    return t.expect.fail(`Given ${input || 'no versions'}, reconcile() ${what}${why}.`, {
      actual,
      hint,
      evidence: [cite.failure(call.event?.end, what)],
    });
  };
  if (!Array.isArray(actual)) fail('didn’t return a list', '');
  for (const each of actual) {
    if (typeof each?.text !== 'string') fail('returned something that isn’t a version', '');
    if (!each.clock || typeof each.clock !== 'object') fail(`returned "${each.text}" without its clock`, '');
    if (!given.some((one) => isSame(one, each)))
      fail(
        `returned ${describe(each)}, which isn’t among them`,
        'reconcile() only selects from its argument. Each version keeps its own text and clock.',
      );
  }
  const successorOf = ({ clock }: Version) => given.find((each) => compare(clock, each.clock) === 'before');
  const lost = given.find((each) => !successorOf(each) && !actual.some((kept) => isSame(kept, each)));
  if (lost)
    fail(
      `dropped "${lost.text}"`,
      hints.lost ?? 'Which step removes this version? It may only go if another clock is after its own.',
      lost,
      ', which no other version replaces',
    );
  const stale = actual.find(successorOf);
  if (stale)
    fail(
      `kept "${stale.text}"`,
      hints.stale ?? 'Is each version compared with all others, wherever they are in the list?',
      stale,
      `, although "${successorOf(stale)!.text}" replaces it`,
    );
  const twice = actual.find((each, index) => actual.findIndex((kept) => isSame(kept, each)) < index);
  if (twice)
    fail(
      `returned "${twice.text}" more than once`,
      hints.twice ?? 'Of versions with equal clocks, keep exactly one.',
      twice,
    );
}

function isSame(one: Version, another: Version): boolean {
  return one.text === another.text && compare(one.clock, another.clock) === 'equal';
}

function describe({ text, clock }: Version): string {
  return `"${text}" at ${show(clock)}`;
}
