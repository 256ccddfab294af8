/** Chooses the tests that can notice a change, and the order in which they run. */
import path from 'node:path';
import { findDependencies } from '../test/dependencies.ts';
import { isOfPanels, type Change } from './changes.ts';
import { rankPanelBatches } from './panel-selection.ts';
import { executes, type Batch, type Recording } from './recordings.ts';

/** Tests of one file. */
export interface Step {
  readonly file: string;
  readonly fingerprint: string;
  /** The titles of the tests to run. By default, all of the file's tests run. */
  readonly titles?: readonly string[];
  /** The processor time that the tests took when they were recorded. */
  readonly seconds: number;
}

interface Candidate {
  readonly recording: Recording;
  readonly batch: Batch;
  /** Tests with a lower rank are more likely to notice the change. */
  readonly rank: number;
}

/** The approximate time that it takes to load one more test file. */
const SECONDS_TO_LOAD = 0.2;

/** A batch that takes more than this many seconds never goes before quicker ones. */
const QUICK = 2;

/** We can only guess which tests reach code in another thread or process, so they get this many times the limit. */
const WITHOUT_A_RECORDING = 4;

/** A realm evaluates the text of these functions, which leaves no coverage. */
const GUEST = 'src/course/grader/realm/guest/';
const REALM = 'src/course/grader/realm/life.ts';

/**
 * Selects the tests to run for a change.
 * @param limit seconds of processor time. Tests that don't fit are left out, so a score errs on the low side
 */
export function selectSteps(change: Change, recordings: readonly Recording[], limit: number): readonly Step[] {
  const chosen = new Map<Recording, Batch[]>();
  const most = runsOnlyElsewhere(change, recordings) ? limit * WITHOUT_A_RECORDING : limit;
  let spent = 0;
  for (const { recording, batch } of (isOfPanels(change.file) ? rankPanelBatches : rankCandidates)(
    change,
    recordings,
  )) {
    const cost = batch.seconds + (chosen.has(recording) ? 0 : SECONDS_TO_LOAD);
    if (spent > 0 && spent + cost > most) continue;
    spent += cost;
    chosen.set(recording, [...(chosen.get(recording) ?? []), batch]);
  }
  return Array.from(chosen, ([{ file, fingerprint, failed }, batches]) => ({
    file,
    fingerprint,
    titles: batches.flatMap(({ titles }) => titles).filter((title) => !failed.includes(title)),
    seconds: batches.reduce((sum, { seconds }) => sum + seconds, 0),
  }));
}

/**
 * Ranks the batches that may notice a change. Tests that execute the place come first: those of its module and the
 * transcripts, and among those the quickest.
 */
function rankCandidates(change: Change, recordings: readonly Recording[]): readonly Candidate[] {
  // Modules are loaded once, so their loading was recorded only for the first test file that imports them.
  const isShared =
    change.isStatic ||
    recordings.some(({ batches }) => batches.some((batch) => batch.isSetup && executes(batch, change)));
  const isOnlyElsewhere = runsOnlyElsewhere(change, recordings);
  const folder = `${path.posix.dirname(change.file)}/`;
  const executesFolder = ({ executed }: Batch): boolean =>
    Object.keys(executed).some((file) => file.startsWith(folder));

  const candidates = recordings.flatMap((recording) => {
    const isNear = isOfModule(recording.file, change.file);
    const isLikely = isNear || recording.file.startsWith('test/transcripts/');
    const imports = findImportsCached(recording.file).has(change.file);
    const rankOf = (batch: Batch): number | undefined => {
      if (change.file.startsWith(GUEST) && REALM in batch.executed) return isLikely ? 0 : 1;
      if (executes(batch, change) || (isShared && change.file in batch.executed)) return isLikely ? 0 : 1;
      if (isShared && imports && (isNear || executesFolder(batch))) return isLikely ? 2 : 3;
      if (!batch.startsOthers || !imports) return undefined;
      if (isNear) return 4;
      if (isOnlyElsewhere) return isLikely ? 5 : 6;
      return undefined;
    };
    return recording.batches.flatMap((batch) => {
      const rank = batch.isSetup ? undefined : rankOf(batch);
      return rank === undefined ? [] : [{ recording, batch, rank }];
    });
  });
  candidates.sort((one, other) => one.rank - other.rank || one.batch.seconds - other.batch.seconds);
  return orderForVariety(candidates, change);
}

/**
 * Reorders the candidates for variety. Hundreds of tests pass through some code, and the one that tries its rare
 * branches may not be among the quickest. So those come first that execute a part of the file which none before them
 * has.
 */
function orderForVariety(candidates: readonly Candidate[], { file, original }: Change): readonly Candidate[] {
  const seen = new Uint8Array(original.length);
  const addsAny = ({ batch }: Candidate): boolean => {
    const added = (batch.executed[file] ?? []).filter(([from, to]) => seen.subarray(from, to).includes(0));
    for (const [from, to] of added) seen.fill(1, from, to);
    return added.length > 0;
  };
  const varied = candidates.filter(
    (candidate) => candidate.rank === 0 && candidate.batch.seconds < QUICK && addsAny(candidate),
  );
  return [...new Set([...varied, ...candidates])];
}

function runsOnlyElsewhere({ file }: Change, recordings: readonly Recording[]): boolean {
  return !recordings.some(({ batches }) => batches.some(({ executed }) => file in executed));
}

/** Tests mirror `src/`, so those of `src/LAYER/MODULE` are in `test/LAYER/MODULE`. */
function isOfModule(test: string, file: string): boolean {
  const [, layer, module] = file.split('/');
  return test.startsWith(`test/${layer}/${module}/`);
}

const imported = new Map<string, ReadonlySet<string>>();

function findImportsCached(test: string): ReadonlySet<string> {
  if (!imported.has(test)) imported.set(test, findDependencies(test));
  return imported.get(test)!;
}
