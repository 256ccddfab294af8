// @tag slow
/** One of everything in each simulation: its forms, commands, faults, questions, reports and exports. */
import { readFileSync } from 'node:fs';
import type {
  Action,
  CommandFormView,
  EventView,
  LinkQuality,
  NodeView,
  SimulationView,
} from '#shared/contract/simulation/simulation.ts';
import { UserError } from '#shared/util/user-error.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import type { Session } from '#simulation/sessions/session.ts';
import { designSimulation } from '#simulation/catalog/user-systems/design/definition.ts';
import { savedDesign } from '#simulation/catalog/user-systems/design/saved.ts';
import type { SimulationDefinition } from '#simulation/catalog/kit/definition.ts';
import { simulationOfType, simulations } from '#simulation/catalog/registry.ts';
import { formatMoment } from '#webviews/simulation/time.ts';
import { createSession, restoreSession } from '#harness/sessions.ts';
import { fitting } from '../simulation/catalog/fitting.ts';
import { Learner } from '../simulation/catalog/learner.ts';
import { randomRun, randomValues } from '../simulation/catalog/random-runs.ts';
import { linesOf } from '#harness/expected.ts';
import { factsOf, joined, namesIn, type Fact } from './kit/facts.ts';
import { about, charts, describeEvent, describeFields, form, inspector, prevention } from './kit/forms.ts';
import { Changes, momentOf, Panel } from './kit/panel.ts';
import { sightsOfAdvice, sightsOfEvents, sightsOfNodes, sightsOfSystem } from './kit/sights.ts';
import { SITUATIONS } from './kit/situations.ts';
import { Survey } from './kit/survey.ts';
import { transcripts } from './kit/transcript.ts';
import { Visitor } from './kit/visitor.ts';

/** Short scenes that violate a property, for simulations that survive what the visitor does. */
const FAILING: Readonly<Record<string, string>> = {
  caching: 'caching/scenarios/slow-reader',
  'commit-over-groups': 'nonblocking-commit/scenarios/replaced-leader',
  'event-sourcing': 'event-sourcing/scenarios/spent-twice',
  isolation: 'isolation/scenarios/nobody-on-call',
  kafka: 'kafka/scenarios/acknowledged-then-gone',
  kinesis: 'kinesis/scenarios/children-first',
  messaging: 'idempotency/scenarios/paid-twice',
  migration: 'migrations/scenarios/backfill-overwrites',
  'multi-paxos': 'multi-paxos/scenarios/forgotten-promise',
  paxos: 'paxos/scenarios/lost-disk',
  raft: 'raft/scenarios/lost-vote',
  'replicated-store': 'cap/scenarios/change-the-policy',
  s3: 's3-consistency/scenarios/before-2020',
  saga: 'saga/scenarios/charged-twice',
  'sharded-sql': 'sharded-sql/scenarios/old-map',
  'storage-engines': 'storage-engines/scenarios/torn-page',
  'stream-processing': 'stream-processing/scenarios/billed-twice',
  'three-phase-commit': 'nonblocking-commit/scenarios/split',
};

transcripts('./simulations', [...simulations.keys(), 'design'], playSimulation, {
  subjectOf: (type) => ({ simulations: [type], topic: FAILING[type]?.split('/')[0] }),
});

/** A design that has a part of every behavior, and a timeout that is too short for its payments. */
const SHOP = `flowchart LR
  users[Shoppers] --> api[API x2]
  api --> redis[(Redis)]
  api --> db[(PostgreSQL x2)]
  api --> pay[Stripe]
  api -.-> queue[[Orders queue]] --> worker[Worker]
  %% users: 10 requests a second
  %% api -> pay: timeout 400 ms, 1 retry
  %% request "order": 20%, writes, charges, api -> db, api -> pay, api -> queue -> worker
  %% goal: nobody charged twice
  %% goal: errors below 10%
`;

/** The same shop with every protection, and so few workers that it needs them. */
const CAREFUL_SHOP = `${SHOP}
  %% api: 1 worker, 2 retries, retry budget 10%, circuit breaker
  %% api -> pay: idempotency key
  %% redis: leases
  %% db: failover 1 s
`;

function firstSession(type: string): Session {
  return type === 'design' ? restoreSession(savedDesign(SHOP)) : createSession(type);
}

async function* playSimulation(type: string): AsyncIterable<string> {
  const survey = new Survey();
  const visited = [...(await linesOf(visitSimulation(type))), ...(await linesOf(playSituations(type, survey)))];
  yield* visited;
  yield '\n\n## What else is said under random parameters, commands and faults';
  yield* runAtRandom(
    type === 'design' ? designSimulation(CAREFUL_SHOP) : simulationOfType(type),
    survey,
    visited.join('\n'),
  );
}

async function* visitSimulation(type: string): AsyncIterable<string> {
  const visitor = await visit(firstSession(type));
  const { view } = visitor;
  yield `# ${view.title}`;
  yield* about(view);
  yield '\n\n## Parameters';
  yield* form(view.parameters);
  if (view.bounds) yield* ['\n\n## Bounds of a search', ...form(view.bounds)];
  yield '\n\n## Commands';
  yield* giveCommands(visitor, ({ suggestion, others = [] }) => ['do  Something 1', suggestion, ...others]);
  yield '\n\n## Inspecting';
  yield* inspect(visitor);
  yield '\n\n## Faults';
  yield* causeFaults(visitor);
  yield '\n\n## Charts';
  yield* charts(visitor.view);
  yield '\n\n## The first event and message of each kind';
  yield* sampleEvents(visitor);
  yield '\n\n## Other choices, with the same commands and faults';
  yield* tryChoices(visitor);
  yield '\n\n## Another branch';
  yield* branchOff(visitor);
  const scene = FAILING[type];
  if (scene === undefined) yield* investigate(visitor);
  else yield* investigate(await visit(failingSession(scene)));
  yield '\n\n## A long outage, while everybody asks at once';
  yield* endure(await visit(firstSession(type)));
}

async function visit(session: Session): Promise<Visitor> {
  return new Visitor(session, await session.snapshot());
}

/** Picks one node of each kind. Nodes whose names differ only in their number behave alike. */
function oneOfEachKind(nodes: readonly NodeView[]): readonly NodeView[] {
  return [...Map.groupBy(nodes, ({ name }) => name.replace(/\d+$/, '')).values()].flatMap((alike) => alike.slice(0, 1));
}

async function* giveCommands(
  visitor: Visitor,
  choose: (form: CommandFormView) => readonly string[],
): AsyncIterable<string> {
  // Some simulations open at the end of their run.
  visitor.view = await visitor.session.seek({ step: 0 });
  yield* visitor.waits();
  for (const { id, name, command } of oneOfEachKind(visitor.view.nodes)) {
    if (!command) continue;
    for (const text of choose(command))
      yield* visitor.acts(`Tell ${name}: ${text}`, { kind: 'command', node: id, command: text });
  }
  yield* visitor.waits();
}

async function* inspect({ session, view }: Visitor): AsyncIterable<string> {
  for (const node of oneOfEachKind(view.nodes)) {
    yield* inspector(node);
    const { text, chain } = await session.why(node.id, node.fields[0]?.label ?? 'role');
    yield `  why: ${text}`;
    yield* chain.map(({ title }) => `    ← ${title}`).reverse();
  }
  let from = 0;
  for (let count = 0; count < 3; count++) {
    const prediction = await session.predict(from);
    if (!prediction) break;
    const { time, question, outcomes, right, settled } = prediction;
    yield `Predict at ${formatMoment(time)}: ${question}`;
    yield* outcomes.map((outcome, at) => `  ${at === right ? 'right' : 'wrong'}: ${outcome}`);
    yield `  settled at ${formatMoment(settled.time)}: ${settled.title} — ${settled.explanation}`;
    from = settled.step + 1;
  }
}

const POOR_LINK: LinkQuality = {
  latency: { kind: 'exponential', minimum: 20_000, mean: 30_000 },
  loss: 0.1,
  duplication: 0.05,
};

/**
 * Injects each kind of fault on the first server and on the last, so that the second time finds what the first has
 * left.
 */
async function* causeFaults(visitor: Visitor): AsyncIterable<string> {
  const servers = visitor.view.nodes.filter(({ kind }) => kind === 'server').map(({ id }) => id);
  const [first = 0, last = 0] = [servers[0], servers.at(-1)];
  const all = visitor.view.nodes.map(({ id }) => id);
  const other = all.find((id) => id !== first) ?? 0;
  const rounds: readonly (readonly Action[])[] = [
    [
      { kind: 'crash', node: first },
      { kind: 'slow', node: last, perInput: 20_000 },
    ],
    [
      { kind: 'restart', node: first },
      { kind: 'slow', node: last, perInput: 0 },
      { kind: 'partition', groups: [[last], all.filter((id) => id !== last)] },
      { kind: 'clock', node: first, offset: -250_000, drift: 500 },
    ],
    [
      { kind: 'heal' },
      { kind: 'crash', node: first, torn: true },
      { kind: 'corrupt-disk', node: first },
      { kind: 'restart', node: first },
      { kind: 'link', from: first, to: other, quality: POOR_LINK },
      { kind: 'cut', from: other, to: first },
      { kind: 'pause', node: last },
    ],
    [
      { kind: 'resume', node: last },
      { kind: 'mend', from: other, to: first },
      { kind: 'link', from: first, to: other, quality: null },
      { kind: 'crash', node: last },
      { kind: 'lose-disk', node: last },
      { kind: 'restart', node: last },
    ],
  ];
  for (const round of rounds) {
    yield* visitor.does(`The learner does: ${round.map((action) => nameOf(action, visitor)).join('; ')}`, async () => {
      for (const action of round) await visitor.session.act(action);
      return visitor.session.snapshot();
    });
    for (const { id, name, command } of visitor.view.nodes
      .filter((node) => node.command && node.status === 'up')
      .slice(0, 1))
      yield* visitor.acts(`Tell ${name}: ${command?.suggestion}`, {
        kind: 'command',
        node: id,
        command: command?.suggestion ?? '',
      });
    yield* visitor.waits();
  }
}

function nameOf(action: Action, { view }: Visitor): string {
  const name = namesIn(view);
  return joined(
    [action.kind, 'node' in action && name(action.node), 'from' in action && `${name(action.from)}→${name(action.to)}`],
    ' ',
  );
}

/** Events are limited to this many. Simulations under load have many more, which say the same. */
const MAX_EVENTS = 5_000;

async function* sampleEvents({ session, view }: Visitor): AsyncIterable<string> {
  const events = await session.events(0, MAX_EVENTS);
  const names = new Set(view.nodes.map(({ name }) => name));
  const patternOf = ({ title }: EventView): string =>
    title.replaceAll(/[\w-]+/g, (word) => (names.has(word) || /\d/.test(word) ? '' : word)).replaceAll(/\(.*|\W/g, '');
  for (const [first, ...more] of Map.groupBy(events, patternOf).values()) {
    if (!first) continue;
    const { message } = await session.inspectEvent(first.id);
    const count = `  ${more.length + 1}×`;
    if (first.kind === 'send' && message) yield `${count} ${first.title} {${describeFields(message.fields)}}`;
    else yield `${count} ${describeEvent(first)}`;
  }
}

/**
 * Repeats the visit with each option that isn't the default. Yields how it ends, and the events that no earlier one
 * had.
 */
async function* tryChoices(usual: Visitor): AsyncIterable<string> {
  const { simulationId, parameters, eventChoices } = usual.view;
  const unseen = new Set(eventChoices.flatMap(({ note }) => note ?? []));
  async function* newEvents({ session, view }: Visitor): AsyncIterable<string> {
    for (const note of unseen) {
      const last = await lastEvent(session, view, note);
      if (!last) continue;
      unseen.delete(note);
      yield `  ${describeEvent(last)}`;
    }
  }
  await linesOf(newEvents(usual));
  for (const parameter of parameters) {
    if (parameter.unit !== 'choice') continue;
    const { name, onlyWith } = parameter;
    for (const [value, { label }] of parameter.choices.entries()) {
      if (value === parameter.value) continue;
      const session = createSession(simulationId);
      const values = { ...(onlyWith && { [onlyWith.parameter]: onlyWith.values[0] ?? 0 }), [name]: value };
      const visitor = await visit(session);
      const [, answer = ''] = await linesOf(visitor.does('', () => session.configure(values)));
      if (answer.startsWith('  refused')) {
        yield* [`${parameter.label}: ${label}`, answer];
        continue;
      }
      // The other commands would override the choice.
      await linesOf(giveCommands(visitor, ({ suggestion }) => [suggestion]));
      await linesOf(causeFaults(visitor));
      yield `${parameter.label}: ${label} — ${visitor.view.head.eventCount} events`;
      yield* newEvents(visitor);
      const changes = new Changes();
      Array.from(changes.in(outcomeOf(usual.view)));
      yield* changes.in(outcomeOf(visitor.view));
    }
  }
}

function outcomeOf(view: SimulationView): readonly Fact[] {
  return [...factsOf(view)].filter(([subject]) => /^(VIOLATED |STUCK|verdict$)/.test(subject));
}

/** Goes back to the first message in flight, and tries each action on it. */
async function* branchOff({ session }: Visitor): AsyncIterable<string> {
  const sent = await session.findEvent({ kind: 'send', note: null, node: null, from: null, direction: 'on' });
  if ('none' in sent) return;
  const message = (await session.seek({ step: sent.step })).messages[0]?.id ?? 0;
  const actions: readonly Action[] = [
    { kind: 'delay', message, by: 5_000 },
    { kind: 'copy', message },
    { kind: 'drop', message },
  ];
  for (const action of actions) yield* (await session.act(action)).now.map((event) => `  now: ${describeEvent(event)}`);
  const { cursor } = await session.seek({ step: sent.step + 5 });
  yield `Compared with the first run: ${(await session.compare(0)).text}`;
  for (const format of ['mermaid', 'shiviz'] as const) {
    const { fileName, text, remark } = await session.exportRun({ format, from: sent.step + 1, to: cursor.step });
    yield joined([`Exported as ${fileName}`, remark], ': ');
    yield text.trimEnd().replaceAll(/^/gm, '  ');
  }
  await session.selectBranch(0);
}

/** Shows what happens the second time and later: longer backoffs, repeated ejections, several refusals at once. */
async function* endure(visitor: Visitor): AsyncIterable<string> {
  const { session, aWhile } = visitor;
  const tell = (node: number, command: string) => visitor.acts('', { kind: 'command', node, command });
  await linesOf(giveCommands(visitor, ({ suggestion, others = [] }) => [suggestion, ...others]));
  const server = visitor.view.nodes.find(({ kind }) => kind === 'server');
  for (let round = 0; round < 3; round++) {
    for (const { id, kind, command } of visitor.view.nodes)
      if (kind === 'client' && command) await linesOf(tell(id, command.suggestion));
    await linesOf(visitor.waits(round === 0 ? aWhile : 7 * aWhile));
    if (server && round === 0) await linesOf(visitor.acts('', { kind: 'crash', node: server.id }));
  }
  const { view } = visitor;
  yield `${server?.name ?? 'Nobody'} is down: ${momentOf(view)}`;
  yield* new Panel().show(view);
  for (const { note } of view.eventChoices) {
    const last = note === null ? undefined : await lastEvent(session, view, note);
    if (last) yield `  last: ${describeEvent(last)}`;
  }
}

async function lastEvent(session: Session, { head }: SimulationView, note: string): Promise<EventView | undefined> {
  const found = await session.findEvent({ kind: null, note, node: null, from: head.eventCount - 1, direction: 'back' });
  return 'none' in found ? undefined : (await session.inspectEvent(found.event)).event;
}

function failingSession(name: string): Session {
  const scene = compileOrThrow(
    readFileSync(new URL(`../../exercises/core/topics/${name}.dsim`, import.meta.url), 'utf8'),
  );
  return restoreSession(buildSavedSession(scene, scene.seeds.first, carryOut(scene, scene.seeds.first)));
}

async function* investigate(visitor: Visitor): AsyncIterable<string> {
  const { session, view } = visitor;
  const [violation] = view.violations;
  if (!violation) return;
  const { property, title, step, story } = violation;
  yield `\n\n## ${title}, in “${view.branches[0]?.label}”`;
  yield* visitor.does(`Go to step ${step}`, () => session.seek({ step }));
  for (const { time, text, value } of story?.events ?? [])
    yield `  story: ${formatMoment(time)} ${joined([text, value], ' — ')}`;
  yield* visitor.awaits('What would have prevented it?', () => session.prevent(property));
  for (const report of visitor.view.preventions) yield* prevention(report);
  yield* visitor.awaits('Shrink it', () => session.shrink(property));
}

/** Writes down what the nodes say. The survey gets the rest. */
async function* playSituations(type: string, survey: Survey): AsyncIterable<string> {
  for (const [title, values, script] of SITUATIONS[type] ?? []) {
    yield `\n\n## ${title}`;
    const learner = new Learner(
      createSession(type, fitting(type, { latencyMin: 10_000, latencyMax: 10_000, ...values })),
    );
    const changes = new Changes();
    for (const deeds of script.split(' | ')) {
      await learner.follow(deeds);
      yield `The learner does: ${deeds}`;
      const facts = [...factsOf(learner.view)].filter(([subject]) => !/^(chart|traffic|keys) /.test(subject));
      yield* changes.in(facts);
      survey.add([
        ['nodes', learner.view.nodes],
        ['elements', learner.view.elements],
      ]);
    }
    for (const { kind, title, explanation } of await learner.session.events(0, MAX_EVENTS))
      if (kind === 'note' || kind === 'timer' || kind === 'deliver')
        survey.add([['events', [title, explanation], [explanation]]]);
  }
}

const RANDOM_RUNS = 16;

/**
 * Makes random runs, to reach the states that no visit does. Their sentences are written down if the visit had none of
 * their kind.
 */
function* runAtRandom(definition: SimulationDefinition<unknown>, survey: Survey, visited: string): Iterable<string> {
  const names = new Set<string>();
  survey.add([['words', [definition.vocabulary, definition.answers]]]);
  for (let seed = 1; seed <= RANDOM_RUNS; seed++) {
    const values = randomValues(definition, seed);
    const run = randomRun(definition, values, (run) => {
      // The intervals are primes, so that they don't keep meeting the same step of a cycle.
      if (run.steps % 29 === 0) survey.add(sightsOfNodes({ definition, values, run }));
      if (run.steps % 211 === 0) survey.add(sightsOfSystem({ definition, values, run }));
    });
    if (run instanceof UserError) {
      survey.add([['advice', run.message, [run.message]]]);
      continue;
    }
    for (const sights of [sightsOfNodes, sightsOfSystem, sightsOfEvents, sightsOfAdvice])
      survey.add(sights({ definition, values, run }));
    for (const { name } of run.at(run.steps).nodes) names.add(name);
  }
  yield* survey.samples(visited, names);
}
