/**
 * Incidents for a question that isn't in the catalog, drawn from the candidate's own boxes. We know neither its
 * capacities nor which answers it can do without, so they are demonstrations.
 */
import { formatNumber } from '../../../shared/util/numbers.ts';
import type { Role } from '../../../shared/contract/conditions.ts';
import type { Component } from '../../drawing/model/model.ts';
import { readAsDrawn } from '../../drawing/model/read-model.ts';
import type { RunChallenge, Target } from './challenge.ts';
import { roleIn } from './roles.ts';

export interface StatedGoals {
  /** The load, in requests per second. */
  readonly load: number;
  /** The p99 latency, in seconds. */
  readonly p99: number;
}

const COMMON = {
  kind: 'incident',
  defining: false,
  isDemonstration: true,
  numbers: {},
  seconds: 60,
  choices: [],
  because: {},
} as const;

/** A drawing's incidents: at most one each for a database, an outside service and the consumer of a queue. */
export function buildIncidents(text: string, goals: StatedGoals): readonly RunChallenge[] {
  const { components, connections } = readAsDrawn(text);
  const calls = connections.map(({ from, to }) => ({ caller: components.get(from)!, box: components.get(to)! }));
  const called = (role: Role): Component | undefined => calls.find(({ box }) => roleIn(box) === role)?.box;
  const [database, provider] = [called('database'), called('outside service')];
  const consumer = calls.find(
    ({ caller, box }) => ['queue', 'pub/sub'].includes(caller.role) && box.role === 'server',
  )?.box;
  return [
    ...(database ? [buildFailoverChallenge(database, goals)] : []),
    ...(provider ? [buildSlowDependencyChallenge(provider, goals)] : []),
    ...(consumer ? [buildOutageChallenge(consumer, goals)] : []),
  ];
}

function targetFor(id: string, box: Component): Target {
  return {
    id,
    box: box.id,
    ask: `Which box has replaced ${box.name}?`,
    by: [box.role],
    words: [],
    takes: {},
    allows: {},
  };
}

function writes(box: string, rate: number, goals: RunChallenge['traffic'][number]['goals']): RunChallenge['traffic'] {
  return [{ name: 'request', does: 'writes', words: [], rate, reaches: [box], goals }];
}

function buildFailoverChallenge(box: Component, { load }: StatedGoals): RunChallenge {
  return {
    ...COMMON,
    id: 'failover',
    title: `${box.name} loses a node`,
    subject: 'Failover',
    dive: 'replication',
    situation: `At ${formatNumber(load)} req/s, a database node that takes writes dies for good. A failover can take a minute, in which writes may fail.`,
    seconds: 90,
    boxes: [targetFor('database', box)],
    traffic: writes('database', load, { errors: 0.01, kept: true }),
    incident: { box: 'database', fault: 'failover', seconds: 60 },
    hint: 'Which machines have a write at the moment when you confirm it?',
    cost: 'Every commit waits for a second zone, and with a single leader, writes still fail until a replica has taken over.',
  };
}

function buildSlowDependencyChallenge(box: Component, { load, p99 }: StatedGoals): RunChallenge {
  return {
    ...COMMON,
    id: 'slow-dependency',
    title: `${box.name} is slow`,
    subject: 'Slow dependencies',
    dive: 'side-effects',
    situation:
      'Your outside service starts to take 20 s for each call. Your users still need an answer in time. Add a fallback only if you can say what they get instead.',
    boxes: [
      {
        ...targetFor('provider', box),
        takes: { seconds: Math.min(0.2, Math.max(0.02, p99 / 4)) },
        allows: { fallback: true },
      },
    ],
    traffic: writes('provider', load, { errors: 0.01, p99 }),
    incident: { box: 'provider', fault: 'slow', seconds: 20 },
    hint: 'Does the user have to wait for this call? If so, for how long, and what do they get instead?',
    cost: 'Users get a pending or degraded answer, and you have to finish or reconcile the work later.',
  };
}

function buildOutageChallenge(box: Component, { load }: StatedGoals): RunChallenge {
  return {
    ...COMMON,
    id: 'consumer-down',
    title: `${box.name} is down`,
    subject: 'Durable messaging',
    dive: 'backpressure',
    situation: 'A bad deployment takes your consumer down for 20 s. Whatever you accept meanwhile has to be processed.',
    boxes: [targetFor('consumer', box)],
    traffic: writes('consumer', load, { errors: 0.01, kept: true }),
    incident: { box: 'consumer', fault: 'down', seconds: 20 },
    hint: 'Where is a message kept while no consumer is listening?',
    cost: 'The backlog delays new work, and redelivered messages need an idempotent consumer.',
  };
}
