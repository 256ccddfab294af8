/**
 * Causal consistency in its three variants, by the patterns that violate each: Bouajjani, Enea, Guerraoui and Hamza,
 * "On verifying causal consistency" (POPL 2017), sections 3 and 5. Causal order is the transitive closure of session
 * order and reads-from.
 *
 * - CC: the causal past of each read explains it.
 * - CCv (causal convergence): also, all processes share one order of all writes that explains the reads.
 * - CM (causal memory, Ahamad et al. 1995): also, each process has one order of its causal past that explains all its
 *   reads.
 *
 * CCv and CM are both stronger than CC, and neither implies the other. If a value was written to a key more than once,
 * a variant holds if it holds for some way to match reads with writes.
 */
import type { LinearizabilityBudget } from '../linearizability/check.ts';
import { chain, readsFrom } from './arrows.ts';
import { checkRegisters } from './check-registers.ts';
import { GENEROUS, type Meter } from './meter.ts';
import { holdOrders, buildViewOrder, buildWholeOrder } from './orders.ts';
import { Pasts } from './pasts.ts';
import { buildConflict, reasonOf, findPath } from './reasons.ts';
import { nameOfRegister, type RegisterHistory } from './register-history.ts';
import { INITIAL, OPEN, readsOf, type Registers, type ReadSources } from './registers.ts';
import { Relation, type RelationEdge } from './relation.ts';
import { decideSources, type Judge, type SourcesJudgment } from './sources.ts';
import type { Consistency, ViolationReason } from './verdict.ts';
import { findCycle, drawAll, drawOnce, initialConflict } from './versions.ts';

export type CausalVariant = 'CC' | 'CCv' | 'CM';

/**
 * Checks a history of registers for a variant of causal consistency.
 * @throws UserError for an invalid history
 */
export function checkCausal(
  history: RegisterHistory,
  variant: CausalVariant,
  budget: LinearizabilityBudget = GENEROUS,
): Consistency {
  return checkRegisters(history, budget, (registers, meter) => {
    holdOrders(registers, meter);
    const { reads, judge } = new CausalQuestion(registers, variant, meter);
    return decideSources(registers, reads, judge, meter);
  });
}

class CausalQuestion {
  readonly reads: readonly number[];
  private readonly registers: Registers;
  private readonly pasts: Pasts;
  private readonly applied: Pasts;
  private readonly variant: CausalVariant;
  private readonly sessionArrows: readonly RelationEdge[];

  constructor(registers: Registers, variant: CausalVariant, meter: Meter) {
    this.registers = registers;
    this.pasts = new Pasts(registers, meter);
    this.applied = variant === 'CC' ? this.pasts : new Pasts(registers, meter);
    this.variant = variant;
    this.reads = readsOf(registers, [...registers.events.keys()]);
    this.sessionArrows = registers.sessions.flatMap(chain);
  }

  readonly judge: Judge = (sources, meter) => {
    const causal = new Relation(this.registers.events.length, [
      ...this.sessionArrows,
      ...readsFrom(this.reads, sources),
    ]);
    const reason = this.weakPattern(causal, sources, meter);
    if (reason) return { reason };
    switch (this.variant) {
      case 'CC':
        return { orders: new Map([['', buildWholeOrder(this.registers, causal, sources)]]) };
      case 'CCv':
        return this.judgeConvergence(causal, sources, meter);
      case 'CM':
        return this.judgeMemory(causal, sources, meter);
    }
  };

  /** Patterns that violate all three variants. */
  private weakPattern(causal: Relation, sources: ReadSources, meter: Meter): ViolationReason | undefined {
    const { registers, pasts } = this;
    const order = causal.order();
    if (!order)
      return reasonOf(
        registers,
        'CyclicCO',
        'Some operations are each a cause of the next, in a circle.',
        findCycle(causal).conflict,
      );
    pasts.compute(causal, order, meter);
    for (const read of this.reads) {
      const source = sources[read]!;
      const { key } = registers.events[read]!;
      const initial = initialConflict(causal, pasts, read, source, causal.count, meter);
      if (initial)
        return reasonOf(
          registers,
          'WriteCOInitRead',
          `A read finds nothing in ${nameOfRegister(key)}, although a write to it is among its causes.`,
          initial.conflict,
        );
      if (source === INITIAL || source === OPEN) continue;
      const other = pasts.rivals(read, source, pasts, meter).find((rival) => pasts.has(rival, source));
      if (other === undefined) continue;
      const conflict = buildConflict(causal, [
        ...findPath(causal, source, other),
        { from: other, to: source, kind: 'overwritten', via: read },
      ]);
      return reasonOf(
        registers,
        'WriteCORead',
        `A read of ${nameOfRegister(key)} gives a value that was written over among its causes.`,
        conflict,
      );
    }
    return undefined;
  }

  /**
   * The arbitration order must contain causal order. Also, of all writes of a key that a read sees, the one it returns
   * must come last.
   */
  private judgeConvergence(causal: Relation, sources: ReadSources, meter: Meter): SourcesJudgment {
    const contradiction = drawOnce({ reads: this.reads, sources }, causal, this.pasts, this.applied, meter);
    if (!contradiction) return { orders: new Map([['', buildWholeOrder(this.registers, causal, sources)]]) };
    return {
      reason: reasonOf(
        this.registers,
        'CyclicCF',
        'Processes saw writes of a key in different orders: no one order of the writes explains all reads.',
        contradiction.conflict,
      ),
    };
  }

  private judgeMemory(causal: Relation, sources: ReadSources, meter: Meter): SourcesJudgment {
    const { registers, pasts, applied } = this;
    const orders = new Map<string, readonly number[]>();
    for (const session of registers.sessions) {
      const { process } = registers.events[session[0]!]!;
      const reads = readsOf(registers, session);
      const view = causal.copy();
      const contradiction = reads.length > 0 ? drawAll({ reads, sources }, view, applied, meter, pasts) : undefined;
      if (contradiction) {
        const pattern = contradiction.isInitial ? 'WriteHBInitRead' : 'CyclicHB';
        return {
          reason: reasonOf(
            registers,
            pattern,
            `No order of its causes explains all that process ${process} has read.`,
            contradiction.conflict,
            process,
          ),
        };
      }
      orders.set(String(process), buildViewOrder(registers, view, applied, sources, reads));
    }
    return { orders };
  }
}
