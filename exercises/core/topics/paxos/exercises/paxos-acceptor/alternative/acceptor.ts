/** This acceptor keeps all state in the store, which reads at once and loses unsynced writes in a crash. */
import type { Store } from 'dsim';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

export type Answer = { readonly isPromised: true; readonly accepted: Proposal | null } | { readonly isPromised: false };

export class Acceptor {
  constructor(private readonly store: Store) {}

  prepare(ballot: number): Promise<Answer> {
    // A second request for the same ballot is a copy of the first, which has been answered.
    if (!this.raise(ballot, false)) return Promise.resolve({ isPromised: false });
    const accepted = this.store.get<Proposal>('last') ?? null;
    return this.store.sync().then(() => ({ isPromised: true, accepted }));
  }

  accept(proposal: Proposal): Promise<boolean> {
    if (!this.raise(proposal.ballot, true)) return Promise.resolve(false);
    this.store.set('last', proposal);
    return this.store.sync().then(() => true);
  }

  private raise(ballot: number, mayBeEqual: boolean): boolean {
    const lowest = this.store.get<number>('lowest') ?? -1;
    if (ballot < lowest || (ballot === lowest && !mayBeEqual)) return false;
    this.store.set('lowest', ballot);
    return true;
  }
}
