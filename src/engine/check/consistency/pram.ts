/**
 * PRAM, or pipelined RAM (Lipton and Sandberg, "PRAM: A scalable shared memory", 1988; Perrin, Mostéfaoui and Jard,
 * "Causal consistency: beyond memory", PPoPP 2016, as pipelined consistency). Each process has an order of all writes
 * and its own reads. It respects the program order of every process, and each read returns the last write of its key
 * before it. Processes may disagree about the order of writes by different processes.
 *
 * The reads of one process follow one another, so the arrows that `drawAll` draws decide this model, as they decide CM.
 * The reads of other processes don't matter. If values were written more than once, each process may match reads with
 * writes in its own way.
 */
import type { LinearizabilityBudget } from '../linearizability/check.ts';
import { chain, readsFrom } from './arrows.ts';
import { checkRegisters } from './check-registers.ts';
import { GENEROUS } from './meter.ts';
import { holdOrders, buildViewOrder } from './orders.ts';
import { Pasts } from './pasts.ts';
import { reasonOf } from './reasons.ts';
import type { RegisterHistory } from './register-history.ts';
import { readsOf, writesOf, type Registers } from './registers.ts';
import { Relation } from './relation.ts';
import { decideEach, type Judge } from './sources.ts';
import type { Consistency } from './verdict.ts';
import { drawAll } from './versions.ts';

/**
 * Checks a history of registers for PRAM consistency.
 * @throws UserError for an invalid history
 */
export function checkPram(history: RegisterHistory, budget: LinearizabilityBudget = GENEROUS): Consistency {
  return checkRegisters(history, budget, (registers, meter) => {
    holdOrders(registers, meter);
    const pasts = new Pasts(registers, meter);
    const questions = registers.sessions.map((session) => ({
      reads: readsOf(registers, session),
      judge: createJudge(registers, pasts, session),
    }));
    return decideEach(registers, questions, meter);
  });
}

function createJudge(registers: Registers, pasts: Pasts, session: readonly number[]): Judge {
  const { process } = registers.events[session[0]!]!;
  const reads = readsOf(registers, session);
  return (sources, meter) => {
    const arrows = registers.sessions.flatMap((each) => chain(each === session ? each : writesOf(registers, each)));
    const view = new Relation(registers.events.length, [...arrows, ...readsFrom(reads, sources)]);
    const contradiction = reads.length > 0 ? drawAll({ reads, sources }, view, pasts, meter) : undefined;
    if (!contradiction)
      return { orders: new Map([[String(process), buildViewOrder(registers, view, pasts, sources, reads)]]) };
    return {
      reason: reasonOf(
        registers,
        'PRAM',
        `No order that keeps to each process's own explains all that process ${process} has read.`,
        contradiction.conflict,
        process,
      ),
    };
  };
}
