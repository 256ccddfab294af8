// @tag slow
/** A search finds what goes wrong without each rule of a protocol, and the panel then names that rule. */
import assert from 'node:assert/strict';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { simulationOfType } from '#simulation/catalog/registry.ts';
import { restoreSession } from '#harness/sessions.ts';
import { searchForViolation, searchIn } from './searches.ts';
import { assertRuleIsNamed, prevented } from './sessions.ts';

interface Hunt {
  readonly property: string;
  /**
   * The number of steps in the shortest failing run. If it's missing, a random walk looks for a run that is too long
   * for an exhaustive search.
   */
  readonly steps?: number;
  readonly bounds?: Values;
  readonly values?: Values;
  readonly seed?: number;
}

const TWO_LEADERS = { servers: 2, timeouts: 2 };
const TWO_COMMANDS = { begins: 2, commands: 2 };

/**
 * How to find each flaw of a simulation, in the order of its flaws. An entry is null if the small system can't show the
 * flaw. `prevention.test.ts` has runs for those.
 */
const HUNTS: Readonly<Record<string, readonly (Hunt | null)[]>> = {
  raft: [
    null,
    { property: 'election-safety', steps: 8, bounds: { maximalTerm: 1, commands: 0, crashes: 1 } },
    { property: 'leader-completeness', bounds: { maximalTerm: 2, commands: 1, crashes: 0 } },
    { property: 'log-matching', bounds: { maximalTerm: 3, commands: 2, crashes: 0 } },
    null,
    // This flaw needs ReadIndex reads and a change of leader, which the scene first-read-flaw shows.
    null,
    null,
    { property: 'leader-completeness', bounds: { maximalTerm: 3, maximalLength: 2, commands: 1, crashes: 0 } },
    { property: 'election-safety', steps: 2, bounds: { maximalTerm: 1, commands: 0, crashes: 0 } },
    { property: 'election-safety', steps: 6, bounds: { maximalTerm: 1, commands: 0, crashes: 0 } },
    { property: 'leader-completeness', bounds: { maximalTerm: 2, commands: 1, crashes: 0 } },
    null,
    null,
  ],
  paxos: [
    { property: 'agreement' },
    { property: 'agreement', steps: 12, bounds: { crashes: 0 } },
    { property: 'agreement', steps: 12, bounds: { crashes: 0 } },
    { property: 'agreement', bounds: { retries: 1, crashes: 0 } },
    { property: 'learning', steps: 6 },
    { property: 'agreement', bounds: { retries: 1, crashes: 0 } },
    { property: 'agreement', steps: 12, bounds: { crashes: 0 } },
    { property: 'agreement', steps: 14 },
    { property: 'agreement', steps: 6, bounds: { crashes: 0 } },
    { property: 'agreement', bounds: { retries: 1, crashes: 0 } },
  ],
  'multi-paxos': [
    { property: 'promises', steps: 4, bounds: { crashes: 1 } },
    { property: 'promises', steps: 8, bounds: { begins: 2, timeouts: 0 } },
    { property: 'agreement', steps: 9 },
    { property: 'agreement', bounds: TWO_COMMANDS, seed: 3 },
    { property: 'execution', steps: 9, bounds: { commands: 2, timeouts: 0 } },
    { property: 'agreement', steps: 4, bounds: TWO_COMMANDS },
    null,
    { property: 'garbage', steps: 6, values: { snapshotInterval: 1, retained: 0 } },
  ],
  'two-phase-commit': [
    { property: 'validity', steps: 6 },
    { property: 'agreement', steps: 11 },
    { property: 'agreement', steps: 10 },
    { property: 'validity', steps: 6 },
    { property: 'agreement', steps: 6 },
    { property: 'validity', steps: 3 },
  ],
  'three-phase-commit': [
    { property: 'agreement', steps: 12 },
    { property: 'agreement', steps: 14 },
    { property: 'agreement', steps: 16 },
    { property: 'agreement', steps: 16, bounds: { restarts: 1 } },
    { property: 'agreement', steps: 11 },
    { property: 'agreement', steps: 19 },
    null,
  ],
  'paxos-commit': [
    { property: 'agreement', bounds: TWO_LEADERS },
    { property: 'agreement', steps: 10, bounds: TWO_LEADERS },
    { property: 'agreement', steps: 18, bounds: TWO_LEADERS },
    { property: 'validity', steps: 8, bounds: TWO_LEADERS },
    { property: 'validity', steps: 11, bounds: { crashes: 1, timeouts: 0 } },
    { property: 'agreement', steps: 11, bounds: TWO_LEADERS },
  ],
  'commit-over-groups': [
    { property: 'validity', steps: 7, bounds: { members: 2 } },
    null,
    null,
    { property: 'agreement', steps: 5 },
  ],
  saga: [
    { property: 'no-double-charge', steps: 4 },
    { property: 'stock-conserved', steps: 10 },
    { property: 'paid-means-shipped', steps: 4 },
    { property: 'paid-means-shipped', steps: 4 },
    { property: 'stock-conserved', steps: 8 },
    { property: 'paid-means-shipped', steps: 6 },
  ],
  'event-sourcing': [
    { property: 'no-overdraft', steps: 10 },
    { property: 'each-command-once', steps: 10 },
    { property: 'snapshots-match-log', steps: 7 },
    { property: 'snapshots-match-log', steps: 14 },
    { property: 'view-matches-log', steps: 3 },
    null,
  ],
  lease: [
    { property: 'no-lost-update', steps: 13, values: { lastLook: 1 } },
    { property: 'no-lost-update', steps: 13, values: { lastLook: 1 } },
    { property: 'no-lost-update', steps: 17, values: { lastLook: 1 }, bounds: { crashes: 1 } },
    null,
  ],
};

describe('a rule that is left out', () => {
  for (const [type, hunts] of Object.entries(HUNTS)) {
    const definition = simulationOfType(type);
    const flaws = definition.parameters.find(({ name }) => name === 'flaw');
    assert.ok(flaws?.unit === 'choice' && flaws.choices.length === hunts.length + 1, `${type} has other flaws`);

    for (const [index, hunt] of hunts.entries()) {
      if (!hunt) continue;
      const { label } = flaws.choices[index + 1]!;
      it(`is found by a search, shown, and named: ${type}, ${label}`, async () => {
        const { property, steps, bounds = {}, values, seed = 1 } = hunt;
        const method = steps === undefined ? 'walk' : 'breadth-first';
        const { found, saved } = searchForViolation(
          definition,
          { ...values, flaw: index + 1 },
          { method, bounds, seed },
        );
        assert.deepEqual([found.property, found.length], [property, steps ?? found.length]);
        const session = restoreSession(saved);
        const { properties, cursor } = await session.snapshot();
        assert.equal(properties.find(({ id }) => id === property)?.violation?.step, cursor.step);
        assertRuleIsNamed(await prevented(session, property), label);
      });
    }
  }
});

/** The searches of consensus and commit protocols continue in `known-searches.test.ts`. */
describe('a protocol with all its rules', () => {
  const crash = { requests: 1, timers: 2, crashes: 1 };
  const SEARCHES: readonly (readonly [type: string, values: Values, bounds: Values, violates?: string])[] = [
    ['paxos', {}, { acceptors: 2, learners: 1 }],
    ['paxos', {}, { proposers: 1, crashes: 2 }],
    ['multi-paxos', {}, { servers: 2 }],
    ['multi-paxos', {}, { begins: 2, timeouts: 0 }],
    ['two-phase-commit', {}, { crashes: 2, aborts: 1 }],
    ['two-phase-commit', { cooperative: 1 }, { crashes: 2, aborts: 1 }],
    ['two-phase-commit', {}, { restarts: 0, crashes: 0, aborts: 2 }],
    ['three-phase-commit', {}, { crashes: 1, participants: 3, losses: 1 }],
    ['three-phase-commit', {}, { restarts: 1, crashes: 1 }],
    ['paxos-commit', {}, {}],
    ['paxos-commit', {}, { servers: 1, restarts: 0, crashes: 1 }, 'termination'],
    ['commit-over-groups', {}, {}],
    ['saga', {}, {}],
    ['event-sourcing', {}, {}],
    ['event-sourcing', { checkpoint: 1 }, crash, 'view-matches-log'],
    ['event-sourcing', { checkpoint: 2 }, crash, 'view-matches-log'],
  ];
  for (const [type, values, bounds, violates] of SEARCHES) {
    it(`violates ${violates ?? 'nothing'}: ${type} with ${JSON.stringify({ ...values, ...bounds })}`, () => {
      const { end } = searchIn(simulationOfType(type), values, { method: 'breadth-first', bounds });
      assert.equal(end.kind === 'violated' ? end.found.property : end.kind, violates ?? 'exhausted');
    });
  }
});
