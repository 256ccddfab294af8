/** Chooses the events of a run that its picture shows. */
import { TEST_TIMER } from '../behavior.ts';
import { isInput, NETWORK, type RunEvent } from './chronicle.ts';
import type { MarkedRun } from './evidence.ts';
import { selectSchedule } from './schedule.ts';

/** Events that are shown together or not at all. */
type Group = readonly RunEvent[];

/** Context is added to the evidence as long as the picture has no more rows and lanes than this. */
const MAX_ROWS = 7;
const MAX_LANES = 4;
/** How many of its last events are shown for the step that threw. */
const MAX_BEFORE_THROW = 5;
/** How many changes are shown after a command, such as a write at a primary and its backup, and the client's result. */
const MAX_AFTER_COMMAND = 3;

/**
 * Leaves one event for each message, because an arrow takes one row: its arrival, or else its sending. Evidence always
 * stays, since it matters when that was sent.
 */
export function withOneArrowEach({ events, marks }: MarkedRun): readonly RunEvent[] {
  return events.filter((event) => {
    if (marks.has(event)) return true;
    if (event.kind === 'send') return event.deliveries === 0;
    return event.kind !== 'deliver' || event.isCopy || !marks.has(event.send);
  });
}

/**
 * Selects the schedule's faults and commands, the evidence, and then as much context as fits.
 * @param thrownIn the step in which the learner's code threw, if it did
 */
export function selectShown(
  run: MarkedRun,
  recurring: ReadonlySet<RunEvent>,
  thrownIn: number | undefined,
): ReadonlySet<RunEvent> {
  const { events, marks } = run;
  const evidence = events.filter((event) => marks.has(event));
  const losses = events.filter((event) => event.kind === 'crash' && event.erased.some((write) => marks.has(write)));
  const crashes = losses.length > 0 ? [] : findCrashesWithin(events, evidence);
  const inputs = new Map(events.filter(isInput).map((event) => [event.step, event]));
  const inputOf = ({ step }: RunEvent): readonly RunEvent[] => (inputs.has(step) ? [inputs.get(step)!] : []);
  const latestFirst = evidence.toReversed();
  const causes = [...latestFirst.filter((event) => marks.get(event)!.role === 'cause'), ...latestFirst].flatMap(
    inputOf,
  );
  const recoveries = crashes.filter(
    (crash) => marks.has(crash) || causes.some(({ kind, node }) => kind === 'restart' && node === crash.node),
  );
  const context = [
    ...evidence.flatMap((event) => (event.kind === 'write' && event.sync ? [[event.sync]] : [])),
    ...recoveries.map((crash) => findLastSave(events, crash)),
    ...['synced', 'deliver', 'command', 'timer'].flatMap((kind) =>
      causes.filter((cause) => cause.kind === kind && !isScripted(cause)).map((cause) => [cause]),
    ),
    ...(hasNotes(run) ? [] : findNews(events, recurring, (event) => [...inputOf(event), event])),
  ];
  const beforeThrow = events.filter(({ step }) => step === thrownIn);
  const schedule = selectSchedule(run);
  let shown = new Set([
    ...evidence,
    ...losses,
    ...crashes,
    ...beforeThrow.slice(0, 1),
    ...beforeThrow.slice(-MAX_BEFORE_THROW),
  ]);
  // The schedule has rows and lanes of its own, so it never pushes the context out.
  const free = new Set([...schedule].filter((event) => !shown.has(event)));
  const freeLanes = new Set([...free].flatMap(nodesOf));
  const fits = (extended: readonly RunEvent[]): boolean => {
    const counted = extended.filter((event) => !free.has(event));
    const lanes = new Set(counted.flatMap(nodesOf).filter((node) => !freeLanes.has(node)));
    return counted.length <= MAX_ROWS && lanes.size <= MAX_LANES;
  };
  for (const group of context) {
    const extended = new Set([...shown, ...group]);
    if (fits([...extended])) shown = extended;
  }
  return new Set([...schedule, ...shown]);
}

export function hasNotes({ marks }: MarkedRun): boolean {
  return [...marks.values()].some(({ moment }) => moment);
}

/** Whether an event is a timer by which the test drives a node. It says nothing about the learner's code. */
function isScripted(event: RunEvent): boolean {
  return event.kind === 'timer' && event.name.startsWith(TEST_TIMER);
}

/** The last crash between each event of the evidence and the one before it at the same node. */
function findCrashesWithin(events: readonly RunEvent[], evidence: readonly RunEvent[]): readonly RunEvent[] {
  return evidence.flatMap(({ node, step }) => {
    const crash = events.findLast((event) => event.kind === 'crash' && event.node === node && event.step < step);
    return crash && evidence.some((event) => event.node === node && event.step < crash.step) ? [crash] : [];
  });
}

/** Finds the last sync before a crash, which shows what the node had on its disk and what it had left out. */
function findLastSave(events: readonly RunEvent[], { node, step }: RunEvent): readonly RunEvent[] {
  return events
    .filter(
      (event) => event.kind === 'synced' && event.node === node && event.step < step && event.sync.writes.length > 0,
    )
    .slice(-1);
}

/** The last message that never arrived. */
function findLastLoss(events: readonly RunEvent[]): readonly RunEvent[] {
  return events.filter((event) => event.kind === 'send' && event.isDropped && event.deliveries === 0).slice(-1);
}

/**
 * Lists what stands in for a test's notes, the most telling first: the last input, the first changes after each command,
 * the last loss, and the last changes. Where few nodes change, messages and writes have to do, and at last recurring ones.
 */
function findNews(
  events: readonly RunEvent[],
  recurring: ReadonlySet<RunEvent>,
  withInput: (event: RunEvent) => Group,
): readonly Group[] {
  const atNodes = events.filter(({ node }) => node !== NETWORK);
  const news = atNodes.filter((event) => !recurring.has(event));
  const last = (some: readonly RunEvent[], ...kinds: readonly string[]): readonly RunEvent[] =>
    some
      .filter(({ kind }) => kinds.includes(kind))
      .slice(-MAX_ROWS)
      .reverse();
  const afterCommands = last(news, 'command').flatMap((command) =>
    news.filter(({ kind, step }) => kind === 'state' && step >= command.step).slice(0, MAX_AFTER_COMMAND),
  );
  const [changes, others] = [last(news, 'state'), last(news, 'deliver', 'send', 'write')];
  const rest = changes.length + others.length > 0 ? others : last(atNodes, 'deliver', 'send', 'timer');
  return [
    news.filter(isInput).slice(-1),
    ...afterCommands.map((change) => [change]),
    ...[...changes.slice(0, 1), ...findLastLoss(news), ...changes, ...rest, ...findLastLoss(atNodes)].map(withInput),
  ];
}

function nodesOf(event: RunEvent): readonly number[] {
  if (event.kind === 'send') return [event.node, event.envelope.to];
  if (event.kind === 'deliver') return [event.send.node, event.node];
  return event.node === NETWORK ? [] : [event.node];
}
