/** Builds the account of a run in which a thread was paused. Each thread has a lane. */
import { findRacingSteps, overlap, type RacingSteps } from '../grading/interleavings/racing-steps.ts';
import type { ThreadLog } from '../grading/interleavings/thread-log.ts';
import type { JournalEvent } from '../grading/journal-entry.ts';
import type { EventJournal } from '../grading/journal.ts';
import { isAtFault } from '../job/fault.ts';
import type { LearnerSources } from '../job/sources.ts';
import { go } from '../languages/language.ts';
import type { ThreadStep } from '../realm/interleaving.ts';
import { LearnerError } from '../realm/learner-error.ts';
import type { StackFrame } from '../verdict.ts';
import type { Account, AccountEvent, EventFinding } from './account.ts';
import { findCitedByTest } from './calls/evidence.ts';
import { callOf, tellReturn } from './calls/sentences.ts';

/** Something that a thread does, or without a thread, a sentence about the test. */
interface Row {
  readonly thread?: number | undefined;
  /** What it does, such as `reads count`. */
  readonly action: string;
  readonly at: number;
  readonly frame?: StackFrame | undefined;
  readonly finding?: EventFinding | undefined;
  readonly isError?: boolean;
}

const AT_LOCKS: Partial<Record<ThreadStep['kind'], string>> = {
  unlock: 'a critical section ends',
  lock: 'another critical section begins',
};

export function buildThreadAccount(
  journal: EventJournal,
  log: ThreadLog,
  failure: unknown,
  sources: Pick<LearnerSources, 'placeOf' | 'lineAt'> & Partial<Pick<LearnerSources, 'language'>>,
): Account {
  const findings = new Map(findCitedByTest(failure, journal.run));
  const thrown = failure instanceof LearnerError && journal.entries.findLast(({ frames }) => frames === failure.frames);
  if (thrown)
    findings.set(thrown, {
      remark: 'fails here',
      role: 'failure',
      ...(isAtFault(failure, sources) && { isAtFault: true }),
    });
  const rows = listRows(journal.entries, log, findRacingSteps(log), findings);
  const threads = [...new Set(rows.flatMap(({ thread }) => thread ?? []))];
  const noun = sources.language?.id === go.id ? 'Goroutine' : 'Thread';
  const nameOf = (thread: number): string =>
    thread > 0 ? `${noun} ${thread}` : `Background ${noun.toLowerCase()} ${-thread}`;
  return {
    participants: threads.map((thread) => ({ name: nameOf(thread), kind: 'worker' })),
    events: rows.map(({ thread, action, at, frame, finding, isError }): AccountEvent => ({
      kind: 'note',
      from: thread === undefined ? undefined : threads.indexOf(thread),
      label: action,
      sentence: thread === undefined ? action : `${nameOf(thread)} ${action}.`,
      at,
      outcome: isError ? 'error' : undefined,
      place: frame && sources.placeOf(frame),
      finding,
      isShown: true,
    })),
  };
}

/** Merges the journal with the threads' events. The calls that set the scene are left to the test's notes. */
function listRows(
  entries: readonly JournalEvent[],
  log: ThreadLog,
  race: RacingSteps | undefined,
  findings: ReadonlyMap<JournalEvent, EventFinding | undefined>,
): readonly Row[] {
  const { after, through } = log.span!;
  const calls = entries.filter(({ kind, index }) => kind === 'call' && index > after && index <= through);
  const paused = log.find('paused')!.thread;
  const stepFindings = judgeSteps(race, log.isDataRace);
  const rows: Row[] = [];
  /** The thread that has acted last, and so is the one that calls a function of the test. */
  let running: number | undefined;
  for (const entry of entries) {
    const { kind, at, index, start = entry } = entry;
    const finding = findings.get(entry);
    const thread = calls.indexOf(start) + 1;
    const ending = { at, finding, frame: finding && entry.frames[0], isError: entry.error !== undefined };
    if (kind === 'note') rows.push({ action: entry.name, at, finding });
    else if (thread > 0 && kind === 'call') rows.push({ thread, action: `begins ${callOf(entry)}`, at, finding });
    else if (thread > 0) rows.push({ thread, action: tellReturn(entry), ...ending });
    else if (kind === 'request' && index > after && index <= through)
      rows.push({ thread: running, action: `calls ${callOf(entry)}`, ...ending });
    else if (kind === 'return' && findings.has(entry))
      rows.push({ action: `${index > through ? 'Afterward, ' : ''}${callOf(entry)} ${tellReturn(entry)}.`, ...ending });
    for (const { event } of log.events.filter((each) => each.after === index)) {
      if (event.kind === 'paused') rows.push({ thread: paused, action: 'is paused', at });
      else if (event.kind === 'resumed') rows.push({ thread: paused, action: 'resumes', at });
      else if (event.kind !== 'race') {
        running = event.thread;
        const [frame] = log.framesOf(event.stack);
        if (stepFindings.has(event))
          rows.push({ thread: running, action: tell(event), at, frame, finding: stepFindings.get(event) });
      }
    }
  }
  return rows;
}

/** The steps to show. Only the two that race are causes, and so marked in the code. */
function judgeSteps(race: RacingSteps | undefined, isDataRace: boolean): ReadonlyMap<ThreadStep, EventFinding> {
  if (!race) return new Map();
  const { first, second, between } = race;
  const cause = (step: ThreadStep, when: string): readonly [ThreadStep, EventFinding] => [
    step,
    { remark: isDataRace ? 'unsynchronized' : (AT_LOCKS[step.kind] ?? when), role: 'cause' },
  ];
  // One step for each of the two is enough to show the interference, and a write shows it best.
  const interfering = [first, second].flatMap((racing) => {
    const here = between.filter((step) => overlap(step, racing));
    return here.findLast(({ kind }) => kind === 'write') ?? here[0] ?? [];
  });
  return new Map([
    ...interfering.map((step) => [step, { remark: 'in between', role: 'context' }] as const),
    cause(first, 'before the switch'),
    cause(second, 'after the switch'),
  ]);
}

function tell({ kind, label }: ThreadStep): string {
  if (kind === 'lock') return 'takes a lock';
  if (kind === 'unlock') return 'releases a lock';
  return `${label.endsWith(')') ? 'call' : kind}s ${label}`;
}
