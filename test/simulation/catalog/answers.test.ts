// @tag slow
import assert from 'node:assert/strict';
import { namesOf } from '#engine/sim/names.ts';
import { exampleOf } from '#hosts/assistant-tools/examples.ts';
import { Run } from '#engine/sim/run.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { MILLISECOND, SECOND, type Micros } from '#engine/sim/time.ts';
import type { Envelope } from '#engine/sim/trace.ts';
import { compile } from '#simulation/scenario/compile/compile.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import type { SimulationDefinition, Values } from '#simulation/catalog/kit/definition.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulations } from '#simulation/catalog/registry.ts';

type Definition = SimulationDefinition<unknown>;

interface Busy {
  readonly values: Values;
  /** A schedule that replaces the simulation's default faults. */
  readonly schedule?: Schedule;
  /** How long the run lasts. The default is six seconds. */
  readonly until?: Micros;
}

/** The first client is paused in the middle of its work, for longer than its lease. */
const LATE_CLIENT: Schedule = [
  { at: SECOND, action: { kind: 'command', node: 2, command: 'work' } },
  { at: 1_100 * MILLISECOND, action: { kind: 'pause', node: 2 } },
  { at: 1_100 * MILLISECOND, action: { kind: 'command', node: 3, command: 'work' } },
  { at: 3 * SECOND, action: { kind: 'resume', node: 2 } },
];

const TWO_WITHDRAWALS: Schedule = [4, 5].map((node) => ({
  at: SECOND,
  action: { kind: 'command', node, command: 'withdraw A 60' },
}));

/** Extra runs by simulation, for answers that are so rare that no run of `runsOf` has them. */
const BUSY: Readonly<Record<string, readonly Busy[]>> = {
  raft: [{ values: { thinkTime: 30_000, preVote: 1, snapshotThreshold: 5 } }],
  'multi-paxos': [{ values: { thinkTime: 30_000 } }],
  lease: [
    { values: { pieces: 10, leaseDuration: 200_000, workTime: 400_000, renews: 1 } },
    { values: { lastLook: 1 }, schedule: LATE_CLIENT },
  ],
  'replicated-store': [
    { values: { requests: 20 } },
    { values: { requests: 20, store: 1 } },
    { values: { requests: 20, store: 2 } },
    { values: { requests: 20, store: 7 } },
    { values: { requests: 20, store: 9 } },
    { values: { requests: 20, store: 11 } },
    { values: { requests: 20, store: 13 } },
    { values: {}, schedule: [{ at: SECOND, action: { kind: 'crash', node: 0 } }] },
  ],
  dynamodb: [{ values: { tables: 1_000 } }],
  lambda: [{ values: { database: 2_000 } }],
  s3: [{ values: { traffic: 6_000, additions: 10 } }],
  caching: [{ values: { updates: 20, start: 1 } }, { values: { updates: 20, policy: 2 } }],
  balancing: [{ values: { checks: 2, addressLifetime: SECOND } }],
  'stream-processing': [{ values: { output: 1 }, until: 20 * SECOND }],
  'event-sourcing': [{ values: { requests: 10 } }, { values: {}, schedule: TWO_WITHDRAWALS }],
};
const UNTIL = 6 * SECOND;

function busyRun(definition: Definition, busy: Busy, seed: number): Run<unknown> {
  const faults = definition.parameters.some(({ name }) => name === 'faults')
    ? { faults: busy.schedule ? 0 : seed % 4, faultsUntil: UNTIL }
    : {};
  const values = resolveValues(definition.parameters, { ...busy.values, seed, ...faults });
  const system = definition.build(values);
  const run = new Run({ system, seed, schedule: busy.schedule ?? definition.schedule?.(values) ?? [] });
  run.advanceUntil(busy.until ?? UNTIL);
  return run;
}

/** Every node that takes commands gets those that its form suggests, one after another. */
function suggestedCommands({ parameters, build, commandForm }: Definition): Schedule {
  const system = build(resolveValues(parameters, {}));
  return system.nodes
    .flatMap((_, node) => {
      const form = commandForm(node, system, []);
      return form ? [form.suggestion, ...(form.others ?? [])].map((command) => ({ node, command })) : [];
    })
    .map((told, index) => ({ at: SECOND + index * 200 * MILLISECOND, action: { kind: 'command', ...told } }));
}

/** Runs that follow from the definition: its example, its suggested commands, and each option of each choice. */
function* runsOf(definition: Definition): Generator<Run<unknown>> {
  const choices = definition.parameters.flatMap((parameter) =>
    parameter.unit === 'choice' && !['flaw', 'faults'].includes(parameter.name)
      ? parameter.choices.map((_, option) => ({ values: { [parameter.name]: option } }))
      : [],
  );
  const suggested = { values: {}, schedule: suggestedCommands(definition) };
  yield carryOut(compile(exampleOf(definition)).scene!, 1).run;
  for (const busy of [...(BUSY[definition.type] ?? []), { values: {} }, suggested, ...choices])
    for (let seed = 1; seed <= 4; seed++) yield busyRun(definition, busy, seed);
}

/**
 * Pairs of message types, as `request > answer`: a node has sent the first to another one before that one sent the
 * second back.
 */
function exchangesIn({ trace }: Run<unknown>, { describeMessage }: Definition): readonly string[] {
  const exchanges = new Set<string>();
  const sent = new Map<string, Set<string>>();
  for (const { kind, payload } of trace) {
    if (kind !== 'send') continue;
    const { from, to, message } = payload as Envelope;
    const word = describeMessage(message, namesOf({ nodes: [] })).type;
    for (const before of sent.get(`${to} ${from}`) ?? []) exchanges.add(`${before} > ${word}`);
    sent.set(`${from} ${to}`, (sent.get(`${from} ${to}`) ?? new Set()).add(word));
  }
  return [...exchanges];
}

describe("answers among a simulation's messages", () => {
  for (const definition of simulations.values()) {
    const { type, answers } = definition;
    it(`follow their declared requests, in ${type}`, () => {
      for (const request of Object.values(answers))
        assert.ok(request === null || !Object.hasOwn(answers, request), `${request} is an answer itself`);

      let unseen = Object.entries(answers).map(([answer, request]) => `${request ?? '*'} > ${answer}`);
      for (const run of runsOf(definition)) {
        const seen = exchangesIn(run, definition).flatMap((each) => [each, each.replace(/^.* >/, '* >')]);
        unseen = unseen.filter((exchange) => !seen.includes(exchange));
        if (unseen.length === 0) break;
      }
      assert.deepEqual(unseen, [], `No run has ${unseen.join(', ')}. Correct the answer, or show it in the example.`);
    });
  }
});
