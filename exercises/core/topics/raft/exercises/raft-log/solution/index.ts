/**
 * Raft's log replication, on top of the election. Ongaro and Ousterhout: "In Search of an Understandable Consensus
 * Algorithm (Extended Version)" (2014), Figure 2 and sections 5.3 and 5.4.2.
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
      readonly lastLogIndex: number;
    }
  | { readonly kind: 'vote'; readonly term: number; readonly granted: boolean }
  /** Entries after `prevLogIndex`, whose entry is of `prevLogTerm`. A heartbeat has none. */
  | {
      readonly kind: 'append-entries';
      readonly term: number;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly Entry[];
      readonly leaderCommit: number;
    }
  /** The log matches the leader's through `matchIndex`. */
  | { readonly kind: 'appended'; readonly term: number; readonly matchIndex: number }
  /** The entries don't fit; perhaps those after `prevLogIndex` do. */
  | { readonly kind: 'refused'; readonly term: number; readonly prevLogIndex: number };

type VoteRequest = Extract<Message, { kind: 'request-vote' }>;
type AppendEntries = Extract<Message, { kind: 'append-entries' }>;

const HEARTBEAT = 50;
const SHORTEST_TIMEOUT = 150;
const LONGEST_TIMEOUT = 300;

export class RaftServer implements Process<Message> {
  readonly #context: Context<Message>;
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term: number;
  #votedFor: NodeId | null;
  #log: Entry[];
  /** The last committed entry, counting from 1. */
  #commitIndex = 0;
  #votes = new Set<NodeId>();
  /** Of a leader: the next entry to send to each follower, and the last one that is known to match. */
  #nextIndex = new Map<NodeId, number>();
  #matchIndex = new Map<NodeId, number>();

  constructor(context: Context<Message>) {
    this.#context = context;
    this.#term = context.store.get<number>('term') ?? 0;
    this.#votedFor = context.store.get<NodeId | null>('votedFor') ?? null;
    this.#log = context.store.get<Entry[]>('log') ?? [];
  }

  inspect(): unknown {
    return { role: this.#role, term: this.#term, log: this.#log, commitIndex: this.#commitIndex };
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
    if (message.kind === 'request-vote') return this.#answer(from, message);
    if (message.term < this.#term) return;
    switch (message.kind) {
      case 'vote':
        if (message.granted) this.#count(from);
        return;
      case 'append-entries':
        this.#stepDown(message.term);
        return this.#append(from, message);
      case 'appended':
        return this.#acknowledge(from, message.matchIndex);
      case 'refused':
        if (this.#role !== 'leader') return;
        this.#nextIndex.set(from, message.prevLogIndex + 1);
        this.#sendEntries(from);
    }
  }

  /** A client's command. Only a leader takes it. */
  async onCommand(command: string): Promise<void> {
    if (this.#role !== 'leader') return;
    const term = this.#term;
    this.#log.push({ term, command });
    const { length } = this.#log;
    this.#replicate();
    await this.#save();
    // The leader is one of the majority as soon as the entry is on its disk.
    if (this.#term === term) this.#acknowledge(this.#context.id, length);
  }

  /** Brings this log into line with the leader's. */
  async #append(
    leader: NodeId,
    { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
  ): Promise<void> {
    if (this.#termAt(prevLogIndex) !== prevLogTerm) {
      this.#context.send(leader, { kind: 'refused', term, prevLogIndex: this.#beforeTermAt(prevLogIndex) });
      return;
    }
    // Only a conflict cuts the log. An old message may hold fewer entries than have arrived since.
    const conflict = entries.findIndex((entry, offset) => this.#log[prevLogIndex + offset]?.term !== entry.term);
    if (conflict >= 0) this.#log = [...this.#log.slice(0, prevLogIndex + conflict), ...entries.slice(conflict)];
    const matchIndex = prevLogIndex + entries.length;
    // What lies beyond may be left of an earlier term.
    this.#commitIndex = Math.max(this.#commitIndex, Math.min(leaderCommit, matchIndex));
    await this.#save();
    this.#context.send(leader, { kind: 'appended', term, matchIndex });
  }

  /** Where the leader should try next: it skips a whole term that doesn't fit. */
  #beforeTermAt(length: number): number {
    if (length > this.#log.length) return this.#log.length;
    const term = this.#termAt(length);
    return this.#log.findIndex((entry) => entry.term === term);
  }

  /** So many entries are on this server's disk. */
  #acknowledge(server: NodeId, matchIndex: number): void {
    const known = Math.max(matchIndex, this.#matchIndex.get(server) ?? 0);
    this.#matchIndex.set(server, known);
    this.#nextIndex.set(server, known + 1);
    const majority = Math.floor((this.#context.peers.length + 1) / 2) + 1;
    const reached = [...this.#matchIndex.values()].sort((one, other) => other - one)[majority - 1] ?? 0;
    // An entry of an earlier term is committed by one of this term that follows it, and never by being counted (section
    // 5.4.2).
    if (this.#termAt(reached) === this.#term) this.#commitIndex = reached;
  }

  #replicate(): void {
    for (const peer of this.#context.peers) this.#sendEntries(peer);
    this.#context.setTimer(HEARTBEAT, 'heartbeat');
  }

  #sendEntries(peer: NodeId): void {
    const prevLogIndex = this.#nextIndex.get(peer)! - 1;
    this.#context.send(peer, {
      kind: 'append-entries',
      term: this.#term,
      prevLogIndex,
      prevLogTerm: this.#termAt(prevLogIndex),
      entries: this.#log.slice(prevLogIndex),
      leaderCommit: this.#commitIndex,
    });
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
      this.#context.send(peer, { kind: 'request-vote', term, lastLogTerm: this.#termAt(length), lastLogIndex: length });
  }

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
    this.#context.send(candidate, { kind: 'vote', term, granted: true });
  }

  #isUpToDate({ lastLogTerm, lastLogIndex }: VoteRequest): boolean {
    const own = this.#termAt(this.#log.length);
    return lastLogTerm === own ? lastLogIndex >= this.#log.length : lastLogTerm > own;
  }

  #count(voter: NodeId): void {
    if (this.#role !== 'candidate') return;
    this.#votes.add(voter);
    if (this.#votes.size <= (this.#context.peers.length + 1) / 2) return;
    this.#role = 'leader';
    this.#nextIndex = new Map(this.#context.peers.map((peer) => [peer, this.#log.length + 1]));
    this.#matchIndex = new Map([[this.#context.id, this.#log.length]]);
    this.#context.cancelTimer('election');
    this.#replicate();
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
    this.#context.store.set('log', this.#log);
    await this.#context.store.sync();
  }
}
