import assert from 'node:assert/strict';
import type { AnomalyName } from '../../../../src/engine/check/transactions/anomalies.ts';
import { checkTransactions, type TransactionCheckOptions } from '../../../../src/engine/check/transactions/check.ts';
import type { Transaction, TransactionHistory } from '../../../../src/engine/check/transactions/history.ts';
import type { Level } from '../../../../src/engine/check/transactions/levels.ts';
import { examples } from '../../examples.ts';
import { concurrent, successive, transaction } from './notation.ts';

interface Example {
  readonly title: string;
  readonly history: TransactionHistory;
  readonly options?: TransactionCheckOptions;
  readonly anomalies: readonly AnomalyName[];
  readonly strongest: readonly Level[];
}

/** The strongest level that remains if exactly read committed and the levels above it are ruled out. */
const DIRTY: readonly Level[] = ['strong-read-uncommitted'];

/** The initial values in the histories of Adya, Liskov and O'Neil, section 3: x + y = 10. */
const TEN = {
  initialValues: new Map([
    ['x', 5],
    ['y', 5],
  ]),
};

const LISTS = `
  an append that nobody reads
    ax1 → nothing: strict-serializable
  a read of nothing, and then an append
    rx ; ax1 ; rx1 → nothing: strict-serializable
  a write cycle
    ax1 ay1 | ax2 ay2 | rx12 ry21 → G0: no level
  a write cycle that the reads of two transactions show
    ax1 ay1 | ax2 ay2 | rx12 | ry21 → G0: no level
  a write cycle on one key
    ax1 ax3 | ax2 | rx123 → G0: no level
  what no read shows comes after what one does
    ax1 ay1 | ax2 ay2 | ax3 ay3 | rx12 | ry2 → G-single G0: no level
  an aborted read
    !ax1 | rx1 → G1a: strong-read-uncommitted
  an aborted read in the middle of a list
    ax1 | !ax2 | rx12 | rx1 → G1a: strong-read-uncommitted
  a list that goes on when an append is undone
    ax1 | !ax2 | ax3 | rx12 | rx13 → G1a: strong-read-uncommitted
  an aborted append twice
    !ax1 | rx11 → G1a duplicate-elements: no level
  an intermediate read
    ax1 ax2 | rx1 → G-single G1b: strong-read-uncommitted
  an intermediate read of its own
    ax1 rx1 ax2 | rx12 → nothing: strict-serializable
  information that goes round
    ax1 ry1 | ax2 ay1 | rx12 → G1c: strong-read-uncommitted
  information that goes round by reads alone
    ax1 ry1 | ay1 rx1 → G1c: strong-read-uncommitted
  a dirty update
    !ax1 | ax2 | rx12 → G1a dirty-update: strong-read-uncommitted
  a dirty update by way of one of unknown outcome
    !ax1 | ?ax2 | ax3 | rx123 → G1a dirty-update: strong-read-uncommitted
  read skew
    ax1 ay1 | rx1 ry → G-single: cursor-stability strong-read-committed
  read skew that a write-dependency closes
    ax1 ay1 | ax2 ry | rx12 → G-single: cursor-stability strong-read-committed
  lost update, of two that read the same
    ax0 | rx0 ax1 | rx0 ax2 → lost-update: strong-read-committed
  lost update, with the order known
    ax0 | rx0 ax1 | rx0 ax2 | rx012 → lost-update: strong-read-committed
  lost update, of one that did not read
    rx ax2 | ax1 | rx12 → lost-update: strong-read-committed
  no lost update: two appends of one transaction
    rx ax1 ax2 | rx12 → nothing: strict-serializable
  no lost update: the other append comes after
    rx ax1 | ax2 | rx12 → nothing: strict-serializable
  write skew
    rx ry ax1 | rx ry ay1 → write-skew: strong-snapshot-isolation
  no write skew: both wrote a third list
    rx ry ax1 az1 | rx ry ay1 az2 | rz12 → G-single G2-item: cursor-stability strong-read-committed
  a cycle of three anti-dependencies
    rx ay1 | ry az1 | rz ax1 → G2-item: strong-snapshot-isolation
  a long fork
    ax1 | rx1 ry | ay1 | ry1 rx → G-nonadjacent: consistent-view strong-read-committed
  two adjacent anti-dependencies among others
    rx5 ay1 | ry az2 | rz at3 | rt3 au4 | ru ax5 → nothing: strict-serializable
  the same, closed
    rx5 ay1 | ry az2 | rz at3 | rt3 au4 | ru ax5 | ru4 rx → G2-item: strong-snapshot-isolation
  a value that nobody appended
    ax1 | rx12 → garbage-read: no level
  a value twice
    ax1 | ax2 | rx121 → duplicate-elements: no level
  reads that contradict each other
    ax1 ry1 | ax2 | ax3 ay1 | rx13 | rx123 → G1c incompatible-order: strong-read-uncommitted
  the appends of one transaction in another order
    ax1 ax2 | rx21 → G1b incompatible-order: strong-read-uncommitted
  its own append missing
    ax1 rx → internal: cursor-stability strong-read-committed
  its own append missing from what it had read
    ax1 | ax2 | rx12 ax3 rx12 → internal: cursor-stability strong-read-committed
  a list that is shorter than what it had read
    ax1 | ax2 | rx12 ax3 rx1 → internal: cursor-stability strong-read-committed
  a list that begins otherwise than what it had read
    ax1 | ax2 | ax4 | rx12 ax3 rx423 → incompatible-order internal: strong-read-uncommitted
  another append after its own
    ax3 rx34 | ax4 → internal: cursor-stability strong-read-committed
  a read that repeats, and goes on
    rx1 rx12 | ax1 | ax2 → G-single internal: cursor-stability strong-read-committed
  its own append before it was made
    rx1 ax1 → future-read: strong-read-uncommitted
  its own append before it was made, and one that comes after
    rx12 ax1 | ax2 | ax3 | rx123 → G1c future-read: strong-read-uncommitted
  its own append before it was made, after another
    ax1 rx12 ax2 → future-read: strong-read-uncommitted
  an append of unknown outcome that nobody saw
    ?ax1 ay1 | rx ry → nothing: strict-serializable
  one of unknown outcome that was seen, and half missed
    ?ax1 ay1 | rx1 ry → G-single: cursor-stability strong-read-committed
  one that is seen by one that is seen
    ?ax1 ay1 | ?rx1 az1 | rz1 rx ry → G-single: cursor-stability strong-read-committed
  a write cycle with one of unknown outcome: had it aborted, only the read of its writes would be wrong
    ?ax1 ay1 | ax2 ay2 | rx12 ry21 → G0: strong-read-uncommitted
  a write cycle past one of unknown outcome
    ax1 ay1 | ?ax2 | ax3 ay3 | rx123 ry31 → G0: no level
  a write cycle that only one of unknown outcome saw: had it aborted, nobody could tell the order
    ax1 ay1 | ax2 ay2 | ?rx12 ry21 az1 | rz1 → G0: strong-read-uncommitted
  an impossible read by one of unknown outcome
    ax1 | ?rx11 az1 | rz1 → duplicate-elements: strong-read-uncommitted
  reads whose outcome nobody knows
    ?rx? ay1 | ax1 ry? ax2 | rx12 ry1 → nothing: strict-serializable
`;

const REGISTERS = `
  a write and a read
    wx1 ; rx=1 → nothing: strict-serializable
  an aborted read
    !wx1 | rx=1 → G1a: strong-read-uncommitted
  an intermediate read
    wx1 wx2 | rx=1 → G1b: strong-read-uncommitted
  the same value written again by the same transaction
    wx1 rx=1 wx1 | rx=1 → nothing: strict-serializable
  information that goes round
    wx1 ry=1 | wy1 rx=1 → G1c: strong-read-uncommitted
  two that overwrote each other
    rx=1 wx2 | rx=2 wx1 → G1c cyclic-versions: strong-read-uncommitted
  read skew that the initial state shows
    rx=nil ry=1 | wy1 wx2 → G-single: cursor-stability strong-read-committed
  read skew that an overwrite shows
    wy1 | ry=1 wx1 wy2 | rx=1 ry=1 → G-single: cursor-stability strong-read-committed
  lost update
    wx0 | rx=0 wx1 | rx=0 wx2 → lost-update: strong-read-committed
  write skew
    rx=nil ry=nil wx1 | rx=nil ry=nil wy1 → write-skew: strong-snapshot-isolation
  a long fork
    wx1 | rx=1 ry=nil | wy1 | ry=1 rx=nil → G-nonadjacent: consistent-view strong-read-committed
  a read that does not repeat
    wx1 | wx2 | rx=1 rx=2 → internal: cursor-stability strong-read-committed
  a write missing from its own transaction
    wx2 | wx1 rx=2 → internal: cursor-stability strong-read-committed
  a write seen before it was made
    rx=1 wx1 → future-read: strong-read-uncommitted
  a value that nobody wrote
    wx1 | rx=2 → garbage-read: no level
  a value that was there at first
    wx1 | rx=5 (from 5) → nothing: strict-serializable
  a value that two wrote: nobody knows whose was read
    wx1 wy1 | wx1 | rx=1 ry=nil → nothing: strict-serializable
  a value that two wrote, the second of them more
    wx1 | wx1 wy1 | rx=1 ry=nil → nothing: strict-serializable
  write skew of some, and a lost update of others
    rx=nil ry=nil wy1 | rx=nil ry=nil wx2 | rx=nil wx3 → lost-update write-skew: strong-read-committed
  writes alone
    wx1 wy2 | wx2 wy1 → nothing: strict-serializable
  a write of unknown outcome
    ?wx1 wy1 | rx=1 ry=nil → G-single: cursor-stability strong-read-committed
  H1: T2 reads the new x and the old y
    rx=5 wx1 ry=5 wy9 | rx=1 ry=5 (from 5) → G-single: cursor-stability strong-read-committed
  H2: T2 reads the old x and the new y
    rx=5 wx1 ry=5 wy9 | rx=5 ry=9 (from 5) → G-single: cursor-stability strong-read-committed
  H1': T2 reads all that T1 wrote before it committed
    rx=5 wx1 ry=5 wy9 | rx=1 ry=9 (from 5) → nothing: strict-serializable
  H2': T2 reads the state before T1, which commits first
    rx=5 wx1 ry=5 wy9 | rx=5 ry=5 (from 5) → nothing: strict-serializable
  H-serial: T1, T2, T3
    wz1 wx1 wy1 | rx=1 wy2 | wx3 ry=2 wz3 → nothing: strict-serializable
  a version that comes back to a client
    0:wx1 ; 0:wx2 ; 0:rx=1 (sequential) → cyclic-versions: no level
  a version that comes back, where nothing is assumed
    0:wx1 ; 0:wx2 ; 0:rx=1 → nothing: strict-serializable
  a version that comes back in real time
    wx1 ; wx2 ; rx=2 ; rx=1 (linearizable) → cyclic-versions: no level
`;

const PUBLISHED = `
  Elle's README
    ax1 ry1 | ax2 ay1 | rx12 → G1c: strong-read-uncommitted
  Elle's paper: a transaction that missed an append, and whose own append comes after one that saw it
    ax1 ax3 ax4 ay2 ay3 ay4 ay5 az1 az2 | ay8 rx134 | az4 ry23458 rz124 rx134 | aw9 rx134 ry2345 az3
      → G-single: cursor-stability strong-read-committed
  TiDB: a transaction retried, and its append went after one that it had not seen
    ax2 ax1 | rx21 ay5 ax4 | ax5 | rx2154 → lost-update: strong-read-committed
  YugaByte DB: transactions that missed each other, and a cycle of anti-dependencies only
    ax1 ay1 | rx1 ry1 az7 | rz ry1 ax4 | rz7 rx14 → write-skew: strong-snapshot-isolation
  a cycle that anti-dependencies apart seem to close, but for one that follows on another
    ax2 | ay1 rx | rz ry ax5 | az2 rx2 → write-skew: strong-snapshot-isolation
  FaunaDB: a transaction that missed its own append
    ax6 rx=nil → internal: cursor-stability strong-read-committed
  Dgraph: a transaction that missed its own write
    wx2 rx=nil → internal: cursor-stability strong-read-committed
`;

const ORDERS = `
  a stale read
    ax1 ; ax2 ; rx1 ; rx12 → G-single-realtime: strong-session-serializable strong-read-committed
  a client that misses its own last write
    0:ax1 ; 1:ax2 ; 1:rx1 ; 2:rx12 → G-single-process: serializable strong-read-committed
  a read of what is written only later
    rx1 ; ax1 → G1c-realtime: strong-session-serializable strong-read-uncommitted
  the same by one client
    0:rx1 ; 0:ax1 → G1c-process: serializable strong-read-uncommitted
  Elle's issue 21: a circle by way of a client
    1:rx1 ay1 ; 2:ry1 ; 2:ax1 → G1c-process: serializable strong-read-uncommitted
  one of unknown outcome whose client goes on
    0:?ax1 ; 0:rx ; 0:rx1 → nothing: strict-serializable
`;

/** Those that need times or options which the tables can't express. */
const OTHERS: readonly Example[] = [
  { title: 'nothing', history: [], anomalies: [], strongest: ['strict-serializable'] },
  {
    title: 'versions that each client sees go forward',
    history: successive('wx1 wy2', 'wx2 wy1', 'rx=2', 'ry=2').map((one, i) => ({
      ...one,
      process: i % 2,
      ...(i < 2 && { invoked: 0, completed: 5 }),
    })),
    options: { registers: 'sequential', realTimeOrder: false },
    anomalies: ['G0'],
    strongest: [],
  },
  // Writes that were undone, or overwritten within their transaction, aren't versions.
  {
    title: 'an aborted value that goes again',
    history: [...concurrent('!wx1'), ...sameProcess('rx=nil', 'rx=1', 'rx=nil')],
    options: { registers: 'linearizable' },
    anomalies: ['G1a'],
    strongest: DIRTY,
  },
  {
    title: 'an intermediate value that comes back',
    history: [...concurrent('wx1 wx2'), ...sameProcess('rx=1', 'rx=2', 'rx=1')],
    options: { registers: 'linearizable' },
    anomalies: ['G1b'],
    strongest: DIRTY,
  },
  ...(['sequential', 'linearizable'] as const).map((registers) => ({
    title: `a write cycle with one of unknown outcome, on ${registers} registers`,
    history: [
      transaction('wx1 wy2', { process: -1, invoked: 0, completed: 35 }),
      transaction('wx2 wy1', { status: 'unknown', completed: Infinity }),
      transaction('ry=1', { process: -2, invoked: 10, completed: 15 }),
      transaction('rx=2', { process: -1, invoked: 40, completed: 45 }),
      transaction('ry=2', { process: -2, invoked: 50, completed: 55 }),
    ],
    options: { registers, processOrder: false, realTimeOrder: false },
    anomalies: ['G0', 'G-single'] as const,
    strongest: ['read-uncommitted'] as const,
  })),
  {
    title: 'write skew on versions that real time orders',
    history: [
      ...successive('wx1 wy1', 'rx=1 ry=1'),
      ...['rx=1 wy2', 'ry=1 wx2'].map((operations) => transaction(operations, { invoked: 50, completed: 60 })),
    ],
    options: { registers: 'linearizable' },
    anomalies: ['write-skew'],
    strongest: ['strong-snapshot-isolation'],
  },
  {
    title: 'the same, where clients are not kept apart',
    history: byProcesses([0, 1, 1, 2], 'ax1', 'ax2', 'rx1', 'rx12'),
    options: { processOrder: false, realTimeOrder: false },
    anomalies: [],
    strongest: ['serializable'],
  },
  {
    title: 'writes in another order',
    history: [...successive('ax1', 'ax2'), ...concurrent('rx21')],
    anomalies: ['G0-realtime'],
    strongest: ['strong-session-serializable'],
  },
  {
    title: "a client's writes in another order",
    history: [...sameProcess('ax1', 'ax2'), ...concurrent('rx21')],
    anomalies: ['G0-process'],
    strongest: ['serializable'],
  },
  {
    title: "Elle's issue 17: anti-dependencies apart, by way of a client",
    history: byProcesses([0, 1, 1, 2], 'rx rz1', 'ax1', 'rz', 'az1').map((one, i) =>
      i === 0 ? { ...one, completed: 100 } : one,
    ),
    anomalies: ['G-nonadjacent-process'],
    strongest: ['serializable', 'strong-read-committed'],
  },
  {
    title: 'two that missed what the next one did, and the third came first',
    history: byProcesses([1, 2, 3], 'rx ay1', 'rz ax1', 'az1').map((one, i) => ({
      ...one,
      invoked: [30, 5, 0][i]!,
      completed: [40, 35, 3][i]!,
    })),
    anomalies: ['G-single-realtime'],
    strongest: ['strong-session-serializable', 'strong-read-committed'],
  },
  {
    title: 'one of unknown outcome that takes effect late',
    history: [transaction('ax1', { status: 'unknown', completed: Infinity }), ...successive('rx', 'rx1')],
    anomalies: [],
    strongest: ['strict-serializable'],
  },
  {
    title: 'two that touch',
    history: [transaction('ax1', { invoked: 0, completed: 5 }), transaction('rx', { invoked: 5, completed: 9 })],
    anomalies: [],
    strongest: ['strict-serializable'],
  },
  {
    title: 'one of unknown outcome that was seen before it was invoked',
    history: [...successive('rx1'), transaction('ax1', { status: 'unknown', invoked: 20, completed: Infinity })],
    anomalies: ['G1c-realtime'],
    strongest: ['strong-session-serializable', 'strong-read-uncommitted'],
  },
];

const told = (anomalies: readonly string[], strongest: readonly Level[]): string =>
  `${[...new Set(anomalies)].sort().join(' ') || 'nothing'}: ${strongest.join(' ') || 'no level'}`;

/** The anomalies, and the strongest levels that are left. */
function outcomeOf(history: TransactionHistory, options?: TransactionCheckOptions): string {
  const { anomalies, strongest, undecided } = checkTransactions(history, options);
  assert.deepEqual(undecided, []);
  const names = anomalies.map(({ name }) => name);
  return told(names, strongest);
}

/** `|` stands between transactions that overlap, `;` between those that follow one another. `1:` names a client. */
function outcomeOfText(text: string): string {
  const [, list, option] = /^(.*?)(?: \((.*)\))?$/.exec(text)!;
  const lines = list!.split(/ [|;] /);
  const history = (list!.includes(';') ? successive : concurrent)(...lines.map((line) => line.replace(/^\d:/, '')));
  const options = option === 'from 5' ? TEN : option ? { registers: option as 'sequential' | 'linearizable' } : {};
  return outcomeOf(
    history.map((one, i) => (lines[i]![1] === ':' ? { ...one, process: -1 - Number(lines[i]![0]) } : one)),
    options,
  );
}

describe('the check of transactions', () => {
  const tables = { lists: LISTS, registers: REGISTERS, 'published histories': PUBLISHED, 'clients and time': ORDERS };
  for (const [group, table] of Object.entries(tables)) describe(group, () => examples(table, outcomeOfText));

  for (const { title, history, options, anomalies, strongest } of OTHERS)
    it(title, () => assert.equal(outcomeOf(history, options), told(anomalies, strongest)));

  it('proves each anomaly, with arrows and in words', () => {
    const { anomalies, names } = checkTransactions(concurrent('ax1 ay1', 'rx1 ry'));
    assert.deepEqual(anomalies, [
      {
        name: 'G-single',
        isA: ['G-nonadjacent', 'G2-item', 'G2'],
        transactions: [1, 0],
        dependencies: [
          {
            kind: 'rw',
            from: 1,
            to: 0,
            evidence: { key: 'y', operations: [1, 1], values: [[], 1] },
            meaning: 'T1 read y = [], and so did not see the 1 that T0 appended.',
          },
          {
            kind: 'wr',
            from: 0,
            to: 1,
            evidence: { key: 'x', operations: [0, 0], values: [1, [1]] },
            meaning: 'T1 read x = [1], and so saw the 1 that T0 appended.',
          },
        ],
        assumed: [],
        isSmallest: true,
        meaning:
          'T1 read y = [], and so did not see the 1 that T0 appended. T1 read x = [1], and so saw the 1 that T0 appended. So T1 missed what T0 did, and yet comes after it.',
      },
    ]);
    assert.deepEqual(names, ['G-single', 'G-nonadjacent', 'G2-item', 'G2']);
  });

  it('names the transactions that it assumes to have committed', () => {
    const [skew] = checkTransactions(concurrent('?ax1 ay1', 'rx1 ry')).anomalies;
    assert.deepEqual(skew?.assumed, [0]);
  });

  it('distinguishes numbers from texts that look the same', () => {
    const one = transaction('', {
      operations: [
        { op: 'append', key: 1, value: 1 },
        { op: 'append', key: '1', value: '1' },
      ],
    });
    const read = (key: string | number, value: string | number) =>
      transaction('', { operations: [{ op: 'read', key, value: [value] }] });
    assert.deepEqual(checkTransactions([one, read(1, 1), read('1', '1')]).names, []);
    assert.deepEqual(checkTransactions([one, read(1, '1')]).names, ['garbage-read']);
    assert.deepEqual(checkTransactions([one, read('1', 1)]).names, ['garbage-read']);
  });

  it('lists a few witnesses of each anomaly, and counts the others', () => {
    const history = concurrent(...Array.from({ length: 50 }, () => 'rx1'), '!ax1');
    const { anomalies, counts } = checkTransactions(history, { witnesses: 3 });
    assert.equal(anomalies.length, 3);
    assert.deepEqual(counts, { G1a: 50 });
  });

  it('refuses an impossible history, and says why', () => {
    const refuses = (history: TransactionHistory, message: RegExp) =>
      assert.throws(() => checkTransactions(history), { name: 'RangeError', message });
    const of7 = (operations: string, rest: Partial<Transaction>) => transaction(operations, { process: 7, ...rest });
    refuses(
      concurrent('ax1', 'ay1', 'ax1'),
      /^Transactions 0 and 2 both append 1 to key x: append each value to a list once/,
    );
    refuses(concurrent('ax1 ax1'), /^Transactions 0 and 0 both append 1 to key x/);
    refuses(
      concurrent('ax1', 'wx2'),
      /^Key x is a list in transaction 0, which appended 1 to x, and a register in transaction 1, which wrote x = 2/,
    );
    refuses(
      concurrent('rx=1', 'rx1'),
      /^Key x is a register in transaction 0, which read x = 1, and a list in transaction 1, which read x = \[1\]/,
    );
    const next = of7('ax2', { invoked: 5 });
    refuses([of7('ax1', {}), next], /^Process 7 invokes transaction 1 at 5, while transaction 0 lasts until 1000/);
    refuses(
      [of7('ax1', { status: 'unknown', completed: Infinity }), next],
      /^Process 7 invokes transaction 1 after transaction 0, whose outcome it never learned/,
    );
    refuses([{ ...next, completed: 3 }], /^Transaction 0 of process 7 completes at 3, before it is invoked at 5/);
    refuses([{ ...next, completed: Infinity }], /^Transaction 0 of process 7 is committed, but never completes: give/);
    refuses([{ ...next, invoked: NaN }], /^Transaction 0 of process 7 is invoked at NaN/);
  });
});

function byProcesses(processes: readonly number[], ...lines: string[]): TransactionHistory {
  return successive(...lines).map((one, i) => ({ ...one, process: processes[i]! }));
}

function sameProcess(...lines: string[]): TransactionHistory {
  return byProcesses(
    lines.map(() => -1),
    ...lines,
  );
}
