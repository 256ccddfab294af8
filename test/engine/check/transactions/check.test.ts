import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { checkTransactions, type TransactionCheckOptions } from '../../../../src/engine/check/transactions/check.ts';
import { examples } from '../../examples.ts';
import { concurrent, historyOf, transaction } from './notation.ts';

/** What the words in parentheses after a history stand for. */
const OPTIONS: Readonly<Record<string, TransactionCheckOptions>> = {
  // The initial values in the histories of Adya, Liskov and O'Neil, section 3: x + y = 10.
  'from 5': { initialValues: new Map(Object.entries({ x: 5, y: 5 })) },
  sequential: { registers: 'sequential' },
  linearizable: { registers: 'linearizable' },
  'no clients': { processOrder: false },
  'no time': { realTimeOrder: false },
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
  versions that each client sees go forward
    0:wx1 wy2 @0-5 ; 1:wx2 wy1 @0-5 ; 0:rx=2 ; 1:ry=2 (sequential, no time) → G0: no level
  writes that were undone, or overwritten within their transaction, aren't versions
    !wx1 @0-1000 ; 0:rx=nil ; 0:rx=1 ; 0:rx=nil (linearizable) → G1a: strong-read-uncommitted
    wx1 wx2 @0-1000 ; 0:rx=1 ; 0:rx=2 ; 0:rx=1 (linearizable) → G1b: strong-read-uncommitted
  a write cycle with one of unknown outcome, on registers that go forward
    0:wx1 wy2 @0-35 ; ?wx2 wy1 @0-Infinity ; 1:ry=1 ; 0:rx=2 @40-45 ; 1:ry=2 @50-55 (sequential, no clients, no time)
      → G-single G0: read-uncommitted
    0:wx1 wy2 @0-35 ; ?wx2 wy1 @0-Infinity ; 1:ry=1 ; 0:rx=2 @40-45 ; 1:ry=2 @50-55 (linearizable, no clients, no time)
      → G-single G0: read-uncommitted
  write skew on versions that real time orders
    wx1 wy1 ; rx=1 ry=1 ; rx=1 wy2 @50-60 ; ry=1 wx2 @50-60 (linearizable) → write-skew: strong-snapshot-isolation
  a client that misses its own last write, where neither clients nor time count
    0:ax1 ; 1:ax2 ; 1:rx1 ; 2:rx12 (no clients, no time) → nothing: serializable
  writes in another order
    ax1 ; ax2 ; rx21 @0-1000 → G0-realtime: strong-session-serializable
    0:ax1 ; 0:ax2 ; rx21 @0-1000 → G0-process: serializable
  Elle's issue 17: anti-dependencies apart, by way of a client
    rx rz1 @0-100 ; 1:ax1 ; 1:rz ; az1 → G-nonadjacent-process: serializable strong-read-committed
  two that missed what the next one did, and the third came first
    rx ay1 @30-40 ; rz ax1 @5-35 ; az1 @0-3 → G-single-realtime: strong-session-serializable strong-read-committed
  one of unknown outcome that takes effect late
    ?ax1 @0-Infinity ; rx ; rx1 → nothing: strict-serializable
  two that touch
    ax1 @0-5 ; rx @5-9 → nothing: strict-serializable
  one of unknown outcome that was seen before it was invoked
    rx1 ; ?ax1 @20-Infinity → G1c-realtime: strong-session-serializable strong-read-uncommitted
`;

const IMPOSSIBLE = `
  appends a value twice
    ax1 | ay1 | ax1
      → RangeError: Transactions 0 and 2 both append 1 to key x: append each value to a list once, so that a read shows
      who did it.
    ax1 ax1
      → RangeError: Transaction 0 repeatedly appends 1 to key x: append each value to a list once, so that a read shows
      who did it.
  uses a key as a list and as a register
    ax1 | wx2
      → RangeError: Key x is a list in transaction 0, which appended 1 to x, and a register in transaction 1, which
      wrote x = 2: give lists and registers keys of their own.
    rx=1 | rx1
      → RangeError: Key x is a register in transaction 0, which read x = 1, and a list in transaction 1, which read x =
      [1]: give lists and registers keys of their own.
  has a client that does two things at once
    7:ax1 | 7:ax2 @5-9
      → RangeError: Process 7 invokes transaction 1 at 5, while transaction 0 lasts until 1000: a process does one
      transaction at a time.
    7:?ax1 @0-Infinity | 7:ax2 @5-9
      → RangeError: Process 7 invokes transaction 1 after transaction 0, whose outcome it never learned: give it a new
      process number.
  has impossible times
    7:ax2 @5-3 → RangeError: Transaction 0 of process 7 completes at 3, before it is invoked at 5.
    7:ax2 @5-Infinity
      → RangeError: Transaction 0 of process 7 is committed, but never completes: give it the time at which the client
      learned so, or the status unknown.
    7:ax2 @NaN-9 → RangeError: Transaction 0 of process 7 is invoked at NaN: give it a finite time.
`;

function verdictOf(text: string) {
  const [, history, options] = /^(.*?)(?: \((.*)\))?$/.exec(text)!;
  const chosen = options?.split(', ').map((name) => OPTIONS[name]!) ?? [];
  return checkTransactions(historyOf(history!), Object.assign({}, ...chosen) as TransactionCheckOptions);
}

/** The anomalies, and the strongest levels that are left. */
function outcomeOf(text: string): string {
  const { anomalies, strongest, undecided } = verdictOf(text);
  assert.deepEqual(undecided, []);
  const names = [...new Set(anomalies.map(({ name }) => name))].sort();
  return `${names.join(' ') || 'nothing'}: ${strongest.join(' ') || 'no level'}`;
}

describe('the check of transactions', () => {
  const tables = { lists: LISTS, registers: REGISTERS, 'published histories': PUBLISHED, 'clients and time': ORDERS };
  for (const [group, table] of Object.entries(tables)) describe(group, () => examples(table, outcomeOf));
  describe('refuses a history that', () => examples(IMPOSSIBLE, outcomeOf));

  it('allows every level if there are no transactions', () => {
    assert.deepEqual(checkTransactions([]).strongest, ['strict-serializable']);
  });

  // If you reword a proof on purpose, write the new digest here.
  it('gives the same proofs of all these examples as before, word for word', () => {
    const histories = Object.values(tables).flatMap((table) => table.match(/(?<=^ {4})\S.*?(?= →|$)/gm)!);
    assert.equal(hash('sha1', JSON.stringify(histories.map(verdictOf))).slice(0, 12), '70e5cbe2051f');
  });

  it('proves each anomaly, with arrows and in words', () => {
    const { anomalies, names } = verdictOf('ax1 ay1 | rx1 ry');
    const missed = 'T1 read y = [], and so did not see the 1 that T0 appended.';
    const seen = 'T1 read x = [1], and so saw the 1 that T0 appended.';
    const dependencies = [
      { kind: 'rw', from: 1, to: 0, evidence: { key: 'y', operations: [1, 1], values: [[], 1] }, meaning: missed },
      { kind: 'wr', from: 0, to: 1, evidence: { key: 'x', operations: [0, 0], values: [1, [1]] }, meaning: seen },
    ];
    const meaning = `${missed} ${seen} So T1 missed what T0 did, and yet comes after it.`;
    const isA = ['G-nonadjacent', 'G2-item', 'G2'];
    const skew = { name: 'G-single', isA, transactions: [1, 0], dependencies, assumed: [], isSmallest: true, meaning };
    assert.deepEqual([anomalies, names], [[skew], ['G-single', ...isA]]);
  });

  it('infers no order of versions from two reads in one transaction', () => {
    assert.match(outcomeOf('wx1 | wx2 | rx=1 rx=2 | rx=2 rx=1 (sequential)'), /^internal: /);
  });

  it('leaves a read of an unknown value out of what a transaction has contradicted', () => {
    const reads = [undefined, null].map((value) => ({ op: 'read', key: 'x', value }) as const);
    const history = [transaction('', { operations: [{ op: 'write', key: 'x', value: 1 }, ...reads] })];
    assert.match(checkTransactions(history).anomalies[0]!.meaning, /wrote x = 1/);
  });

  it('names the transactions that it assumes to have committed', () => {
    const [skew] = checkTransactions(concurrent('?ax1 ay1', 'rx1 ry')).anomalies;
    assert.deepEqual(skew?.assumed, [0]);
  });

  it('distinguishes numbers from texts that look the same', () => {
    const one = transaction('', { operations: [1, '1'].map((key) => ({ op: 'append', key, value: key })) });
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
});
