/**
 * Writes down only decisions. After a crash, it calls the services again to learn what they did. The keys are the same, so
 * nothing is done twice.
 */
import type { Store } from 'dsim';

type Action = 'charge' | 'refund' | 'reserve' | 'release' | 'ship' | 'deduct';
type Call = (action: Action, order: string, key: string) => Promise<'done' | 'refused'>;
type Outcome = 'completed' | 'cancelled';

/** Each order's decision: null while it goes forward, and then 'completed' or the compensations that cancel it. */
type Decisions = Record<string, null | readonly Action[] | 'completed'>;

const UNDO: Partial<Record<Action, Action>> = { charge: 'refund', reserve: 'release' };

export class Orchestrator {
  private readonly decisions: Decisions;
  private readonly running: Record<string, Promise<Outcome>> = {};

  constructor(
    private readonly call: Call,
    private readonly store: Store,
  ) {
    this.decisions = store.get<Decisions>('decisions') ?? {};
  }

  async place(order: string): Promise<Outcome> {
    return (this.running[order] ??= this.work(order));
  }

  async recover(): Promise<void> {
    for (const order of Object.keys(this.decisions)) await this.place(order);
  }

  private async work(order: string): Promise<Outcome> {
    if (this.decisions[order] === undefined) await this.decide(order, null);
    if (this.decisions[order] === null) await this.decide(order, await this.goForward(order));
    const decision = this.decisions[order];
    if (decision === 'completed') return 'completed';
    for (const action of decision ?? []) await this.insist(action, order);
    return 'cancelled';
  }

  private async goForward(order: string): Promise<readonly Action[] | 'completed'> {
    const compensations: Action[] = [];
    for (const action of ['charge', 'reserve', 'ship', 'deduct'] as const) {
      if ((await this.insist(action, order)) === 'refused') return compensations;
      const undo = UNDO[action];
      if (undo) compensations.unshift(undo);
    }
    return 'completed';
  }

  private async decide(order: string, decision: Decisions[string]): Promise<void> {
    this.decisions[order] = decision;
    this.store.set('decisions', this.decisions);
    await this.store.sync();
  }

  private insist(action: Action, order: string): Promise<'done' | 'refused'> {
    return this.call(action, order, `${action}:${order}`).catch(() => this.insist(action, order));
  }
}
