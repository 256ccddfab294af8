/**
 * The four session guarantees of Terry et al., "Session guarantees for weakly consistent replicated data" (PDIS 1994),
 * in terms of visibility and arbitration (Burckhardt, "Principles of eventual consistency", 2014; Viotti and Vukolić,
 * "Consistency in non-transactional distributed storage systems", ACM Computing Surveys 2016). A client can't see
 * replicas. It can only tell whether, for each process, there are
 *
 * - an order of all writes, in which its replicas apply them, and
 * - for each of its reads, the set of writes that had reached the replica,
 *
 * such that each read returns the last write of its key in that set, or nothing if there is none, and
 *
 * - read your writes: a read sees the earlier writes of its process;
 * - monotonic reads: a read sees what earlier reads of its process saw;
 * - monotonic writes: a read that sees a write also sees the earlier writes of the same process, ordered before it;
 * - writes follow reads: a read that sees a write also sees what the writer had read before, ordered before it.
 *
 * Each process may have its own order of writes, so both PRAM and causal memory imply each guarantee.
 *
 * A single read says little about the order of writes, so two assumptions make the checks useful. For the first two
 * guarantees, the writes of one process to one key are ordered as it wrote them; if versions could swap places, almost
 * every read could be explained. For the last two, a read sees what earlier reads of its process saw; a process that
 * switches replicas each time would otherwise learn nothing about their order. That second assumption must not blame
 * writers for a plain violation of monotonic reads. So it covers a process's reads only up to the first that no order
 * of the writes makes monotonic.
 */
import type { LinearizabilityBudget } from '../linearizability/check.ts';
import { chain, ownWrites, readsFrom, versionChains, writesAfterReads } from './arrows.ts';
import { checkRegisters } from './check-registers.ts';
import { GENEROUS, type Meter } from './meter.ts';
import { findMonotonicReads } from './monotonic-reads.ts';
import { holdOrders, buildVersionOrder } from './orders.ts';
import { Pasts } from './pasts.ts';
import { reasonOf } from './reasons.ts';
import type { RegisterHistory } from './register-history.ts';
import { readsOf, writesOf, type Registers } from './registers.ts';
import { Relation, type RelationEdge } from './relation.ts';
import { decideEach, decideSources, type Judge } from './sources.ts';
import type { Consistency } from './verdict.ts';
import { drawOnce } from './versions.ts';

export const SESSION_GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;
export type SessionGuarantee = (typeof SESSION_GUARANTEES)[number];

interface Definition {
  /** The reads of a session that the guarantee constrains. */
  readonly readsOf: (registers: Registers, session: readonly number[]) => readonly number[];
  /** What those reads see besides the write they returned, and which writes must be in order. */
  readonly arrowsOf: (registers: Registers, session: readonly number[]) => readonly RelationEdge[];
  readonly messageOf: (process: number) => string;
}

const DEFINITIONS: Readonly<Record<SessionGuarantee, Definition>> = {
  'read-your-writes': {
    readsOf,
    arrowsOf: (registers, session) => [...versionChains(registers), ...ownWrites(registers, session)],
    messageOf: (process) => `Process ${process} does not see what it has written itself.`,
  },
  'monotonic-reads': {
    readsOf,
    arrowsOf: (registers, session) => [...versionChains(registers), ...chain(readsOf(registers, session))],
    messageOf: (process) => `Process ${process} goes back to something older than what it has read.`,
  },
  'monotonic-writes': {
    readsOf: findMonotonicReads,
    arrowsOf: (registers, session) => [
      ...registers.sessions.flatMap((each) => chain(writesOf(registers, each))),
      ...chain(readsOf(registers, session)),
    ],
    messageOf: (process) => `Process ${process} sees writes in another order than their writer's.`,
  },
  'writes-follow-reads': {
    readsOf: findMonotonicReads,
    arrowsOf: (registers) => registers.sessions.flatMap((each) => writesAfterReads(registers, each)),
    messageOf: (process) => `Process ${process} sees a write, but not before it what its writer had read.`,
  },
};

/**
 * Checks a history of registers for one session guarantee.
 * @throws UserError for an invalid history
 */
export function checkSession(
  history: RegisterHistory,
  guarantee: SessionGuarantee,
  budget: LinearizabilityBudget = GENEROUS,
): Consistency {
  return checkRegisters(history, budget, (registers, meter) => {
    holdOrders(registers, meter);
    const pasts = { seen: new Pasts(registers, meter), applied: new Pasts(registers, meter) };
    const views = registers.sessions.map((session) => new View(registers, pasts, guarantee, session));
    return guarantee === 'writes-follow-reads'
      ? decideTogether(registers, views, meter)
      : decideEach(registers, views, meter);
  });
}

/** All processes must agree on what the writers had read, so their views are decided together. */
function decideTogether(registers: Registers, views: readonly View[], meter: Meter): Consistency {
  const judge: Judge = (sources, limited) => {
    const orders = new Map<string, readonly number[]>();
    for (const view of views) {
      const judged = view.judge(sources, limited);
      if ('reason' in judged) return judged;
      for (const [process, order] of judged.orders) orders.set(process, order);
    }
    return { orders };
  };
  return decideSources(registers, readsOf(registers, [...registers.events.keys()]), judge, meter);
}

/** The reads of one process, and what it may have seen. */
class View {
  readonly reads: readonly number[];
  private readonly registers: Registers;
  private readonly pasts: { readonly seen: Pasts; readonly applied: Pasts };
  private readonly guarantee: SessionGuarantee;
  private readonly session: readonly number[];

  constructor(registers: Registers, pasts: View['pasts'], guarantee: SessionGuarantee, session: readonly number[]) {
    this.registers = registers;
    this.pasts = pasts;
    this.guarantee = guarantee;
    this.session = session;
    this.reads = DEFINITIONS[guarantee].readsOf(registers, session);
  }

  readonly judge: Judge = (sources, meter) => {
    const { registers, reads } = this;
    const { process } = registers.events[this.session[0]!]!;
    const { arrowsOf, messageOf } = DEFINITIONS[this.guarantee];
    const known = this.guarantee === 'writes-follow-reads' ? [...registers.events.keys()] : reads;
    const relation = new Relation(registers.events.length, [
      ...arrowsOf(registers, this.session),
      ...readsFrom(known, sources),
    ]);
    const contradiction = drawOnce({ reads, sources }, relation, this.pasts.seen, this.pasts.applied, meter);
    if (!contradiction)
      return { orders: new Map([[String(process), buildVersionOrder(registers, relation, sources, reads)]]) };
    return { reason: reasonOf(registers, this.guarantee, messageOf(process), contradiction.conflict, process) };
  };
}
