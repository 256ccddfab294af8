/** Short ways to write a design and to run it. */
import assert from 'node:assert/strict';
import type { Violation } from '../../../src/engine/check/monitor.ts';
import type { Arrow, Box, Design, RequestKind } from '../../../src/engine/designs/design.ts';
import { designMonitor } from '../../../src/engine/designs/goals.ts';
import type { Kind } from '../../../src/engine/designs/kinds.ts';
import { experienceOf, secondsOf, usersSeconds, type Second } from '../../../src/engine/designs/measurements.ts';
import type { DesignNote } from '../../../src/engine/designs/messages.ts';
import type { Settings } from '../../../src/engine/designs/settings.ts';
import { designSystem } from '../../../src/engine/designs/system.ts';
import type { Action } from '../../../src/engine/sim/schedule.ts';
import { Simulator } from '../../../src/engine/sim/simulator.ts';
import { SECOND } from '../../../src/engine/sim/time.ts';
import type { Trace } from '../../../src/engine/sim/trace.ts';

export type Boxes = Readonly<Record<string, Kind | readonly [Kind, Partial<Settings>]>>;

/** @param arrows such as `users -> api -> db, api ~> queue`, where `~>` is dotted */
export function design(boxes: Boxes, arrows: string, rest: Partial<Design> = {}): Design {
  return {
    boxes: Object.entries(boxes).map(([id, box]): Box => {
      const [kind, settings] = typeof box === 'string' ? [box, {}] : box;
      return { id, label: id, kind, settings };
    }),
    arrows: arrowsIn(arrows),
    requests: [],
    goals: [],
    ...rest,
  };
}

export function arrowsIn(text: string): Arrow[] {
  return [...text.matchAll(/(\w+) ([-~])> (?=(\w+))/g)].map(([, from, line, to]) => ({
    from: from!,
    to: to!,
    waits: line === '-',
    settings: {},
  }));
}

export const READ: RequestKind = { name: 'read', share: 1, writes: false, charges: false, way: [] };
export const ORDER: RequestKind = { name: 'order', share: 1, writes: true, charges: true, way: [] };

/** At a second: a box, and `crash`, `restart`, `lose-disk` or a command. */
export type Event = readonly [second: number, box: string, what: string];

export function simulatorOf(subject: Design, events: readonly Event[] = [], scale = 1, trace?: Trace) {
  const schedule = events.map(([second, id, what]) => {
    const node = nodeOf(subject, id);
    const isFault = what === 'crash' || what === 'restart' || what === 'lose-disk';
    const action: Action = isFault ? { kind: what, node } : { kind: 'command', node, command: what };
    return { at: second * SECOND, action };
  });
  return new Simulator({ system: designSystem(subject, scale), seed: 1, schedule, ...(trace && { trace }) });
}

export function run(subject: Design, seconds: number, events: readonly Event[] = [], scale = 1) {
  const simulator = simulatorOf(subject, events, scale);
  const monitor = designMonitor(subject, scale);
  const violations: Violation[] = [];
  const notes: DesignNote[] = [];
  while (simulator.advance(seconds * SECOND + 2)) {
    violations.push(...monitor.afterStep(simulator));
    notes.push(...(simulator.lastNotes as DesignNote[]));
  }
  return {
    simulator,
    violations,
    notes,
    missed: [...new Set(violations.map(({ property }) => property))],
    users: (since = 0, until = seconds) => experienceOf(usersSeconds(simulator, since * SECOND, until * SECOND)),
    /** The mean of a box's measurement over some seconds. */
    mean(
      id: string,
      field: Exclude<keyof Second, 'arrows' | 'requests' | 'oldest'>,
      since = 0,
      until = seconds,
    ): number {
      const all = secondsOf(simulator, nodeOf(subject, id), since * SECOND).filter(({ at }) => at < until * SECOND);
      return all.reduce((sum, second) => sum + second[field], 0) / all.length;
    },
  };
}

function nodeOf({ boxes }: Design, id: string): number {
  return boxes.findIndex((box) => box.id === id);
}

/** Ten components, with the servers that this load needs. */
export function shop(rate: number): Design {
  const servers = (each: number): number => Math.ceil(rate / each);
  return design(
    {
      users: ['users', { rate, keys: 5 * rate, hotKey: Math.min(0.01, 200 / rate) }],
      lb: ['balancer', { servers: servers(100_000) }],
      api: ['service', { servers: servers(1_500) }],
      redis: ['cache', { servers: servers(50_000) }],
      db: ['database', { servers: servers(7_000) }],
      search: ['search-index', { servers: servers(10_000) }],
      queue: 'queue',
      worker: ['worker', { servers: servers(800) }],
      files: ['object-store', { servers: servers(20_000) }],
      payments: 'outside-service',
    },
    'users -> lb -> api -> redis, api -> db, api ~> queue -> worker -> payments, worker -> search, worker -> files',
  );
}

export function assertBetween(value: number, least: number, most: number, what = 'The value'): void {
  assert.ok(value >= least && value <= most, `${what} is ${value}, not between ${least} and ${most}.`);
}
