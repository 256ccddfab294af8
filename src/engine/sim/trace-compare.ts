/** Finds the first event at which two runs differ, and how. */
import { emptyRow, type EventId, type EventRow, type TraceEvent, type TraceView } from './trace.ts';

/** One difference between two events. `path` leads to it, such as `payload`, `message`, `term`. */
export interface Difference {
  readonly path: readonly string[];
  readonly one: unknown;
  readonly other: unknown;
}

export interface TracePosition {
  readonly event: TraceEvent;
  readonly step: number;
}

export interface TraceComparison {
  /** Number of events at the beginning that are the same. This is also the id of the first event that differs. */
  readonly common: EventId;
  /** The last complete step that is the same in both. */
  readonly commonSteps: number;
  /** The first event that differs; null if the trace ends before it. Both are null if the traces are the same. */
  readonly one: TracePosition | null;
  readonly other: TracePosition | null;
  /** How the two events differ, if both exist; at most MAX_DIFFERENCES. */
  readonly differences: readonly Difference[];
}

export const MAX_DIFFERENCES = 16;

/** Compares by value. What two forks of a run share is skipped quickly. */
export function compareTraces(one: TraceView, other: TraceView): TraceComparison {
  const common = countCommon(one, other);
  const left = momentOf(one, common);
  const right = momentOf(other, common);
  return {
    common,
    commonSteps: Math.min(wholeSteps(one, common), wholeSteps(other, common)),
    one: left,
    other: right,
    differences: left && right ? listDifferences(left, right) : [],
  };
}

function countCommon(one: TraceView, other: TraceView): EventId {
  const length = Math.min(one.length, other.length);
  const [row, otherRow] = [emptyRow(), emptyRow()];
  let id = one.sharedWith(other);
  let step = id > 0 ? one.stepOf(id - 1) : 0;
  for (; id < length; id++) {
    one.read(id, row);
    other.read(id, otherRow);
    if (!sameRow(row, otherRow)) return id;
    // An event doesn't say itself whether a step begins with it.
    const begins = beginsWith(one, step + 1, id);
    if (begins !== beginsWith(other, step + 1, id)) return id;
    if (begins) step++;
  }
  return length;
}

function beginsWith(trace: TraceView, step: number, id: EventId): boolean {
  return step <= trace.steps && trace.firstEvent(step) === id;
}

function sameRow(row: EventRow, other: EventRow): boolean {
  return (
    row.time === other.time &&
    row.code === other.code &&
    row.node === other.node &&
    row.cause === other.cause &&
    row.target === other.target &&
    row.arrivesAt === other.arrivesAt &&
    sameValue(row.detail, other.detail)
  );
}

/** Deep equality of plain data. A key with the value undefined counts as missing. */
export function sameValue(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) {
    return Number.isNaN(one) && Number.isNaN(other);
  }
  if (Array.isArray(one) || Array.isArray(other)) {
    return (
      Array.isArray(one) &&
      Array.isArray(other) &&
      one.length === other.length &&
      one.every((value, index) => sameValue(value, other[index]))
    );
  }
  return sameObject(one as PlainObject, other as PlainObject);
}

type PlainObject = Readonly<Record<string, unknown>>;

function sameObject(one: PlainObject, other: PlainObject): boolean {
  for (const key of Object.keys(one)) if (!sameValue(one[key], other[key])) return false;
  for (const key of Object.keys(other)) if (one[key] === undefined && other[key] !== undefined) return false;
  return true;
}

function momentOf(trace: TraceView, id: EventId): TracePosition | null {
  return id < trace.length ? { event: trace.at(id), step: trace.stepOf(id) } : null;
}

function wholeSteps(trace: TraceView, events: EventId): number {
  if (events === trace.length) return trace.steps;
  return trace.stepOf(events) - 1;
}

/** The differences between two events. Payloads are only compared if the events are of the same kind. */
export function listDifferences(one: TracePosition, other: TracePosition): Difference[] {
  const differences: Difference[] = [];
  const compare = (name: string, left: unknown, right: unknown): void => collect([name], left, right, differences);
  compare('kind', one.event.kind, other.event.kind);
  compare('node', one.event.node, other.event.node);
  compare('time', one.event.time, other.event.time);
  compare('cause', one.event.cause, other.event.cause);
  compare('step', one.step, other.step);
  if (one.event.kind === other.event.kind) compare('payload', one.event.payload, other.event.payload);
  return differences;
}

function collect(path: readonly string[], one: unknown, other: unknown, differences: Difference[]): void {
  if (differences.length === MAX_DIFFERENCES || sameValue(one, other)) return;
  if (!isBranch(one) || !isBranch(other) || Array.isArray(one) !== Array.isArray(other)) {
    differences.push({ path, one, other });
    return;
  }
  for (const key of new Set([...Object.keys(one), ...Object.keys(other)]))
    collect([...path, key], one[key], other[key], differences);
}

function isBranch(value: unknown): value is PlainObject {
  return typeof value === 'object' && value !== null;
}
