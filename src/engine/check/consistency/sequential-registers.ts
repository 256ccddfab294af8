/**
 * Sequential consistency of registers. If it is known which write each read returned, some arrows hold in every valid
 * order. They show most violations as a cycle, and guide the search through the rest (Gibbons and Korach 1997; Zennou,
 * Bouajjani, Enea and Erradi, "Gradual consistency checking", CAV 2019).
 */
import type { LinearizabilityBudget } from '../linearizability/check.ts';
import { chain, readsFrom } from './arrows.ts';
import { checkRegisters } from './check-registers.ts';
import { GENEROUS, type Meter } from './meter.ts';
import type { Guide } from './order-search.ts';
import { Pasts } from './pasts.ts';
import { reasonOf } from './reasons.ts';
import { registersByKey, type RegisterHistory } from './register-history.ts';
import { INITIAL, OPEN, readsOf, writesOf, type Registers, type ReadSources } from './registers.ts';
import { Relation } from './relation.ts';
import { findOrder, searchSequential } from './sequential.ts';
import { decideSources, type Judge } from './sources.ts';
import type { Consistency } from './verdict.ts';
import { drawAll, drawArrow, type VersionCycle } from './versions.ts';

/** The share of all moves for matching reads with writes, and again for a search with the most likely matching. */
const SHARE = 0.25;

/**
 * Checks a history of registers for sequential consistency.
 * @throws UserError for an invalid history
 */
export function checkSequentialRegisters(
  history: RegisterHistory,
  budget: LinearizabilityBudget = GENEROUS,
): Consistency {
  return checkRegisters(history, budget, (registers, meter) => {
    const question = new TotalOrder(registers, new Pasts(registers, meter));
    const drawn = meter.attempt(SHARE * budget.moves, (limited) =>
      decideSources(registers, question.reads, question.judge, limited),
    );
    if (drawn?.kind === 'violated') return drawn;
    const guideBy = (sources: ReadSources) => [
      new RegisterGuide(registers, history.length, sources, question.relationOf(sources, meter)),
    ];
    const sure = sureSources(registers);
    const { likely } = question;
    if (likely?.some((source, event) => source !== sure[event])) {
      const order = meter.attempt(SHARE * budget.moves, (limited) =>
        findOrder(registersByKey, history, limited, guideBy(likely)),
      );
      if (order) return { kind: 'holds', orders: new Map([['', order]]) };
    }
    return searchSequential(registersByKey, history, meter, guideBy(sure));
  });
}

/** Matches the reads whose value was written only once. */
function sureSources({ events }: Registers): ReadSources {
  return Int32Array.from(events, ({ candidates }) => (candidates.length === 1 ? candidates[0]! : OPEN));
}

/**
 * Draws the arrows that hold in every total order: between writes, and from reads to the writes that overwrite what
 * they returned.
 */
class TotalOrder {
  readonly reads: readonly number[];
  /** The most likely write for each read, as far as the arrows tell. */
  likely: ReadSources | undefined;
  private readonly registers: Registers;
  private readonly pasts: Pasts;

  constructor(registers: Registers, pasts: Pasts) {
    this.registers = registers;
    this.pasts = pasts;
    this.reads = readsOf(registers, [...registers.events.keys()]);
  }

  readonly judge: Judge = (sources, meter) => {
    const relation = this.given(sources);
    const contradiction = this.draw(relation, sources, meter);
    if (contradiction)
      return {
        reason: reasonOf(
          this.registers,
          'cycle',
          'Each of these operations has to come before the next, in a circle.',
          contradiction.conflict,
        ),
      };
    this.likely = sources.slice();
    return { orders: new Map() };
  };

  /** All arrows that follow from a matching of reads with writes. The matching must not lead to a cycle. */
  relationOf(sources: ReadSources, meter: Meter): Relation {
    const relation = this.given(sources);
    this.draw(relation, sources, meter);
    return relation;
  }

  private given(sources: ReadSources): Relation {
    return new Relation(this.registers.events.length, [
      ...this.registers.sessions.flatMap(chain),
      ...readsFrom(this.reads, sources),
    ]);
  }

  private draw(relation: Relation, sources: ReadSources, meter: Meter): VersionCycle | undefined {
    const reads = this.reads.filter((read) => sources[read] !== OPEN);
    const overwriters = new Overwriters(this.registers, reads, sources);
    for (;;) {
      const contradiction = drawAll({ reads, sources }, relation, this.pasts, meter);
      if (contradiction || !overwriters.draw(relation, this.pasts, meter)) return contradiction;
    }
  }
}

/**
 * Draws arrows from each read to the writes that overwrite what it returned: the first one of each process is enough.
 */
class Overwriters {
  private readonly registers: Registers;
  private readonly sources: ReadSources;
  private readonly reads: readonly number[];
  /** Per key, the writes of each process in program order. */
  private readonly writes = new Map<string, readonly number[][]>();
  private readonly drawn = new Set<number>();

  constructor(registers: Registers, reads: readonly number[], sources: ReadSources) {
    this.registers = registers;
    this.sources = sources;
    this.reads = lastReads(registers, reads, sources);
    for (const session of registers.sessions) {
      for (const [key, ofKey] of Map.groupBy(writesOf(registers, session), (write) => registers.events[write]!.key))
        this.writes.set(key, [...(this.writes.get(key) ?? []), ofKey]);
    }
  }

  /** @returns whether it drew any arrow */
  draw(relation: Relation, pasts: Pasts, meter: Meter): boolean {
    const before = relation.count;
    for (const read of this.reads) {
      const source = this.sources[read]!;
      for (const writes of this.writes.get(this.registers.events[read]!.key) ?? []) {
        meter.spend(4);
        const first = source === INITIAL ? writes[0]! : findFirstWriteAfter(writes, source, pasts);
        if (first === undefined || this.drawn.has(read * relation.size + first)) continue;
        this.drawn.add(read * relation.size + first);
        drawArrow(
          relation,
          {
            from: read,
            to: first,
            kind: 'read-before',
            since: relation.count,
            ...(source === INITIAL ? {} : { via: source }),
          },
          meter,
        );
      }
    }
    return relation.count > before;
  }
}

/** The last of one process's reads that returned the same write; the earlier ones precede it. */
function lastReads({ events }: Registers, reads: readonly number[], sources: ReadSources): number[] {
  return [
    ...new Map(
      reads.map((read) => [JSON.stringify([events[read]!.process, events[read]!.key, sources[read]]), read]),
    ).values(),
  ];
}

/** The first of a process's writes that comes after another write. All later ones then come after it, too. */
function findFirstWriteAfter(writes: readonly number[], source: number, pasts: Pasts): number | undefined {
  let low = 0;
  let high = writes.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (pasts.has(writes[middle]!, source)) high = middle;
    else low = middle + 1;
  }
  return writes[low];
}

/**
 * Lets an operation come next if the arrows allow it. A write must also wait until all readers of the key's previous
 * value have read it.
 */
class RegisterGuide implements Guide {
  private readonly registers: Registers;
  private readonly sources: ReadSources;
  private readonly relation: Relation;
  /** The event of each operation, if it has one. */
  private readonly eventOf: Int32Array;
  /** Per event, how many of its predecessors aren't placed yet. */
  private readonly missing: Int32Array;
  /** Per write, how many of its reads aren't placed yet. For initial values, the same per key. */
  private readonly unread: Int32Array;
  private readonly unreadAtFirst = new Map<string, number>();
  /** The writes of each key that are placed, in order. */
  private readonly written = new Map<string, number[]>();
  /** Whether any read may have returned a write. */
  private readonly isWanted: Uint8Array;

  constructor(registers: Registers, operations: number, sources: ReadSources, relation: Relation) {
    const { events } = registers;
    this.registers = registers;
    this.sources = sources;
    this.relation = relation;
    this.eventOf = new Int32Array(operations).fill(-1);
    this.missing = new Int32Array(events.length);
    this.unread = new Int32Array(events.length);
    this.isWanted = new Uint8Array(events.length);
    events.forEach(({ id, key, candidates }, event) => {
      this.eventOf[id] = event;
      relation.forEachFrom(event, (to) => this.missing[to]!++);
      this.count(key, sources[event]!, 1);
      for (const candidate of candidates) if (candidate !== INITIAL) this.isWanted[candidate] = 1;
    });
  }

  allows(operation: number): boolean {
    const number = this.eventOf[operation]!;
    const event = this.registers.events[number];
    if (!event) return true;
    if (this.missing[number]! > 0) return false;
    if (!event.isWrite) return true;
    const last = this.written.get(event.key)?.at(-1);
    const unread = last === undefined ? (this.unreadAtFirst.get(event.key) ?? 0) : this.unread[last]!;
    return unread === 0 && (event.isKnown || this.isWanted[number] === 1);
  }

  take(operation: number): void {
    const number = this.eventOf[operation]!;
    const event = this.registers.events[number];
    if (!event) return;
    this.relation.forEachFrom(number, (to) => this.missing[to]!--);
    this.count(event.key, this.sources[number]!, -1);
    if (!event.isWrite) return;
    const written = this.written.get(event.key);
    if (written) written.push(number);
    else this.written.set(event.key, [number]);
  }

  putBack(operation: number): void {
    const number = this.eventOf[operation]!;
    const event = this.registers.events[number];
    if (!event) return;
    this.relation.forEachFrom(number, (to) => this.missing[to]!++);
    this.count(event.key, this.sources[number]!, 1);
    if (event.isWrite) this.written.get(event.key)!.pop();
  }

  private count(key: string, source: number, change: number): void {
    if (source === INITIAL) this.unreadAtFirst.set(key, (this.unreadAtFirst.get(key) ?? 0) + change);
    else if (source !== OPEN) this.unread[source]! += change;
  }
}
