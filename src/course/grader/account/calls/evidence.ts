/** Finds the evidence for a failure on a test's machine, and the line of code behind each piece. */
import { ExpectationError, SeededFailure } from '../../grading/failures.ts';
import { Entry } from '../../grading/journal-entry.ts';
import { isAtFault } from '../../job/fault.ts';
import type { Sources } from '../../job/sources.ts';
import { LearnerError } from '../../realm/learner-error.ts';
import type { Frame } from '../../verdict.ts';
import type { Finding } from '../account.ts';

/** The entries that an account has to show. Those with a finding are numbered. */
export type Cited = ReadonlyMap<Entry, Finding | undefined>;

const MAX_LOST_WRITES = 2;
const AT_FAULT = { isAtFault: true } as const;

export function causeOf(failure: unknown): unknown {
  return failure instanceof SeededFailure ? causeOf(failure.cause) : failure;
}

/** The events of this run that the failed check has cited. */
export function findCitedByTest(failure: unknown, run: symbol): Cited {
  const cited = new Map<Entry, Finding | undefined>();
  if (!(failure instanceof ExpectationError)) return cited;
  for (const { event, remark, role = 'context' } of failure.evidence) {
    if (!(event instanceof Entry) || event.run !== run) continue;
    // The test has tied the loss to its failure, and the run shows that no sync ever began for the write.
    const isNeverSynced = role === 'cause' && event.isLost && !event.sync;
    cited.set(event, remark === undefined ? cited.get(event) : { remark, role, ...(isNeverSynced && AT_FAULT) });
  }
  return cited;
}

/**
 * Finds the evidence that the run itself provides: the error that ended it, or the writes that the last crash erased.
 * Nothing ties such a write to the failed check, so it isn't at fault. One whose sync had begun isn't even numbered.
 */
export function findCitedByRun(failure: unknown, entries: readonly Entry[], sources: Pick<Sources, 'lineAt'>): Cited {
  if (failure instanceof LearnerError) {
    const thrown = entries.findLast(({ frames }) => frames.length > 0 && frames === failure.frames);
    const finding: Finding = { remark: 'thrown here', role: 'failure', ...(isAtFault(failure, sources) && AT_FAULT) };
    return new Map(thrown && [[thrown, finding]]);
  }
  const erased = entries.findLast((entry) => entry.erased?.length)?.erased ?? [];
  const unsynced = erased.filter(({ sync }) => !sync).slice(-MAX_LOST_WRITES);
  if (unsynced.length === 0) return new Map(erased.slice(-1).map((write) => [write, undefined]));
  return new Map(unsynced.map((write) => [write, { remark: 'never synced', role: 'cause' }]));
}

/**
 * The innermost line that tells an entry from the other evidence. A helper such as `retry()` sends every request, so
 * two requests differ only in the lines that called it.
 */
export function findTellingFrame(entry: Entry, evidence: readonly Entry[]): Frame | undefined {
  const frames = framesOf(entry);
  const depths = evidence.map(framesOf).map((others) =>
    frames.findIndex(({ file, line }, depth) => {
      const other = others[depth];
      return other !== undefined && (other.file !== file || other.line !== line);
    }),
  );
  return frames[Math.max(0, ...depths)];
}

/** A response arrives at the line that sent the request. */
function framesOf({ frames, start }: Entry): readonly Frame[] {
  return frames.length === 0 && start ? start.frames : frames;
}
