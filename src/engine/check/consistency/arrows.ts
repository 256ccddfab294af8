/** Arrows that follow directly from a history of registers. */
import { readsOf, writesOf, type Registers, type ReadSources } from './registers.ts';
import type { RelationEdge } from './relation.ts';

/** Links each event to the next one. */
export function chain(events: readonly number[]): RelationEdge[] {
  return events.slice(1).map((to, index) => ({ from: events[index]!, to, kind: 'session' }));
}

/** The arrows from each write to the reads that returned its value. */
export function readsFrom(reads: readonly number[], sources: ReadSources): RelationEdge[] {
  return reads.flatMap((to) => (sources[to]! >= 0 ? [{ from: sources[to]!, to, kind: 'reads-from' as const }] : []));
}

/** The arrows that put each process's writes to a key in program order. */
export function versionChains(registers: Registers): RelationEdge[] {
  return registers.sessions.flatMap((session) => {
    const last = new Map<string, number>();
    return writesOf(registers, session).flatMap((to): RelationEdge[] => {
      const { key } = registers.events[to]!;
      const from = last.get(key);
      last.set(key, to);
      return from === undefined ? [] : [{ from, to, kind: 'session' }];
    });
  });
}

/** The arrows from each process's last write of a key to its later reads of that key. */
export function ownWrites({ events }: Registers, session: readonly number[]): RelationEdge[] {
  const last = new Map<string, number>();
  return session.flatMap((event): RelationEdge[] => {
    const { key, isWrite } = events[event]!;
    if (isWrite) last.set(key, event);
    const from = last.get(key);
    return isWrite || from === undefined ? [] : [{ from, to: event, kind: 'session' }];
  });
}

/** The arrows from each read of a process to the writes that it makes afterwards. */
export function writesAfterReads(registers: Registers, session: readonly number[]): RelationEdge[] {
  let last: number | undefined;
  const toWrites = session.flatMap((event): RelationEdge[] => {
    if (!registers.events[event]!.isWrite) last = event;
    return last === undefined || last === event ? [] : [{ from: last, to: event, kind: 'session' }];
  });
  return [...chain(readsOf(registers, session)), ...toWrites];
}
