/**
 * Spreads the runs of one case over several jobs, its shards, and passes on the events of exactly one of them.
 *
 * A run is quiet if it passes without output or warnings, so leaving it out changes nothing that the learner reads. A
 * shard skips the others' runs until something isn't quiet, and from then on plays every run. The shard that counts is
 * the one with the first such run, or else with the last run, once the others have passed all runs before that one. So
 * its events are those of a single job, whatever the number of shards and whichever is faster.
 */
import type { ShardOrder } from './grading/shard.ts';
import type { EventSink } from './verdict-builder.ts';
import type { GradeEvent, GradeRequest, GradingOutcome } from './verdict.ts';

/** Every shard starts a program and warms it up, which soon takes longer than its share of the runs. */
const MAX_SHARDS = 8;

/** What a job needs in order to be a shard. */
export interface ShardJob {
  readonly order: ShardOrder;
  /** Cancels the job, because another shard counts. */
  readonly signal: AbortSignal;
  /** Receives the number of a run once everything before it has been quiet in this job. */
  readonly onReached: (run: number) => void;
  /** Is called when a run has failed, before it is shrunk and explained. It calls `announce` if this shard counts. */
  readonly onFailing: (announce: () => void) => void;
}

/** @param shard undefined for a job that plays all runs */
type RunShard = (sink: EventSink, shard: ShardJob | undefined) => Promise<GradingOutcome>;

/**
 * Divides the cores among the cases for which a learner waits. A solution in TypeScript gets no shards, because Node
 * reports its unhandled rejections only after the case, when no run can be named.
 * @returns the number of shards of each case that has several
 */
export function planShards(request: GradeRequest, urgent: readonly string[], cores: number): Map<string, number> {
  const { language, independentRuns = [], isolated, seed, more, record, replay } = request;
  const count = Math.min(Math.round(cores / urgent.length), MAX_SHARDS);
  const playsAllRuns = [seed, more, record, replay].every((choice) => choice === undefined);
  if (!language || isolated || !playsAllRuns || count < 2) return new Map();
  return new Map(urgent.filter((id) => independentRuns.includes(id)).map((id) => [id, count]));
}

interface RunningShard {
  readonly stop: AbortController;
  /** What this shard has to report after the start of the case, which is held back until it counts. */
  readonly reports: (() => void)[];
  /** The run that this shard reached last, or -1 before the first. */
  reached: number;
  /** Whether this shard will reach no further run, because it has ended or isn't quiet. */
  isFinal: boolean;
  outcome?: GradingOutcome;
}

/**
 * Runs a case in shards. If none of them can stand for the whole case, a single job runs it again. That happens if a
 * shard fails where the others don't, as on a faulty machine, or if a single job might have run out of time.
 * @param seconds the time limit of the whole case
 */
export async function runInShards(
  count: number,
  seconds: number,
  sink: EventSink,
  run: RunShard,
): Promise<GradingOutcome> {
  const begin = performance.now();
  const shards = Array.from({ length: count }, (): RunningShard => ({
    stop: new AbortController(),
    reports: [],
    reached: -1,
    isFinal: false,
  }));
  let chosen: RunningShard | undefined;
  let hasStarted = false;
  // All jobs begin alike, so the first shard speaks for them until the case has started.
  const beginning: EventSink = {
    handleEvent(event) {
      hasStarted = event.kind === 'case-started';
      sink.handleEvent(event);
    },
  };

  const choose = (): void => {
    const earliest = Math.min(...shards.map(({ reached }) => reached));
    const owner = shards[Math.max(earliest, 0) % count]!;
    if (chosen || !owner.isFinal || owner.reached !== earliest) return;
    // A single job needs up to the time of all shards together. A result that it might not reach would depend on the cores.
    const isInTime = (performance.now() - begin) * count < seconds * 1_000 || owner.outcome?.kind === 'timed-out';
    chosen = isInTime ? owner : undefined;
    for (const shard of shards) if (shard !== chosen) shard.stop.abort();
    for (const report of chosen?.reports ?? []) report();
  };

  const runShard = async (shard: RunningShard, index: number): Promise<void> => {
    const finalize = (): void => {
      shard.isFinal = true;
      choose();
    };
    const reportIfChosen = (report: () => void): void => {
      if (shard === chosen) return report();
      shard.reports.push(report);
      finalize();
    };
    const handleEvent = (event: GradeEvent): void => reportIfChosen(() => sink.handleEvent(event));
    const onReached = (reached: number): void => {
      shard.reached = reached;
      choose();
    };
    const order = { index, count };
    shard.outcome = await run(splitAtStart(index === 0 ? beginning : undefined, { handleEvent }), {
      order,
      signal: shard.stop.signal,
      onReached,
      onFailing: reportIfChosen,
    });
    finalize();
  };

  await Promise.all(shards.map(runShard));
  return chosen?.outcome ?? run(hasStarted ? splitAtStart(undefined, sink) : sink, undefined);
}

/** Sends a job's events through the start of its case to one sink, or drops them, and all later ones to another. */
function splitAtStart(before: EventSink | undefined, after: EventSink): EventSink {
  let present = before;
  return {
    handleEvent(event) {
      present?.handleEvent(event);
      if (event.kind === 'case-started') present = after;
    },
  };
}
