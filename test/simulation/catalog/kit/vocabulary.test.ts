// @tag slow
import assert from 'node:assert/strict';
import type { FieldWord } from '#engine/scene/vocabulary.ts';
import { Run } from '#engine/sim/run.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { findTimer } from '#simulation/scenario/setting.ts';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { faultedCluster } from '../consensus/raft/model/campaign.ts';
import { fitting } from '../fitting.ts';
import { randomRun, randomValues } from '../random-runs.ts';

/** Names of the timers that fire in a run. */
function timersOf(run: Run<unknown>, until: number): readonly string[] {
  run.advanceUntil(until);
  return [...run.trace].flatMap(({ kind, payload }) => (kind === 'timer' ? [String(payload)] : []));
}

/** The parameters with which every timer is used. */
const BUSY: Readonly<Record<string, Values>> = {
  'two-phase-commit': { transactionsEvery: 300 * MILLISECOND },
  'three-phase-commit': { transactionsEvery: 50 * MILLISECOND },
  'paxos-commit': { transactionsEvery: 300 * MILLISECOND },
  'commit-over-groups': { transactionsEvery: 300 * MILLISECOND },
  'multi-paxos': { thinkTime: 100 * MILLISECOND, snapshotInterval: 5 },
  'replicated-store': { requests: 20 },
  s3: { traffic: 6_000, additions: 20 },
  lambda: { duration: 2 * SECOND, visibility: SECOND, tenants: 100 },
  'lambda-inside': { loading: 0, cache: 1, invocations: 40 },
  kinesis: { frontEnds: 3 },
  'dynamodb-inside': { fleet: 20 },
  's3-inside': { indexServers: 20 },
  kafka: { replicationLag: 100 * MILLISECOND },
  'stream-processing': { window: SECOND, checkpointInterval: SECOND, transactionTimeout: 2 * SECOND },
  // The network is slow enough that applications ask again.
  isolation: { latencyMin: 600 * MILLISECOND, latencyMax: 600 * MILLISECOND },
  balancing: { addressLifetime: 5 * SECOND },
};

/** The node to crash in the middle of its work, for simulations that have a timer for that case. */
const CRASHES: Readonly<Record<string, string>> = { lambda: 'lambda', caching: 'cache' };

/** How long it takes until every timer has fired, if that is long. */
const UNTIL: Readonly<Record<string, number>> = {
  dynamodb: 61 * SECOND,
  s3: 61 * SECOND,
  'regional-outage': 1_800 * SECOND,
};

/** How many runs it takes until every choice has had its turn, if there are many. */
const RUNS: Readonly<Record<string, number>> = { 'replicated-store': 60 };

function timersIn(type: string): ReadonlySet<string> {
  const { parameters, build, schedule, commandForm } = simulations.get(type)!;
  const seen = new Set<string>();
  for (let seed = 1; seed <= (RUNS[type] ?? 12); seed++) {
    // Every choice has its turn.
    const choices = Object.fromEntries(
      parameters.flatMap((each) =>
        each.unit === 'choice' && each.name !== 'flaw' && each.name !== 'faults'
          ? [[each.name, seed % each.choices.length]]
          : [],
      ),
    );
    const values: Values = resolveValues(
      parameters,
      fitting(type, { ...choices, ...BUSY[type], seed, faults: 1 + (seed % 3), faultsUntil: 8 * SECOND }),
    );
    const system = build(values);
    const commands = system.nodes.flatMap((_, node): Schedule => {
      const form = commandForm(node, system, []);
      return form ? [{ at: SECOND, action: { kind: 'command', node, command: form.suggestion } }] : [];
    });
    const crashed = system.nodes.findIndex(({ name }) => name === CRASHES[type]);
    const crashes: Schedule =
      crashed < 0 ? [] : [{ at: 3 * SECOND, action: { kind: 'crash', node: crashed, torn: false } }];
    const all = [...(schedule?.(values) ?? []), ...commands, ...crashes].sort((one, other) => one.at - other.at);
    for (const timer of timersOf(new Run({ system, seed, schedule: all }), UNTIL[type] ?? 10 * SECOND)) seen.add(timer);
  }
  if (type !== 'raft') return seen;
  for (let seed = 1; seed <= 60; seed++) {
    const { system, schedule } = faultedCluster(seed);
    for (const timer of timersOf(new Run<unknown>({ system, seed, schedule }), 4 * SECOND)) seen.add(timer);
  }
  return seen;
}

describe('the words of simulations', () => {
  for (const { type, vocabulary } of simulations.values()) {
    it(`include all timers of ${type}`, () => {
      const seen = timersIn(type);
      assert.deepEqual(
        [...seen].filter((name) => !findTimer(name, vocabulary)),
        [],
      );
      assert.deepEqual(
        vocabulary.timers
          .filter((timer) => ![...seen].some((name) => findTimer(name, vocabulary) === timer))
          .map(({ name }) => name),
        [],
      );
      assert.ok(
        [...seen].every(
          (name) =>
            (findTimer(name, vocabulary)!.of === undefined) === vocabulary.timers.some((timer) => timer.name === name),
        ),
      );
    });
  }
});

const TYPES: Readonly<Record<FieldWord['type'], RegExp>> = {
  number: /number/,
  text: /string/,
  'number or text': /number|string/,
  flag: /boolean/,
  'any value': /./,
};

describe('the fields of nodes and events', () => {
  for (const definition of simulations.values()) {
    it(`have the types that scenarios are told, and nodes the roles: ${definition.type}`, () => {
      const { roles, roleOf, fields, valueOf, events } = definition.vocabulary;
      const wrong = new Set<string>();
      let checked = 0;
      const check = ({ name, type }: FieldWord, value: unknown): void => {
        checked++;
        if (value !== undefined && value !== null && !TYPES[type].test(typeof value))
          wrong.add(`${name}: ${typeof value}`);
      };
      for (let seed = 1; seed <= 3; seed++)
        randomRun(definition, randomValues(definition, seed), (run) => {
          for (const { kind, payload } of run.trace.eventsOf(run.steps)) {
            if (kind !== 'note') continue;
            const note = payload as Readonly<Record<string, unknown>>;
            for (const field of events.find(({ name }) => name === note['note'])!.fields) {
              if (!(field.name in note)) wrong.add(`${String(note['note'])} has no ${field.name}`);
              check(field, note[field.name]);
            }
          }
          for (const node of run.steps % 50 === 0 ? run.at(run.steps).nodes : []) {
            for (const field of fields) check(field, valueOf(node, field.name));
            const role = node.status === 'up' ? roleOf(node) : undefined;
            if (role !== undefined && !roles.some(({ name }) => name === role)) wrong.add(`role ${role}`);
          }
        });
      assert.deepEqual([...wrong], []);
      assert.ok(checked > 0, 'No run has shown a field.');
    });
  }
});
