/** An acceptor of Paxos. Lamport: "Paxos Made Simple" (2001), section 2.2. */
import type { Store } from 'dsim';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

/**
 * The answer to a prepare request. A promise reports the proposal of the
 * highest ballot that the acceptor has accepted.
 */
export type Answer =
  | { readonly isPromised: true; readonly accepted: Proposal | null }
  | { readonly isPromised: false };

export class Acceptor {
  /** Made when the process starts, and again after each crash. */
  constructor(store: Store) {
    void store;
  }

  /** Phase 1: asks for a promise to accept nothing below this ballot. */
  async prepare(ballot: number): Promise<Answer> {
    void ballot;
    // It promises everything to everybody, and has nothing to tell.
    return { isPromised: true, accepted: null };
  }

  /**
   * Phase 2: a proposer asks the acceptor to accept its proposal.
   * @returns whether it has
   */
  async accept(proposal: Proposal): Promise<boolean> {
    void proposal;
    return true;
  }
}
