// @tag slow
/**
 * Takes each simulation where no transcript goes: to the ends of each parameter's range, through misspelled commands,
 * and through random runs. Nothing may crash or put a missing value into a sentence. The files in refusals/ list which
 * of these settings and commands are refused, and why.
 */
import assert from 'node:assert/strict';
import { UserError } from '#shared/util/user-error.ts';
import { namesOf } from '#engine/sim/names.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import type { TraceEvent } from '#engine/sim/trace.ts';
import { designSimulation } from '#simulation/catalog/user-systems/design/definition.ts';
import type { ParameterDefinition, SimulationDefinition, Values } from '#simulation/catalog/kit/definition.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulationOfType, simulations } from '#simulation/catalog/registry.ts';
import { searchProblem } from '#simulation/catalog/system.ts';
import { expectText } from '#harness/expected.ts';
import { createSession } from '#harness/sessions.ts';
import { sampleSize } from '#harness/sample.ts';
import * as sights from '../../transcripts/kit/sights.ts';
import { SITUATIONS } from '../../transcripts/kit/situations.ts';
import { fitting } from './fitting.ts';
import { Learner } from './learner.ts';
import { randomRun, randomValues } from './random-runs.ts';
import { STEADY } from './sessions.ts';

type Definition = SimulationDefinition<unknown>;

const SHOP = designSimulation(`flowchart LR
  users[Shoppers] --> api[API x2] --> redis[(Redis)] & db[(PostgreSQL x2)] & pay[Stripe]
  api -.-> queue[[Orders queue]] --> worker[Worker]
  %% users: 20 requests a second
  %% api: 1 worker, timeout 300 ms, 2 retries, retry budget 10%, circuit breaker
  %% request "order": 30%, writes, charges, api -> db, api -> pay, api -> queue -> worker
  %% goal: nobody charged twice
  %% goal: errors below 10%`);

/** Returns the result of `attempt`, or its refusal. Any other error is a crash, and fails the test. */
function orRefusal(attempt: () => unknown): unknown {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof UserError) return error;
    throw error;
  }
}

/** Lists changes of one parameter at a time: each option of a choice, and both ends of a range. */
const changesOf = (parameters: readonly ParameterDefinition[]): Values[] =>
  parameters.flatMap((each) =>
    (each.unit === 'choice' ? [...each.choices.keys()] : [each.minimum, each.maximum]).map((value) => ({
      [each.name]: value,
    })),
  );

const LOST_DISK: Schedule = [{ at: 1, action: { kind: 'lose-disk', node: 0 } }];

function setUp(definition: Definition, values: Values): unknown {
  const { properties, shrinking, prevention, search } = definition;
  const { nodes, network } = definition.build(values);
  const schedule = definition.schedule?.(values) ?? [];
  const advice = [...properties.map(({ id }) => id), null].flatMap((property) =>
    [[], LOST_DISK].map((schedule) => ({ values, property, schedule })),
  );
  return [
    [nodes, network, definition.watched(values), schedule.length, schedule.slice(0, 100), schedule.at(-1)],
    [shrinking?.always?.(values), shrinking?.simpler?.(values), nodes.map((_, id) => shrinking?.without?.(values, id))],
    advice.map((broken) => [prevention?.remedies(broken), prevention?.beyond?.(broken)]),
    [2, 3, 6].flatMap((servers) => [0, 2].map((clients) => definition.sizedAs({ servers, clients }, values))),
    search && searchProblem(definition, values, {}),
  ];
}

/** The command with other spacing and case, with a word less or more, and with other numbers. */
const variantsOf = (command: string): string[] => [
  ...[command, ` ${command.replaceAll(' ', '  ')} `, command.toUpperCase(), `${command} 1`, `x ${command}`],
  ...[command.replace(/ ?\S+$/, ''), ...['0', '1', '9', '1.5', '9999999'].map((to) => command.replace(/\d+/, to))],
];

/** Sentences are built from the values in nodes and messages, so a missing value shows up in the text. */
function assertWellFormed(shown: unknown): void {
  const text = shown instanceof Error ? shown.message : (JSON.stringify(shown) ?? '');
  const at = text.search(/undefined|\bNaN\b|\[object /);
  if (at >= 0) assert.fail(`A value is missing in: ${text.slice(Math.max(0, at - 100), at + 100)}`);
}

const suggestionsOf = (form): string[] => (form ? [form.suggestion, ...(form.others ?? [])] : []);

/** Tells each node what any node's form suggests, twice, and lets each timer fire. */
function checkWords(definition: Definition, values: Values): void {
  const system = orRefusal(() => definition.build(values));
  if (system instanceof Error) return assertWellFormed(system);
  const forms = system.nodes.map((_, node) => definition.commandForm(node, system, []));
  const commands = new Set(forms.flatMap(suggestionsOf).flatMap(variantsOf));
  for (const [node, form] of forms.entries()) {
    const narrate = (kind: string, payload: string) =>
      definition.narrate({ kind, node, payload } as TraceEvent, namesOf(system));
    assertWellFormed([form, narrate('sync', '')]);
    for (const { name, of } of definition.vocabulary.timers)
      assertWellFormed(narrate('timer', of ? `${name} 1` : name));
    for (const command of form ? commands : [])
      for (const told of [[], [{ node, command }]]) {
        const answer = orRefusal(() => {
          definition.checkCommand({ node, command }, system, told);
          return [narrate('command', command), definition.commandForm(node, system, told)];
        });
        assertWellFormed(answer);
      }
  }
}

/** Sets the simulation and its search up with each change, and lists the refusals. */
function* refusedSettings(definition: Definition): Iterable<string> {
  const initial = resolveValues(definition.parameters, {});
  const faults = 'faults' in initial ? [{}, { faults: 1, faultsUntil: 2_000_000 }] : [{}];
  const attempts: [what: string, change: Values, attempt: () => unknown][] = [
    ...changesOf(definition.parameters).flatMap((change) =>
      faults.map((some) => ['Parameter', change, () => setUp(definition, { ...initial, ...some, ...change })]),
    ),
    ...changesOf(definition.search?.bounds ?? []).map((bounds) => [
      'Bound',
      bounds,
      () => searchProblem(definition, initial, bounds),
    ]),
  ];
  for (const [what, change, attempt] of attempts) {
    const result = orRefusal(attempt);
    assertWellFormed(result);
    if (result instanceof Error) yield `${what} ${Object.entries(change)[0].join(' = ')}: ${result.message}`;
  }
}

/** The answers to variants of each suggested command, at the first node that suggests it. */
function* answersToTypos(definition: Definition): Iterable<string> {
  const system = definition.build(resolveValues(definition.parameters, {}));
  const tried = new Set<string>();
  for (const [node, { name }] of system.nodes.entries()) {
    const variants = new Set<string>(suggestionsOf(definition.commandForm(node, system, [])).flatMap(variantsOf));
    const answers = Map.groupBy(
      [...variants].filter((command) => !tried.has(command)),
      (command: string) => {
        const refusal = orRefusal(() => definition.checkCommand({ node, command }, system, []));
        return refusal instanceof Error
          ? `Refused: ${refusal.message.replace(`"${command}"`, '"<command>"')}`
          : 'Accepted.';
      },
    );
    for (const [answer, commands] of answers)
      yield `${name}: ${commands.map((each: string) => `"${each}"`).join(', ')}\n  ${answer}`;
    for (const command of variants) tried.add(command);
  }
}

/** Checks a batch of six random runs. In three such batches, each option of each choice has its turn. */
function checkRandomRuns(simulation: Definition, batch: number): void {
  const { definition, uncalled } = watchHooks(simulation);
  const choices = definition.parameters.flatMap((each) => (each.unit === 'choice' && each.name !== 'flaw' ? each : []));
  for (let turn = 6 * batch; turn < 6 * batch + 6; turn++) {
    const chosen = choices.map((each, index) => [each.name, (turn + index * batch) % each.choices.length]);
    const values = { ...randomValues(definition, 201 + turn), ...(Object.fromEntries(chosen) as Values) };
    const run = randomRun(definition, values, (run) => {
      if (run.steps % 23 === 0) checkSights(sights.sightsOfNodes({ definition, values, run }));
      if (run.steps % 307 === 0) checkSights(sights.sightsOfSystem({ definition, values, run }));
    });
    if (run instanceof UserError) continue;
    for (const look of Object.values(sights)) checkSights(look({ definition, values, run }));
  }
  assert.deepEqual([...uncalled], [], 'The sweep has never called these hooks.');
}

function checkSights(seen: Iterable<sights.Sight>): void {
  for (const sight of seen) assertWellFormed(sight);
}

/** The optional hooks that the random runs are there to call. After a rename, `hook?.()` would skip one silently. */
const HOOKS = ['isRoutine', 'situation', 'waitingFor', 'stuck', 'majorities', 'elements', 'predict'];

/** Copies a definition, and keeps the names of those of its hooks that nobody has called yet. */
function watchHooks(original: Definition): { definition: Definition; uncalled: ReadonlySet<string> } {
  const uncalled = new Set(HOOKS.filter((name) => original[name]));
  const watched = [...uncalled].map((name) => [
    name,
    (...args) => {
      uncalled.delete(name);
      return original[name](...args);
    },
  ]);
  return { definition: { ...original, ...Object.fromEntries(watched) }, uncalled };
}

/**
 * The transcripts stop at a few moments of each situation. This checks the view after each action, and at the steps
 * that follow.
 */
async function checkSituations({ type }: Definition): Promise<void> {
  for (const [, values, script] of SITUATIONS[type]!) {
    const learner = new Learner(createSession(type, fitting(type, { ...STEADY, ...values })));
    for (const deed of `${script}${'; step'.repeat(25)}`.split(/; | \| /)) {
      await learner.follow(deed);
      const { nodes, stuck, elements, now } = learner.view;
      assertWellFormed([nodes, stuck, elements, now]);
    }
  }
}

const BATCHES = Array.from({ length: sampleSize(3) }, (_, index) => index);

describe('a simulation', () => {
  for (const type of [...simulations.keys(), 'design', 'program', 'maelstrom', 'service']) {
    const definition = type === 'design' ? (SHOP as Definition) : simulationOfType(type);

    it(`sets up or refuses each extreme setting and misspelled command: ${type}`, () =>
      expectText(new URL(`./refusals/${type}.txt`, import.meta.url), [
        ...new Set(refusedSettings(definition)),
        ...answersToTypos(definition),
      ]));

    it(`has well-formed words for every timer and command: ${type}`, () => {
      const initial = resolveValues(definition.parameters, {});
      const firstChoice = definition.parameters.filter(({ unit }) => unit === 'choice').slice(0, 1);
      assertWellFormed(definition);
      for (const change of [{}, ...changesOf(firstChoice)]) checkWords(definition, { ...initial, ...change });
    });

    // The remaining simulations run a user's program, so they get no random runs.
    for (const batch of type === 'design' || simulations.has(type) ? BATCHES : [])
      it(`shows only well-formed text in batch ${batch + 1} of random runs: ${type}`, () =>
        checkRandomRuns(definition, batch));

    if (SITUATIONS[type])
      it(`shows only well-formed text around rare moments: ${type}`, () => checkSituations(definition));
  }

  it('is swept through hooks that exist', () => {
    const gone = HOOKS.filter((name) => [...simulations.values()].every((definition) => !definition[name]));
    assert.deepEqual(gone, [], 'No simulation has these hooks. Rename them here and in sights.ts.');
  });

  it('has a different name for each field', () => {
    for (const { type, vocabulary } of simulations.values())
      assert.equal(new Set(vocabulary.fields.map(({ name }) => name)).size, vocabulary.fields.length, type);
  });
});
