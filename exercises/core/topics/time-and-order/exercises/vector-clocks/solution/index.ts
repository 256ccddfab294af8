/** Vector clocks: Fidge (1988) and Mattern (1989). */

/** How many events of each process are known. A process that isn't mentioned has none. */
export type VectorClock = Readonly<Record<string, number>>;

export type Relation = 'before' | 'after' | 'equal' | 'concurrent';

/** What somebody has written, and the clock of that edit. */
export interface Version {
  readonly text: string;
  readonly clock: VectorClock;
}

/** The clock of one process. */
export class ProcessClock {
  readonly #name: string;
  #clock: VectorClock = {};

  constructor(name: string) {
    this.#name = name;
  }

  tick(): VectorClock {
    this.#clock = { ...this.#clock, [this.#name]: countOf(this.#clock, this.#name) + 1 };
    return this.#clock;
  }

  receive(sent: VectorClock): VectorClock {
    const known = Object.entries(sent).map(
      ([name, count]) => [name, Math.max(count, countOf(this.#clock, name))] as const,
    );
    this.#clock = { ...this.#clock, ...Object.fromEntries(known) };
    return this.tick();
  }
}

export function compare(a: VectorClock, b: VectorClock): Relation {
  const [aKnowsMore, bKnowsMore] = [isAhead(a, b), isAhead(b, a)];
  if (aKnowsMore && bKnowsMore) return 'concurrent';
  if (aKnowsMore) return 'after';
  return bKnowsMore ? 'before' : 'equal';
}

export function reconcile(versions: readonly Version[]): Version[] {
  const isReplaced = ({ clock }: Version) => versions.some((other) => compare(other.clock, clock) === 'after');
  const isCopy = ({ clock }: Version, index: number) =>
    versions.slice(0, index).some((other) => compare(other.clock, clock) === 'equal');
  return versions.filter((version, index) => !isReplaced(version) && !isCopy(version, index));
}

/** Whether one clock knows of an event that the other doesn't know of. */
function isAhead(one: VectorClock, other: VectorClock): boolean {
  return Object.entries(one).some(([name, count]) => count > countOf(other, name));
}

function countOf(clock: VectorClock, name: string): number {
  return clock[name] ?? 0;
}
