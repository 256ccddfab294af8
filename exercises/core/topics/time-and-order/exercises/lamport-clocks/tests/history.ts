import type { Grading } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';

export interface Timestamp {
  readonly counter: number;
  readonly process: number;
}

export interface Happening {
  readonly process: number;
  readonly kind: 'tick' | 'receive';
  /** When the event began, in milliseconds. */
  readonly at: number;
  /** The life of the process to which the event belongs. */
  readonly life: number;
  /** The event's vector clock: entry p counts the events of process p that happened before it, itself included. */
  readonly vector: readonly number[];
  /** The event's timestamp, and when the clock returned it. Both are missing if the process crashed first. */
  stamp?: Timestamp;
  stampedAt?: number;
}

type Stamped = Required<Happening>;

/**
 * All that happened in a run. Vector clocks say exactly what happened before what, so they judge the Lamport clocks.
 */
export class History {
  readonly events: Happening[] = [];
  private readonly latest: number[][];
  private readonly lives: number[];

  constructor(processes: number) {
    this.latest = Array.from({ length: processes }, () => new Array<number>(processes).fill(0));
    this.lives = new Array<number>(processes).fill(0);
  }

  /** Adds the next event of a process; the receipt of a message happens after its sending. */
  add(process: number, at: number, sending?: Happening): Happening {
    const vector = this.latest[process]!.map((count, other) => Math.max(count, sending?.vector[other] ?? 0));
    vector[process]! += 1;
    this.latest[process] = vector;
    const event: Happening = { process, kind: sending ? 'receive' : 'tick', at, life: this.lives[process]!, vector };
    this.events.push(event);
    return event;
  }

  /** Restarts a process. An event that had no timestamp at the crash was never seen, so it doesn't count. */
  restart(process: number): void {
    this.lives[process]! += 1;
    const last = this.events.findLast((event) => event.process === process && event.stamp !== undefined);
    this.latest[process] = this.latest.map((_, other) => last?.vector[other] ?? 0);
  }

  /** Finds an event that has no timestamp, although its process was still running `patience` milliseconds later. */
  overdue(patience: number): Happening | undefined {
    return this.events.find(
      (event) =>
        event.stamp === undefined &&
        this.events.some(
          ({ process, life, at }) => process === event.process && life === event.life && at > event.at + patience,
        ),
    );
  }

  /**
   * Finds the first event whose timestamp isn't above that of an event before it, and the latest such event: nothing
   * happened between the two.
   */
  disorder(): readonly [Stamped, Stamped] | undefined {
    const stamped = this.events.filter((event): event is Stamped => event.stamp !== undefined);
    for (const [index, b] of stamped.entries()) {
      const a = stamped
        .slice(0, index)
        .findLast((event) => happenedBefore(event, b) && event.stamp.counter >= b.stamp.counter);
      if (a) return [a, b];
    }
    return undefined;
  }
}

function happenedBefore(a: Happening, b: Happening): boolean {
  return a.vector[a.process]! <= b.vector[a.process]!;
}

/** Checks that the learner's clock has returned a timestamp, and returns it. */
export function expectTimestamp(t: Grading, value: unknown, method: string): Timestamp {
  const { counter, process } = (value ?? {}) as Partial<Timestamp>;
  if (typeof counter === 'number' && typeof process === 'number') return value as Timestamp;
  return t.expect.fail(`${method}() didn’t return a timestamp.`, {
    expected: { counter: 'number', process: 'number' },
    actual: value,
    evidence: [cite.failure(findLast(t, 'return', method), 'not a timestamp')],
  });
}
