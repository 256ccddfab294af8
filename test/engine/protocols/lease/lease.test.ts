import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import type { Bounds, SearchModel } from '../../../../src/engine/check/search/model.ts';
import { NO_FENCING, NO_MARGIN } from '../../../../src/engine/protocols/lease/flaws.ts';
import type { LeaseMessage, LeaseNote } from '../../../../src/engine/protocols/lease/messages.ts';
import { LeaseSafety, LEASE_INVARIANTS } from '../../../../src/engine/protocols/lease/properties.ts';
import { leaseSystem, type LeaseFactory, type LeaseParameters } from '../../../../src/engine/protocols/lease/system.ts';
import { clientTerm } from '../../../../src/engine/protocols/lease/term.ts';
import { Clock } from '../../../../src/engine/sim/clock.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { leaseParameters } from '../../../../src/simulations/lease/parameters.ts';
import { itFinds } from '../hunts.ts';
import { crash, ms, notesIn, restart, runOf, tell } from '../runs.ts';
import { twoClients } from './campaign.ts';
import { leaseMutants } from './mutants.ts';

const [LOCK, STORE, C1, C2] = [0, 1, 2, 3] as const;

const system = (parameters: Partial<LeaseParameters> = {}, factory?: Partial<LeaseFactory>) =>
  leaseSystem(
    { ...leaseParameters({ workTime: 0 }), latency: { kind: 'constant', value: 10_000 }, ...parameters },
    factory,
  );

const notes = <Kind extends LeaseNote['note']>(of: Run<LeaseMessage>, kind: Kind) =>
  notesIn<LeaseNote, Kind>(of as Run<never>, kind);

const writes = (of: Run<LeaseMessage>) => notes(of, 'wrote').map(({ token, value }) => [token, value]);

const unfenced = NO_FENCING.factory;

describe('the term of a lease', () => {
  it('is shorter for the client by the possible error of both clocks', () => {
    assert.equal(clientTerm(1_000_000, 0), 1_000_000);
    assert.equal(clientTerm(1_000_000, 1_000), 998_001);
    assert.equal(clientTerm(1_000_000, 500_000), 333_333);
    assert.throws(() => clientTerm(1, -1), /from 0 to 999999, not by -1/);
    assert.throws(() => clientTerm(1, 1_000_000), /not by 1000000/);
  });

  it('ends before that of the service, whatever the two clocks do within their bounds', () => {
    for (const drift of [0, 1, 1_000, 50_000, 400_000]) {
      for (const duration of [1, 999, 100_000, 3_600_000_000]) {
        const service = new Clock({ offset: 0, drift }).durationOf(duration);
        const client = new Clock({ offset: 0, drift: -drift }).durationOf(clientTerm(duration, drift));
        assert.ok(client <= service, `${duration} µs, ${drift} parts per million: ${client} and ${service}`);
      }
    }
  });
});

describe('a lock with leases and fencing', () => {
  it('reports invalid parameters', () => {
    assert.throws(() => system({ clients: 0 }), /at least one client, not 0/);
    assert.throws(() => system({ leaseDuration: 10, maximumDrift: 999_000 }), /Of a lease of 10 µs nothing is left/);
  });
});

describe('work that outlasts its lease', () => {
  const slow = (lastLook: LeaseParameters['lastLook'], schedule: Schedule, factory?: Partial<LeaseFactory>) => {
    const of = new Run({ system: system({ workTime: 800_000, lastLook }, factory), seed: 1, schedule });
    of.advanceUntil(3 * SECOND);
    return of;
  };
  const both = [tell(100, C1, 'work'), tell(150, C2, 'work')];

  it('is never done by a client that watches its clock', () => {
    const of = slow('before-write', [tell(100, C1, 'work')]);
    assert.deepEqual(writes(of), []);
    assert.ok(notes(of, 'gave-up').length > 1);
  });

  it('loses an update if the client writes anyway, unless the store fences it', () => {
    assert.deepEqual(writes(slow('before-work', both, unfenced)), [
      [1, 1],
      [2, 1],
    ]);
    assert.deepEqual(writes(slow('before-work', both)), []);
  });

  it('is tried again if the late write gets lost', () => {
    const outage = [crash(500, STORE), restart(1000, STORE)];
    assert.deepEqual(writes(slow('before-work', [tell(100, C1, 'work'), ...outage])), [[2, 1]]);
  });
});

describe('a lease that expires by the wall clock', () => {
  /** c1 gets the lock and crashes, and the service's clock is set. @returns how often c2 has to ask */
  const requests = (expiresByWallClock: boolean, offset: number): number => {
    const of = runOf(system({ expiresByWallClock }), [
      tell(100, C1, 'work'),
      crash(115, C1),
      ms(150, { kind: 'clock', node: LOCK, offset, drift: 0 }),
      tell(200, C2, 'work'),
    ]);
    return notes(of, 'granted').length === 2 ? (of.at(of.steps).nodes[C2]!.disk.get('serial') as number) : Infinity;
  };

  it('ends early or late if the clock is set, unlike one on a monotonic clock', () => {
    assert.deepEqual([requests(false, SECOND), requests(false, -SECOND)], [5, 5]);
    assert.deepEqual([requests(true, SECOND), requests(true, 0), requests(true, -SECOND)], [1, 5, 15]);
  });
});

describe('the promise of a single holder', () => {
  /** The second client gets the lock while the first, in the middle of its work, still believes that it has it. */
  const twoHolders = (...actions: Schedule): string[] => {
    const of = new Run({
      system: system(
        {
          workTime: 400_000,
          maximumDrift: 100_000,
          clocks: [
            { offset: 0, drift: 0 },
            { offset: 0, drift: 0 },
            { offset: 7 * SECOND, drift: -100_000 },
          ],
        },
        NO_MARGIN.factory,
      ),
      seed: 1,
      schedule: [tell(100, C1, 'work'), ms(160, { kind: 'pause', node: C1 }), tell(200, C2, 'work'), ...actions],
      monitor: () => new LeaseSafety({ maximumDrift: 100_000 }),
    });
    of.advanceUntil(660_000);
    return [...new Set(of.violations.map(({ property }) => property))];
  };

  it("is broken if clients don't allow for clocks that differ from the start", () =>
    assert.deepEqual(twoHolders(), ['one-holder']));

  it('is void once a clock drifts more than allowed, or is set to another time', () => {
    assert.deepEqual(twoHolders(ms(300, { kind: 'clock', node: STORE, offset: 0, drift: 100_001 })), []);
    assert.deepEqual(twoHolders(ms(300, { kind: 'clock', node: C2, offset: 1, drift: 0 })), []);
    assert.deepEqual(twoHolders(ms(300, { kind: 'clock', node: C2, offset: 0, drift: -10_000 })), ['one-holder']);
  });

  it('is void once a lease was ended by hand', () =>
    assert.deepEqual(twoHolders(ms(300, { kind: 'fire', node: LOCK, timer: 'expiry' })), []));
});

describe('a search of a lock with leases', () => {
  const search = (
    bounds: Bounds,
    factory?: Partial<LeaseFactory>,
    reduction: Partial<SearchModel<LeaseMessage>> = {},
  ) => {
    const breadthFirst = new BreadthFirst(
      { ...twoClients(factory), bounds, ...reduction },
      { invariants: LEASE_INVARIANTS },
    );
    return { space: breadthFirst.space, ...breadthFirst.run() };
  };

  it('finds no violation within small bounds', () => {
    for (const result of [search({ timers: 2 }), search({ timers: 1, crashes: 1, restarts: true })])
      assert.equal(result.kind, 'exhausted');
  });

  itFinds(leaseMutants);
});
