/**
 * Raft's leader election. Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm (Extended
 * Version)" (2014), Figure 2 and sections 5.1, 5.2 and 5.4.1.
 */
import type { Context, NodeId, Process } from 'dsim';

/** What servers send each other. */
export type Message =
  | { readonly kind: 'request-vote'; readonly term: number; readonly lastLogTerm: number; readonly logLength: number }
  | { readonly kind: 'vote'; readonly term: number; readonly granted: boolean }
  | { readonly kind: 'heartbeat'; readonly term: number };

type VoteRequest = Extract<Message, { kind: 'request-vote' }>;

const HEARTBEAT = 50;
const SHORTEST_TIMEOUT = 150;
const LONGEST_TIMEOUT = 300;

export class RaftServer implements Process<Message> {
  readonly #context: Context<Message>;
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term: number;
  #votedFor: NodeId | null;
  /** The term of each log entry. */
  readonly #log: number[];
  /** Who voted for this server in this term. A set, because the network may deliver a vote twice. */
  #votes = new Set<NodeId>();

  constructor(context: Context<Message>) {
    this.#context = context;
    this.#term = context.store.get<number>('term') ?? 0;
    this.#votedFor = context.store.get<NodeId | null>('votedFor') ?? null;
    this.#log = context.store.get<number[]>('log') ?? [];
  }

  inspect(): unknown {
    return { role: this.#role, term: this.#term, votedFor: this.#votedFor, log: this.#log };
  }

  onStart(): void {
    this.#waitForLeader();
  }

  onRestart(): void {
    this.#waitForLeader();
  }

  async onTimer(tag: string): Promise<void> {
    if (tag === 'heartbeat') this.#sendHeartbeats();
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
      case 'heartbeat':
        if (message.term === this.#term) this.#stepDown(message.term);
    }
  }

  /** A leader has appended an entry to this server's log. */
  async onCommand(): Promise<void> {
    this.#log.push(this.#term);
    this.#context.store.set('log', this.#log);
    await this.#context.store.sync();
  }

  /**
   * The vote is on disk before anyone is asked for theirs: after a crash, this server must not vote again in this term.
   */
  async #runForElection(): Promise<void> {
    const { id, peers } = this.#context;
    const term = this.#term + 1;
    this.#role = 'candidate';
    this.#term = term;
    this.#votedFor = id;
    this.#votes = new Set([id]);
    this.#waitForLeader();
    await this.#save();
    const request: VoteRequest = {
      kind: 'request-vote',
      term,
      lastLogTerm: this.#log.at(-1) ?? 0,
      logLength: this.#log.length,
    };
    for (const peer of peers) this.#context.send(peer, request);
  }

  /** Votes once per term, for the first candidate with an up-to-date log, and saves the vote before answering. */
  async #answer(candidate: NodeId, request: VoteRequest): Promise<void> {
    const { term } = request;
    const isFree = this.#votedFor === null || this.#votedFor === candidate;
    if (term < this.#term || !isFree || !this.#isUpToDate(request)) {
      this.#context.send(candidate, { kind: 'vote', term: this.#term, granted: false });
      return;
    }
    this.#votedFor = candidate;
    this.#waitForLeader();
    await this.#save();
    // By now this server may be in a later term. The vote was for this one.
    this.#context.send(candidate, { kind: 'vote', term, granted: true });
  }

  /** The later last term wins; between equal terms, the longer log. */
  #isUpToDate({ lastLogTerm, logLength }: VoteRequest): boolean {
    const own = this.#log.at(-1) ?? 0;
    return lastLogTerm === own ? logLength >= this.#log.length : lastLogTerm > own;
  }

  #count(voter: NodeId): void {
    if (this.#role !== 'candidate') return;
    this.#votes.add(voter);
    if (this.#votes.size <= (this.#context.peers.length + 1) / 2) return;
    this.#role = 'leader';
    this.#context.cancelTimer('election');
    this.#sendHeartbeats();
  }

  #sendHeartbeats(): void {
    for (const peer of this.#context.peers) this.#context.send(peer, { kind: 'heartbeat', term: this.#term });
    this.#context.setTimer(HEARTBEAT, 'heartbeat');
  }

  #stepDown(term: number): void {
    // A later term alone leaves a running timer as it is, or a refused candidate could keep delaying the others.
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
    this.#context.setTimer(SHORTEST_TIMEOUT + random() * (LONGEST_TIMEOUT - SHORTEST_TIMEOUT), 'election');
  }

  async #save(): Promise<void> {
    this.#context.store.set('term', this.#term);
    this.#context.store.set('votedFor', this.#votedFor);
    await this.#context.store.sync();
  }
}
