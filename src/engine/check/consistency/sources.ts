/**
 * Matches each read with the write whose value it returned. If every value was written to a key only once, the value
 * identifies the write. Otherwise there are choices, and a model holds if it holds for some choice. Deciding that is
 * NP-hard (Gibbons and Korach, "Testing shared memories", SIAM Journal on Computing 1997; for causal consistency
 * Bouajjani et al., POPL 2017, section 4), so it takes a budget. Each pattern that rules out a choice involves few
 * reads, and no choice that matches these reads the same way is tried again.
 */
import { SourceChoices } from './choices.ts';
import type { Meter } from './meter.ts';
import { narrow } from './narrow.ts';
import { OPEN, type Registers, type ReadSources } from './registers.ts';
import type { Consistency, OrderEdge, Orders, ViolationReason } from './verdict.ts';

/** Why a matching of reads with writes is impossible, or the orders that explain it. */
export type SourcesJudgment = { readonly reason: ViolationReason } | { readonly orders: Orders };

/**
 * Judges a history in which some reads are matched with writes. A reason holds no matter how the reads outside it are
 * matched.
 */
export type Judge = (sources: ReadSources, meter: Meter) => SourcesJudgment;

/** The most moves for collecting a reason against each choice. */
const REASON_MOVES = 1_000_000;
const FIRST_READS = 16;

/** Decides several independent questions, each about its own reads, one after another. */
export function decideEach(
  registers: Registers,
  questions: readonly { readonly reads: readonly number[]; readonly judge: Judge }[],
  meter: Meter,
): Consistency {
  const orders = new Map<string, readonly number[]>();
  for (const { reads, judge } of questions) {
    const verdict = decideSources(registers, reads, judge, meter);
    if (verdict.kind !== 'holds') return verdict;
    for (const [name, order] of verdict.orders) orders.set(name, order);
  }
  return { kind: 'holds', orders };
}

/**
 * Decides whether the reads can be matched with writes in a way that the judge accepts. A violation among some reads is
 * a violation among all, so this starts with a few reads and adds more: small patterns are found early.
 * @param reads those whose sources matter to the judge, each with at least one candidate, the earliest first
 */
export function decideSources(registers: Registers, reads: readonly number[], judge: Judge, meter: Meter): Consistency {
  const sure = reads.filter((read) => registers.events[read]!.candidates.length === 1);
  const parts = [sure];
  for (let count = FIRST_READS; parts.at(-1)!.length < reads.length; count *= 2) parts.push(reads.slice(0, count));
  let orders: Orders | undefined;
  for (const part of parts) {
    const search = new SourceSearch(registers, part, judge, meter);
    orders = search.run();
    if (!orders)
      return {
        kind: 'violated',
        reason: search.sureReason ?? explainUnmatchableReads(registers, search.readsOfReasons(), judge, meter),
      };
  }
  return { kind: 'holds', orders: orders! };
}

class SourceSearch {
  /** Why the model is violated for every choice, if a single pattern shows it. */
  sureReason: ViolationReason | undefined;
  private readonly registers: Registers;
  private readonly reads: readonly number[];
  private readonly judge: Judge;
  private readonly meter: Meter;
  /** Reads with several candidates, and the variable number of each. */
  private readonly unsure: readonly number[];
  private readonly variables: ReadonlyMap<number, number>;
  private readonly sources: ReadSources;
  private readonly reasons: ViolationReason[] = [];

  constructor(registers: Registers, reads: readonly number[], judge: Judge, meter: Meter) {
    this.registers = registers;
    this.reads = reads;
    this.judge = judge;
    this.meter = meter;
    this.unsure = reads.filter((read) => this.candidatesOf(read).length > 1);
    this.variables = new Map(this.unsure.map((read, variable) => [read, variable]));
    this.sources = new Int32Array(registers.events.length).fill(OPEN);
    for (const read of reads) if (!this.variables.has(read)) this.sources[read] = this.candidatesOf(read)[0]!;
  }

  /**
   * Tries ways to match reads with writes.
   * @returns the orders for a choice that satisfies the model; undefined if there is none
   */
  run(): Orders | undefined {
    const sure = this.look();
    if ('reason' in sure) {
      this.sureReason = sure.reason;
      return undefined;
    }
    if (this.unsure.length === 0) return sure.orders;
    const choices = new SourceChoices(
      this.unsure.map((read) => this.candidatesOf(read).length),
      (moves) => this.meter.spend(moves),
    );
    for (let values = choices.next(); values; values = choices.next()) {
      this.unsure.forEach((read, variable) => (this.sources[read] = this.candidatesOf(read)[values[variable]!]!));
      const judged = this.look();
      if ('orders' in judged) return judged.orders;
      this.reasons.push(judged.reason);
      const involved = this.unsureReadsOf(judged.reason);
      if (involved.length === 0) {
        this.sureReason = judged.reason;
        return undefined;
      }
      choices.exclude(involved.map((read) => [this.variables.get(read)!, values[this.variables.get(read)!]!]));
    }
    return undefined;
  }

  /** The reads that appear in the reasons found so far. */
  readsOfReasons(): readonly number[] {
    const found = new Set(this.reasons.flatMap(listMatchedReads));
    return this.reads.filter((read) => found.has(this.registers.events[read]!.id));
  }

  operationsOfReasons(): readonly number[] {
    return this.reasons.flatMap(({ operations }) => operations);
  }

  private look(): SourcesJudgment {
    this.meter.states++;
    this.meter.spend(this.registers.events.length);
    return this.judge(this.sources, this.meter);
  }

  private unsureReadsOf(reason: ViolationReason): readonly number[] {
    const ids = new Set(listMatchedReads(reason));
    return this.unsure.filter((read) => ids.has(this.registers.events[read]!.id));
  }

  private candidatesOf(read: number): readonly number[] {
    return this.registers.events[read]!.candidates;
  }
}

/** The reads for which a reason depends on the write they returned. */
function listMatchedReads({ edges, support }: ViolationReason): number[] {
  return [...edges, ...support].flatMap(({ from, to, kind, via }) => {
    if (kind === 'reads-from') return [to];
    return kind === 'read-before' && via === undefined ? [from] : [];
  });
}

/** Finds a small set of reads that can't all be matched with writes, and what rules out each way to match them. */
function explainUnmatchableReads(
  registers: Registers,
  reads: readonly number[],
  judge: Judge,
  meter: Meter,
): ViolationReason {
  const core = narrow(
    reads,
    (part, limited) => new SourceSearch(registers, part, judge, limited).run() === undefined,
    meter,
  );
  const speaking = meter.attempt(REASON_MOVES, (limited) => {
    const search = new SourceSearch(registers, core, judge, limited);
    search.run();
    return search.operationsOfReasons();
  });
  const id = (event: number) => registers.events[event]!.id;
  const edges = core.flatMap((read) =>
    registers.events[read]!.candidates.flatMap((from): OrderEdge[] =>
      from >= 0 ? [{ from: id(from), to: id(read), kind: 'may-read' }] : [],
    ),
  );
  const operations = new Set([...core.map(id), ...edges.map(({ from }) => from), ...(speaking ?? [])]);
  return {
    pattern: 'no-sources',
    message: 'Values were written more than once, and whichever of the writes each read has read, the model is broken.',
    operations: [...operations].sort((one, other) => one - other),
    edges,
    support: [],
  };
}
