import assert from 'node:assert/strict';
import type { HostManager, Minute } from '../../../../src/engine/protocols/regional-outage/host-manager.ts';
import type { LoadBalancer } from '../../../../src/engine/protocols/regional-outage/load-balancer.ts';
import type { OutageMessage, OutageNote } from '../../../../src/engine/protocols/regional-outage/messages.ts';
import { GUARDS, type Guard, type NameService } from '../../../../src/engine/protocols/regional-outage/name-service.ts';
import { outageSystem, PARTS } from '../../../../src/engine/protocols/regional-outage/system.ts';
import { itemsOf } from '../../../../src/engine/protocols/past.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { MINUTE, SECOND } from '../../../../src/engine/sim/time.ts';
import { assertGoesOnFromCopies, ms, notesIn, restart, runOf, tell } from '../runs.ts';

const minutes = (count: number): number => count * 60_000;
const { names, database, hosts, balancer, enactors } = PARTS;

/** The first enactor has checked plan 11, and is paused before it applies it. */
const stalledUntil = (minute: number, second: number): Schedule => [
  ms(minutes(10) + 5_000, { kind: 'pause', node: enactors[0] }),
  ms(minutes(minute) + second * 1_000, { kind: 'resume', node: enactors[0] }),
];

const FATAL = stalledUntil(20, 35);

function regionRun(until: number, schedule: Schedule = FATAL, guard: Guard = 'none') {
  const run = runOf<OutageMessage>(outageSystem({ guard }), schedule, until * MINUTE);
  const lifeOf = <Life>(node: number): Life => run.at(run.steps).nodes[node]!.life as Life;
  const past: readonly Minute[] = itemsOf(lifeOf<HostManager>(hosts).stored.past);
  return {
    endpoint: lifeOf<NameService>(names).endpoint,
    hostsAt: (minute: number) => past[minute]!,
    errors: itemsOf(lifeOf<LoadBalancer>(balancer).stored.past).map(([, share]) => share),
    notes: <Kind extends OutageNote['note']>(kind: Kind) =>
      notesIn<OutageNote, Kind>(run as unknown as Run<never>, kind),
  };
}

describe('the DNS automation of a region', () => {
  it('loses its endpoint only if an old plan is applied between a newer one and the clean-up after that', () => {
    const isEmptyAfter = (minute: number, second: number): boolean =>
      regionRun(25, stalledUntil(minute, second)).endpoint.isEmpty;
    // Too early: the next plan replaces the old one. Too late: the old plan is gone already.
    assert.deepEqual(
      [
        [11, 0],
        [19, 35],
        [20, 25],
        [20, 35],
        [20, 40],
        [20, 50],
        [25, 0],
      ].map(([minute, second]) => isEmptyAfter(minute!, second!)),
      [false, false, false, true, true, false, false],
    );
  });

  it('never loses the endpoint with either protection', () => {
    for (const guard of GUARDS.filter((each) => each !== 'none')) {
      for (let second = 0; second < 60; second += 5) {
        const { endpoint, notes } = regionRun(25, stalledUntil(20, second), guard);
        assert.ok(!endpoint.isEmpty && endpoint.plan >= 24, `${guard}, ${second} s: plan ${endpoint.plan}`);
        if (guard === 'fence') assert.ok(notes('applied').every(({ plan, before }) => plan >= before));
      }
    }
  });

  it('can’t repair an empty endpoint until somebody restores it, whoever is restarted', () => {
    const attempts = [
      ...enactors.map((node) => tell(minutes(30), node, 'restart')),
      tell(minutes(31), database, 'add capacity'),
      tell(minutes(32), hosts, 'restart'),
    ];
    const { endpoint, notes } = regionRun(60, [...FATAL, ...attempts]);
    assert.ok(endpoint.isEmpty);
    assert.deepEqual(
      notes('refused').map(({ reason }) => reason),
      ['nothing-to-replace'],
    );
    const restored = regionRun(60, [...FATAL, tell(minutes(50), names, 'restore endpoint')]);
    assert.equal(restored.endpoint.plan, 60);
    assert.deepEqual(
      restored.notes('reachable').map(({ by, time }) => [by, Math.floor(time / MINUTE)]),
      [
        ['apps', 50],
        ['ec2', 50],
      ],
    );
  });
});

describe('enactors', () => {
  it('continue after DNS was down, wherever they were', () => {
    for (let second = 0; second < 60; second += 10) {
      const crash = [
        ms(minutes(5) + second * 1_000, { kind: 'crash', node: names }),
        restart(minutes(6) + second * 1_000, names),
      ];
      const applying = new Set(
        regionRun(15, crash)
          .notes('applied')
          .filter(({ plan }) => plan > 10)
          .map(({ plan }) => plan),
      );
      const started = new Set(
        regionRun(15, crash)
          .notes('started')
          .filter(({ plan }) => plan > 10)
          .map(({ by }) => by),
      );
      assert.ok(applying.size >= 4 && started.size > 0, `${second} s`);
    }
  });
});

describe('the leases of hosts', () => {
  const restoredAfter = (minute: number, ...levers: Schedule) => [
    ...FATAL,
    tell(minutes(minute), names, 'restore endpoint'),
    ...levers,
  ];

  it('are renewed by themselves after a short outage, but not after a long one', () => {
    assert.equal(regionRun(200, restoredAfter(28)).hostsAt(190).leased, 1_000);
    const long = regionRun(340, restoredAfter(80));
    assert.ok(long.hostsAt(330).leased < 100 && long.hostsAt(330).checksWaiting > 20_000);
    assert.ok(long.hostsAt(330).failed > 100);
  });

  it("are renewed if the queue is emptied and kept short; one of these isn't enough", () => {
    const [throttle, restart] = [tell(minutes(150), hosts, 'throttle on'), tell(minutes(150), hosts, 'restart')];
    const leasedWith = (...levers: Schedule): number =>
      regionRun(200, restoredAfter(80, ...levers)).hostsAt(190).leased;
    assert.equal(leasedWith(throttle, restart), 1_000);
    assert.ok(leasedWith(throttle) < 500 && leasedWith(restart) < 500);
  });
});

describe('a region in which something else crashes', () => {
  const down = (node: number, from: number, to: number): Schedule => [
    ms(minutes(from), { kind: 'crash', node }),
    restart(minutes(to), node),
  ];

  it('still has the leases of its hosts when their manager is back', () => {
    const { hostsAt } = regionRun(200, down(hosts, 90, 91));
    for (const minute of [90, 120, 190]) assert.equal(hostsAt(minute).leased, 1_000);
  });

  it('can reach DynamoDB no more than with an empty endpoint while DNS is down', () => {
    const { hostsAt, notes } = regionRun(200, down(names, 90, 170));
    assert.deepEqual(
      notes('unreachable').map(({ by, time }) => [by, Math.floor(time / MINUTE)]),
      [
        ['apps', 91],
        ['ec2', 91],
      ],
    );
    assert.ok(hostsAt(160).leased < 100);
  });

  it('keeps healthy zones in service when the load balancer was down', () => {
    const recovering = [
      ...FATAL,
      tell(minutes(80), names, 'restore endpoint'),
      tell(minutes(120), hosts, 'throttle on'),
      tell(minutes(120), hosts, 'restart'),
    ];
    const { notes } = regionRun(360, [...recovering, ...down(balancer, 145, 146)]);
    assert.deepEqual(
      notes('zone-removed').filter(({ time }) => time > 180 * MINUTE),
      [],
    );
  });
});

describe('the load balancer of a region', () => {
  const recovering = [
    ...FATAL,
    tell(minutes(80), names, 'restore endpoint'),
    tell(minutes(120), hosts, 'throttle on'),
    tell(minutes(120), hosts, 'restart'),
  ];

  it('has no errors without its failover', () => {
    const { errors } = regionRun(240, [
      ...recovering.slice(0, 2),
      tell(minutes(21), balancer, 'failover off'),
      ...recovering.slice(2),
    ]);
    assert.equal(Math.max(...errors), 0);
  });
});

describe('a region', () => {
  it('continues from copies', () =>
    assertGoesOnFromCopies(
      outageSystem({ guard: 'none' }),
      [...FATAL, tell(minutes(40), names, 'restore endpoint')],
      1,
      70 * MINUTE + SECOND,
    ));
});
