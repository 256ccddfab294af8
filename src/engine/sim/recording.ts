/**
 * Digests of a run's trace at many points. Stored with the run's input, they show whether a replay gives the same run,
 * or where it begins to differ.
 */
import { SECOND, type Micros } from './time.ts';
import { TraceHash } from './trace-hash.ts';
import type { EventId, TraceView } from './trace.ts';
import { ENGINE_VERSION } from './version.ts';

/** A summary of a trace, in a few kilobytes. */
export interface Fingerprint {
  readonly steps: number;
  readonly events: number;
  /** Number of events between two digests. */
  readonly interval: number;
  /**
   * Digests of the first `interval` events, the first 2 × `interval` events and so on. The last one covers all events.
   */
  readonly hashes: readonly string[];
}

/** The point at which a repeated run begins to differ from the recorded one. */
export interface Deviation {
  /** This many events are certainly the same. */
  readonly same: EventId;
  /** Among this many events, at least one differs. Equal to `same` if one run simply continues where the other ends. */
  readonly other: EventId;
  /** The runs are the same up to `sameUntil` and are known to differ by `otherBy`. */
  readonly sameUntil: Micros;
  readonly otherBy: Micros;
}

const INTERVAL = 1_000;

/**
 * The hashes by which a repeated run is compared with this trace.
 * @param steps how many steps of the trace to cover
 */
export function fingerprintTrace(
  trace: TraceView,
  steps: number = trace.steps,
  interval: number = INTERVAL,
): Fingerprint {
  const events = trace.eventsUntil(steps);
  const hash = new TraceHash(trace);
  const hashes = pointsOf(events, interval).map((point) => {
    hash.coverTo(point);
    return hash.digest();
  });
  return { steps, events, interval, hashes };
}

/** Compares a run with a recorded one. It must have taken as many steps, or have ended. */
export function findDeviation(trace: TraceView, { steps, events, interval, hashes }: Fingerprint): Deviation | null {
  const hash = new TraceHash(trace);
  let same = 0;
  for (const [index, point] of pointsOf(events, interval).entries()) {
    if (point > trace.length) return deviation(trace, same, trace.length);
    hash.coverTo(point);
    if (hash.digest() !== hashes[index]) return deviation(trace, same, point);
    same = point;
  }
  return trace.steps < steps || trace.eventsUntil(steps) !== events ? deviation(trace, same, same) : null;
}

/** Explains the difference to a user who wanted to see the recorded run. */
export function describeDeviation({ same, other, sameUntil, otherBy }: Deviation, engine: number): string {
  const versions =
    engine === ENGINE_VERSION
      ? ''
      : `It was recorded by version ${engine} of the engine, and this is version ${ENGINE_VERSION}. `;
  if (other === same)
    return `${versions}It is the same for ${same} events, up to ${seconds(sameUntil)}, and then continues in one case and ends in the other.`;
  if (same === 0) return `${versions}It differs within its first ${other} events.`;
  return `${versions}It is the same for ${same} events, up to ${seconds(sameUntil)}; one of the next ${other - same}, up to ${seconds(otherBy)}, differs.`;
}

function deviation(trace: TraceView, same: EventId, other: EventId): Deviation {
  const timeOf = (events: number): Micros => (events === 0 ? 0 : trace.at(events - 1).time);
  return { same, other, sameUntil: timeOf(same), otherBy: timeOf(other) };
}

function pointsOf(events: EventId, interval: number): EventId[] {
  const points = Array.from({ length: Math.floor(events / interval) }, (_, index) => (index + 1) * interval);
  return points.at(-1) === events ? points : [...points, events];
}

function seconds(time: Micros): string {
  return `${(time / SECOND).toFixed(3)} s`;
}
