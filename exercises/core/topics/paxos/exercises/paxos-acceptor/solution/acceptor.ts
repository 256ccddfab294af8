/** An acceptor of Paxos. Lamport: "Paxos Made Simple" (2001), section 2.2. */
import type { Store } from 'dsim';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

/**
 * The answer to a prepare request. A promise reports the proposal of the highest ballot that the acceptor has accepted.
 */
export type Answer = { readonly isPromised: true; readonly accepted: Proposal | null } | { readonly isPromised: false };

export class Acceptor {
  readonly #store: Store;
  /** The acceptor accepts no proposal below this ballot. */
  #promised: number;
  #accepted: Proposal | null;

  /** Made when the process starts, and again after each crash. */
  constructor(store: Store) {
    this.#store = store;
    this.#promised = store.get<number>('promised') ?? 0;
    this.#accepted = store.get<Proposal | null>('accepted') ?? null;
  }

  /** Phase 1: a proposer asks for the promise to accept nothing below its ballot. */
  async prepare(ballot: number): Promise<Answer> {
    if (ballot < this.#promised) return { isPromised: false };
    this.#promised = ballot;
    const answer: Answer = { isPromised: true, accepted: this.#accepted };
    await this.#save();
    return answer;
  }

  /** Phase 2: a proposer asks the acceptor to accept its proposal. @returns whether it has */
  async accept(proposal: Proposal): Promise<boolean> {
    if (proposal.ballot < this.#promised) return false;
    // Accepting a ballot also promises it, even if its prepare request never arrived.
    this.#promised = proposal.ballot;
    this.#accepted = proposal;
    await this.#save();
    return true;
  }

  /** Saves the state. No proposer may hear of a change before it is on disk. */
  async #save(): Promise<void> {
    this.#store.set('promised', this.#promised);
    this.#store.set('accepted', this.#accepted);
    await this.#store.sync();
  }
}
