/**
 * Runs the cases of a solution in another language in two processes at a time. Such a program waits for the grader after
 * each event, and the grader for it, so one pair keeps only one core busy.
 */
import type { VerdictBuilder } from './verdict-builder.ts';
import type { GradeEvent, GradeOptions, GradeRequest, GradingOutcome } from './verdict.ts';

/** Receives the events of a run. */
export type EventSink = Pick<VerdictBuilder, 'handleEvent'>;

type Run = (request: GradeRequest, options: GradeOptions, sink: EventSink) => Promise<GradingOutcome>;

/** Later cases usually take longer, so the second process gets fewer of them. */
const FIRST_SHARE = 2 / 3;

/** Whether the cases can be split between two processes. A request for a single run can't. */
export function canSplit({ language, cases, seed, record, replay, untilFailure }: GradeRequest): boolean {
  return language !== undefined && cases.length > 2 && seed === undefined && !record && !replay && !untilFailure;
}

/**
 * Splits the cases of a request between two processes. The events come in the order of the cases, as if there were one
 * process.
 */
export async function runInTwoProcesses(
  request: GradeRequest,
  options: GradeOptions,
  sink: EventSink,
  run: Run,
): Promise<GradingOutcome> {
  const count = Math.ceil(request.cases.length * FIRST_SHARE);
  const later: GradeEvent[] = [];
  const stopping = new AbortController();
  const signal = AbortSignal.any([stopping.signal, ...(options.signal ? [options.signal] : [])]);
  const second = run(
    { ...request, cases: request.cases.slice(count) },
    { signal },
    { handleEvent: (event) => later.push(event) },
  );
  const outcome = await run({ ...request, cases: request.cases.slice(0, count) }, options, sink);
  if (outcome.kind !== 'completed') stopping.abort();
  const other = await second;
  if (outcome.kind !== 'completed') return outcome;
  // Both processes load the code. The events of loading were already passed on once.
  const begun = later.findIndex(({ kind }) => kind === 'case-started');
  if (begun >= 0) for (const event of later.slice(begun)) sink.handleEvent(event);
  return other;
}
