/** The reference implementation of vector clocks, which follows their definition. */

export type VectorClock = Readonly<Record<string, number>>;

export type Relation = 'before' | 'after' | 'equal' | 'concurrent';

export interface Version {
  readonly text: string;
  readonly clock: VectorClock;
}

/** A clock with more entries than this is too long for a message. */
export const FEW = 6;

export function countOf(clock: VectorClock, name: string): number {
  return clock[name] ?? 0;
}

/** Finds a process of which one clock knows more events than the other. */
export function findLead(one: VectorClock, other: VectorClock): string | undefined {
  return Object.keys(one).find((name) => countOf(one, name) > countOf(other, name));
}

export function compare(a: VectorClock, b: VectorClock): Relation {
  if (findLead(a, b)) return findLead(b, a) ? 'concurrent' : 'after';
  return findLead(b, a) ? 'before' : 'equal';
}

export function show(clock: VectorClock): string {
  const entries = Object.entries(clock).map(([name, count]) => `${name}: ${count}`);
  if (entries.length > FEW) return `a clock with ${entries.length} entries`;
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}
