import assert from 'node:assert/strict';
import { parseQuorums, parseStoreCommand } from '../../../../src/engine/protocols/replicated-store/commands.ts';
import type { StoreMessage, StoreNote } from '../../../../src/engine/protocols/replicated-store/messages.ts';
import { StoreGuarantees } from '../../../../src/engine/protocols/replicated-store/properties.ts';
import type { Replica } from '../../../../src/engine/protocols/replicated-store/replica.ts';
import {
  ASYNCHRONOUS_LEADER,
  MAJORITY,
  QUORUM,
  STORES,
  SYNCHRONOUS_LEADER,
} from '../../../../src/engine/protocols/replicated-store/stores.ts';
import { storeSystem, type StoreParameters } from '../../../../src/engine/protocols/replicated-store/system.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { storeParameters } from '../../../../src/simulations/replicated-store/parameters.ts';
import { crash, ms, notesIn, partition, restart, tell } from '../runs.ts';

/** Three regions: Virginia, Oregon and Ireland. */
const [S1, S2, S3, C1, C2, C3] = [0, 1, 2, 3, 4, 5] as const;
const VIRGINIA_ALONE = [
  [S1, C1],
  [S2, S3, C2, C3],
];

function run(schedule: Schedule, parameters: Partial<StoreParameters> = {}): Run<StoreMessage> {
  const of = new Run({
    system: storeSystem({ ...storeParameters({}), ...parameters }),
    seed: 1,
    schedule,
    monitor: () => new StoreGuarantees(),
  });
  of.advanceUntil(10 * SECOND);
  return of;
}

const notes = <Kind extends StoreNote['note']>(of: Run<StoreMessage>, kind: Kind) =>
  notesIn<StoreNote, Kind>(of as Run<never>, kind);

/** The clients' results, with the milliseconds after which they came. */
function answers(of: Run<StoreMessage>): (string | number | null)[][] {
  const begun = notes(of, 'invoked');
  return notes(of, 'completed').map(({ by, value, time, serial }) => [
    by,
    value,
    (time - begun.find((each) => each.by === by && each.serial === serial)!.time) / 1000,
  ]);
}

const broken = (of: Run<StoreMessage>) => of.violations.map(({ property, message }) => [property, message]);

/** After its first write, the leader crashes, and restarts at once without all of its disk. */
const withDamage = (kind: 'lose-disk' | 'corrupt-disk'): Schedule => [
  tell(100, C1, 'write x 1'),
  crash(1000, S1),
  ms(1000, { kind, node: S1 }),
  restart(1000, S1),
  tell(6000, C1, 'write y 5'),
];
const contents = (of: Run<StoreMessage>) =>
  [S1, S2, S3].map((node) => Object.fromEntries((of.at(of.steps).nodes[node]!.life as Replica).contents()));

describe('a leader that comes back without all of its disk', () => {
  for (const kind of [ASYNCHRONOUS_LEADER, SYNCHRONOUS_LEADER]) {
    for (const damage of ['lose-disk', 'corrupt-disk'] as const) {
      it(`is replaced, and nothing is lost: ${kind.title}, ${damage}`, () => {
        const of = run(withDamage(damage), { kind });
        assert.deepEqual(
          contents(of),
          Array.from({ length: 3 }, () => ({ x: 1, y: 5 })),
        );
        assert.deepEqual(broken(of), []);
        assert.deepEqual(
          notes(of, 'takes-over').map(({ by }) => by !== 's1'),
          [true],
        );
      });
    }
  }

  it('acknowledges nothing if nobody may replace it', () => {
    const of = run(withDamage('lose-disk'), { kind: SYNCHRONOUS_LEADER, failover: null });
    assert.deepEqual(broken(of), [
      ['available', 'c1 got an error for “write y 5”: its replica can’t reach the leader.'],
    ]);
  });

  it('leads again if nothing had been written', () => {
    const of = run(withDamage('lose-disk').slice(1), { kind: SYNCHRONOUS_LEADER, failover: null });
    assert.deepEqual(
      contents(of),
      Array.from({ length: 3 }, () => ({ y: 5 })),
    );
  });
});

describe('a store with an asynchronous leader', () => {
  it('writes and reads without leaving the leader’s region', () => {
    assert.deepEqual(answers(run([tell(100, C1, 'write x 1'), tell(200, C1, 'read x')])), [
      ['c1', 1, 1],
      ['c1', 1, 1],
    ]);
  });

  it('sends writes from elsewhere to the leader', () => {
    assert.deepEqual(answers(run([tell(100, C3, 'write x 1'), tell(500, C2, 'read x')])), [
      ['c3', 1, 110],
      ['c2', 1, 1],
    ]);
  });

  it('keeps its leader while it is reachable, whoever comes back', () => {
    const of = run([partition(100, [S1, S2, C1, C2], [S3, C3]), ms(8000, { kind: 'heal' })]);
    assert.deepEqual(notes(of, 'takes-over'), []);
  });
});

describe('a store with a synchronous leader', () => {
  const synchronous = { kind: SYNCHRONOUS_LEADER };

  it('makes a write wait for the farthest replica, but no read', () => {
    assert.deepEqual(answers(run([tell(100, C1, 'write x 1'), tell(500, C3, 'read x')], synchronous)), [
      ['c1', 1, 110],
      ['c3', 1, 1],
    ]);
  });
});

describe('a majority store', () => {
  const majority = { kind: MAJORITY };

  it('pays for consistency with a round trip to the nearest majority: one for a read, two for a write', () => {
    assert.deepEqual(answers(run([tell(100, C1, 'write x 1'), tell(500, C3, 'read x')], majority)), [
      ['c1', 1, 163],
      ['c3', 1, 110],
    ]);
  });
});

describe('a quorum store', () => {
  const quorum = (readQuorum: number, writeQuorum: number) => ({ kind: QUORUM, readQuorum, writeQuorum });

  it('waits for as many replicas as configured', () => {
    const latencies = (R: number, W: number) =>
      answers(run([tell(100, C1, 'write x 1'), tell(500, C1, 'read x')], quorum(R, W))).map(([, , latency]) => latency);
    assert.deepEqual(
      [latencies(1, 1), latencies(2, 2), latencies(1, 3), latencies(5, 1)],
      [
        [1, 1],
        [82, 82],
        [110, 1],
        [1, 110],
      ],
    );
  });
});

describe('a quorum store whose policy changes', () => {
  it('serves a cut-off region again, and keeps the new policy after a crash', () => {
    const cut = ms(50, { kind: 'partition', groups: VIRGINIA_ALONE });
    const of = run(
      [
        cut,
        tell(100, C1, 'write x 1'),
        tell(3000, S1, 'R 1 W 1'),
        crash(3100, S1),
        restart(3200, S1),
        tell(3500, C1, 'write x 2'),
        tell(4000, C2, 'write x 3'),
      ],
      { kind: QUORUM, readQuorum: 2, writeQuorum: 2 },
    );
    assert.deepEqual(
      notes(of, 'failed').map(({ by, why }) => [by, why]),
      [['c1', 'no-quorum']],
    );
    assert.deepEqual(
      answers(of).map(([by, value]) => [by, value]),
      [
        ['c1', 2],
        ['c2', 3],
      ],
    );
  });

  it('refuses unreadable policies, and lists the valid ones', () => {
    for (const text of ['R 0 W 1', 'R 1', 'write x 1']) assert.throws(() => parseQuorums(text), /such as "R 1 W 1"/);
    assert.deepEqual(parseQuorums('r=2 w=1'), { readQuorum: 2, writeQuorum: 1 });
  });
});

describe('a quorum store whose replicas can’t all be reached', () => {
  /** Copies in the first three of five regions. Virginia and Tokyo are cut off from the others. */
  const five = { kind: QUORUM, regions: 5, copies: 3, readQuorum: 2, writeQuorum: 2 } as const;
  const SIDES = partition(100, [0, 3, 5, 8], [1, 2, 4, 6, 7, 9]);
  const schedule = [
    SIDES,
    tell(200, 5, 'write x 1'),
    tell(1500, 6, 'read x'),
    ms(3000, { kind: 'heal' }),
    tell(5000, 6, 'read x'),
  ];
  const results = (of: Run<StoreMessage>) => [
    ...notes(of, 'completed').map(({ by, value }) => [by, value]),
    ...notes(of, 'failed').map(({ by, why }) => [by, why]),
  ];

  it('refuses a write without W copies, and keeps it for the others with hinted handoff', () => {
    const unread = schedule.slice(0, -1);
    const copies = (of: Run<StoreMessage>) =>
      of
        .at(of.steps)
        .nodes.slice(0, 5)
        .map(({ life }) => (life as Replica).contents().get('x') ?? null);
    assert.deepEqual(copies(run(unread, five)), [1, null, null, null, null]);
    const of = run(unread, { ...five, handoff: 'hinted' });
    assert.deepEqual(results(of), [
      ['c2', null],
      ['c1', 'no-quorum'],
    ]);
    assert.deepEqual(copies(of), [1, 1, 1, null, null]);
    assert.deepEqual(
      notes(of, 'hands-over').map(({ by, home }) => [by, home]),
      [
        ['s1', S2],
        ['s1', S3],
      ],
    );
  });

  it('counts a stand-in once, however often it tries', () => {
    const alone = partition(100, [4, 9], [0, 1, 2, 3, 5, 6, 7, 8]);
    assert.deepEqual(
      results(run([alone, tell(200, 9, 'write x 1')], { ...five, handoff: 'sloppy', deadline: 3 * SECOND })),
      [['c5', 'no-quorum']],
    );
  });

  it('serves a region without a copy', () => {
    assert.deepEqual(answers(run([tell(100, 9, 'write x 1'), tell(800, 9, 'read x')], five)), [
      ['c5', 1, 221],
      ['c5', 1, 221],
    ]);
  });

  it('delivers hinted writes after a crash', () => {
    const of = run([SIDES, tell(200, 5, 'write x 1'), crash(1500, S1), restart(2000, S1), ms(3000, { kind: 'heal' })], {
      ...five,
      handoff: 'hinted',
    });
    assert.equal(notes(of, 'hands-over').length, 2);
  });
});

describe('all stores', () => {
  it("leave a client without an answer if its replica is down, which isn't the network's fault", () => {
    for (const kind of STORES) {
      const of = run([crash(100, S3), tell(200, C3, 'read x'), restart(3000, S3), tell(3500, C3, 'read x')], { kind });
      assert.deepEqual(
        notes(of, 'failed').map(({ by, why }) => [by, why]),
        [['c3', 'no-answer']],
      );
      assert.deepEqual(broken(of), []);
    }
  });

  it('accept the same commands', () => {
    assert.deepEqual(parseStoreCommand(' write x  -1 '), { op: 'write', key: 'x', value: -1 });
    for (const wrong of ['', 'read', 'read x 1', 'write x', 'write x one', 'set x 1'])
      assert.throws(() => parseStoreCommand(wrong), /A client can "read KEY"/);
    assert.throws(() => storeSystem({ ...storeParameters({}), regions: 8 }), /1 to 7 regions, not 8/);
  });
});
