/** Checks of mergePrices(). */
import type { Grading, LearnerObject } from 'dsim/grading';
import { cite, findEvents, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Price } from './shop.ts';

const WRITERS = [
  [1, 1],
  [0, 1],
  [1, 0],
  [4, 0],
] as const;
const AMOUNTS = [
  [100, 200],
  [200, 100],
  [100, 100],
] as const;

/** Merges two prices, and checks which one is kept. */
export function mergePrices(t: Grading, policy: LearnerObject, one: Price, other: Price): Price {
  const kept = t.expect.shape<Price>(
    policy.call('mergePrices', one, other),
    { amount: 'number', version: 'number', writer: 'number' },
    'mergePrices() didn’t return a price.',
  );
  const isTie = one.version === other.version;
  if (![one, other].some((price) => isAlike(price, kept) && (isTie || price.writer === kept.writer)))
    t.expect.fail(`mergePrices() returned a price that is neither ${show(one)} nor ${show(other)}.`, {
      actual: kept,
      evidence: [cite.failure(findLast(t, 'return'), 'neither of the two prices')],
      hint: 'Keep one of the two prices unchanged. Its amount, version and writer belong together.',
    });
  const [old, latest] = one.version < other.version ? [one, other] : [other, one];
  if (kept.version < latest.version)
    t.expect.fail(`mergePrices(${show(one)}, ${show(other)}) kept the older price. The higher version has to win.`, {
      expected: latest,
      actual: kept,
      evidence: [cite.failure(findLast(t, 'return'), `kept version ${kept.version}`)],
      hint: t.untold(() => explainOlderWinning(policy, old, latest)),
    });
  return kept;
}

/** Changes one thing at a time, to see what the choice depends on. */
function explainOlderWinning(policy: LearnerObject, old: Price, latest: Price): string {
  const winsWith = (ofOld: Partial<Price>, ofLatest: Partial<Price>): number => {
    const [loser, winner] = [
      { ...old, ...ofOld },
      { ...latest, ...ofLatest },
    ];
    return [
      [loser, winner],
      [winner, loser],
    ].filter((pair) => policy.call<Price>('mergePrices', ...pair).version === winner.version).length;
  };
  if (winsWith({ version: 1 }, { version: 2 }) === 2)
    return `With versions 1 and 2, it chooses correctly. ${latest.version < 2 ** 24 ? 'Are versions compared as numbers, or as text?' : 'Does a version, or the difference of two, get cut to 32 bits?'}`;
  for (const field of ['writer', 'amount'] as const)
    if ([1, 3].some((value) => winsWith({ [field]: 2 }, { [field]: value }) === 2))
      return `With other ${field}s, it chooses correctly. The ${field} may only matter when the versions are equal.`;
  return winsWith({}, {}) === 0
    ? 'The older price wins in both orders. Check the direction of the version comparison.'
    : 'The result depends on the order of the arguments. Compare the versions: either price can be the newer one.';
}

export function expectHigherVersionWins(t: Grading, oldVersion: number, latestVersion: number): void {
  const policy = t.learner.create('PartitionPolicy', 5).named('Policy');
  for (const writers of WRITERS) {
    for (const amounts of AMOUNTS) {
      const old: Price = { amount: amounts[0], version: oldVersion, writer: writers[0] };
      const latest: Price = { amount: amounts[1], version: latestVersion, writer: writers[1] };
      t.untold(() => mergePrices(t, policy, old, latest));
      t.untold(() => mergePrices(t, policy, latest, old));
    }
  }
}

export function expectTiesBroken(t: Grading, version: number): void {
  const policy = t.learner.create('PartitionPolicy', 5).named('Policy');
  for (let writer = 1; writer < 5; writer++)
    for (let rival = 0; rival < writer; rival++)
      for (const [one, other] of AMOUNTS)
        t.untold(() =>
          expectCommutative(t, policy, { amount: one, version, writer }, { amount: other, version, writer: rival }),
        );
}

function expectCommutative(t: Grading, policy: LearnerObject, a: Price, b: Price): void {
  const [here, there] = [mergePrices(t, policy, a, b), mergePrices(t, policy, b, a)];
  if (isAlike(here, there)) return;
  t.expect.fail(
    `mergePrices() kept the amount ${here.amount}, but ${there.amount} with its arguments swapped, so it isn’t commutative. Writers ${a.writer} and ${b.writer} both chose version ${a.version}, and two replicas would never agree.`,
    {
      evidence: findEvents(t, 'return')
        .slice(-2)
        .map((event, index) => cite.context(event, `kept ${[here, there][index]!.amount}`)),
      hint: 'Check the tie-break for equal versions. It has to choose by something in the prices that differs, whichever comes first.',
    },
  );
}

export function expectAnyOrderAgrees(t: Grading, policy: LearnerObject, a: Price, b: Price, c: Price): void {
  const merge = (one: Price, other: Price) => ({
    price: mergePrices(t, policy, one, other),
    event: findLast(t, 'return'),
  });
  const hint = 'The tie-break for equal versions has to put all prices into one fixed order.';
  expectCommutative(t, policy, a, b);
  const first = merge(a, b);
  for (const [expected, actual, message] of [
    [
      merge(first.price, c),
      merge(a, merge(b, c).price),
      'Which of three prices is kept depends on which two are merged first, so mergePrices() isn’t associative.',
    ],
    [
      first,
      merge(first.price, b),
      'Merging the same price a second time changed the result, so mergePrices() isn’t idempotent.',
    ],
  ] as const)
    t.expect.ok(isAlike(actual.price, expected.price), message, {
      expected: expected.price,
      actual: actual.price,
      hint,
      evidence: [expected, actual].map(({ price, event }) => cite.context(event, `kept ${price.amount}`)),
    });
}

/** Compares prices without their writers: if two writers choose the same amount, either price may be kept. */
function isAlike(one: Price, other: Price): boolean {
  return one.amount === other.amount && one.version === other.version;
}

function show({ amount, version, writer }: Price): string {
  return `{ amount: ${amount}, version: ${version}, writer: ${writer} }`;
}
