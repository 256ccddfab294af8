/**
 * Raft's log replication, on top of the election. Ongaro and Ousterhout: "In
 * Search of an Understandable Consensus Algorithm (Extended Version)" (2014),
 * Figure 2 and sections 5.3 and 5.4.2.
 */
import type { Context, NodeId, Process } from 'dsim';

export interface Entry {
  readonly term: number;
  readonly command: string;
}

/** What servers send each other. */
export type Message =
  | {
      readonly kind: 'request-vote';
      readonly term: number;
      readonly lastLogTerm: number;
      readonly logLength: number;
    }
  | { readonly kind: 'vote'; readonly term: number; readonly granted: boolean }
  /**
   * A heartbeat so far. Add the fields that you need, and messages for the
   * answers.
   */
  | { readonly kind: 'append'; readonly term: number };

type VoteRequest = Extract<Message, { kind: 'request-vote' }>;

const HEARTBEAT = 50;
const SHORTEST_TIMEOUT = 150;
const LONGEST_TIMEOUT = 300;

export class RaftServer implements Process<Message> {
  readonly #context: Context<Message>;
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term: number;
  #votedFor: NodeId | null;
  readonly #log: Entry[];
  /** The last committed entry, counting from 1. */
  readonly #commitIndex = 0;
  #votes = new Set<NodeId>();

  constructor(context: Context<Message>) {
    this.#context = context;
    this.#term = context.store.get<number>('term') ?? 0;
    this.#votedFor = context.store.get<NodeId | null>('votedFor') ?? null;
    this.#log = context.store.get<Entry[]>('log') ?? [];
  }

  inspect(): unknown {
    return {
      role: this.#role,
      term: this.#term,
      log: this.#log,
      commitIndex: this.#commitIndex,
    };
  }

  onStart(): void {
    this.#waitForLeader();
  }

  onRestart(): void {
    this.#waitForLeader();
  }

  async onTimer(tag: string): Promise<void> {
    if (tag === 'heartbeat') this.#replicate();
    else await this.#runForElection();
  }

  async onMessage(from: NodeId, message: Message): Promise<void> {
    if (message.term > this.#term) this.#stepDown(message.term);
    switch (message.kind) {
      case 'request-vote':
        return this.#answer(from, message);
      case 'vote':
        if (message.granted && message.term === this.#term) this.#count(from);
        return;
      case 'append':
        if (message.term === this.#term) this.#stepDown(message.term);
      // Yours to write: bring this log into line with the leader's, and answer.
    }
  }

  /** A client's command. Only a leader takes it. */
  async onCommand(command: string): Promise<void> {
    // Yours to write: how does it get into the logs of the others, and when is
    // it committed?
    void command;
  }

  #replicate(): void {
    for (const peer of this.#context.peers)
      this.#context.send(peer, { kind: 'append', term: this.#term });
    this.#context.setTimer(HEARTBEAT, 'heartbeat');
  }

  /** The term of the last entry in a log of this length. */
  #termAt(length: number): number {
    return this.#log[length - 1]?.term ?? 0;
  }

  // The election, as in the exercise before.

  async #runForElection(): Promise<void> {
    const { id, peers } = this.#context;
    const term = this.#term + 1;
    this.#role = 'candidate';
    this.#term = term;
    this.#votedFor = id;
    this.#votes = new Set([id]);
    this.#waitForLeader();
    await this.#save();
    const { length } = this.#log;
    for (const peer of peers)
      this.#context.send(peer, {
        kind: 'request-vote',
        term,
        lastLogTerm: this.#termAt(length),
        logLength: length,
      });
  }

  async #answer(candidate: NodeId, request: VoteRequest): Promise<void> {
    const { term } = request;
    const isFree = this.#votedFor === null || this.#votedFor === candidate;
    if (term < this.#term || !isFree || !this.#isUpToDate(request)) {
      this.#context.send(candidate, {
        kind: 'vote',
        term: this.#term,
        granted: false,
      });
      return;
    }
    this.#votedFor = candidate;
    this.#waitForLeader();
    await this.#save();
    this.#context.send(candidate, { kind: 'vote', term, granted: true });
  }

  #isUpToDate({ lastLogTerm, logLength }: VoteRequest): boolean {
    const own = this.#termAt(this.#log.length);
    return lastLogTerm === own
      ? logLength >= this.#log.length
      : lastLogTerm > own;
  }

  #count(voter: NodeId): void {
    if (this.#role !== 'candidate') return;
    this.#votes.add(voter);
    if (this.#votes.size <= (this.#context.peers.length + 1) / 2) return;
    this.#role = 'leader';
    this.#context.cancelTimer('election');
    this.#replicate();
  }

  #stepDown(term: number): void {
    // A later term alone leaves a running timer as it is, or a refused
    // candidate could keep delaying the others.
    const restartsTimer = term === this.#term || this.#role === 'leader';
    if (term > this.#term) {
      this.#term = term;
      this.#votedFor = null;
    }
    this.#role = 'follower';
    this.#context.cancelTimer('heartbeat');
    if (restartsTimer) this.#waitForLeader();
  }

  #waitForLeader(): void {
    const { random } = this.#context;
    this.#context.setTimer(
      SHORTEST_TIMEOUT + random() * (LONGEST_TIMEOUT - SHORTEST_TIMEOUT),
      'election',
    );
  }

  async #save(): Promise<void> {
    this.#context.store.set('term', this.#term);
    this.#context.store.set('votedFor', this.#votedFor);
    this.#context.store.set('log', this.#log);
    await this.#context.store.sync();
  }
}
