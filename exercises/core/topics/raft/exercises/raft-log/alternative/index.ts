/**
 * Raft's log replication with less bookkeeping: a new leader begins with an empty entry of its own term, and a follower
 * that refuses gets the whole log. Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm
 * (Extended Version)" (2014), Figure 2 and sections 5.3 and 5.4.2.
 */
import type { Context, NodeId, Process } from 'dsim';

export interface Entry {
  readonly term: number;
  readonly command: string;
}

/** What servers send each other. */
export type Message =
  | { readonly kind: 'request-vote'; readonly term: number; readonly lastLogTerm: number; readonly logLength: number }
  | { readonly kind: 'vote'; readonly term: number; readonly granted: boolean }
  /** Entries that follow the first `after` ones, the last of which is of `afterTerm`. Without entries, it is a heartbeat. */
  | {
      readonly kind: 'append';
      readonly term: number;
      readonly after: number;
      readonly afterTerm: number;
      readonly entries: readonly Entry[];
      readonly committed: number;
    }
  /** The first `matching` entries are the leader's. */
  | { readonly kind: 'appended'; readonly term: number; readonly matching: number }
  /** The entries don't fit; perhaps those after the first `after` ones do. */
  | { readonly kind: 'refused'; readonly term: number; readonly after: number };

type VoteRequest = Extract<Message, { kind: 'request-vote' }>;
type Append = Extract<Message, { kind: 'append' }>;

const HEARTBEAT = 50;
const SHORTEST_TIMEOUT = 150;
const LONGEST_TIMEOUT = 300;

export class RaftServer implements Process<Message> {
  readonly #context: Context<Message>;
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term: number;
  #votedFor: NodeId | null;
  #log: Entry[];
  /** How many entries are committed. */
  #committed = 0;
  #votes = new Set<NodeId>();
  /** For each follower, a leader tracks how many entries to skip when sending, and how many are known to match. */
  #next = new Map<NodeId, number>();
  #matching = new Map<NodeId, number>();

  constructor(context: Context<Message>) {
    this.#context = context;
    this.#term = context.store.get<number>('term') ?? 0;
    this.#votedFor = context.store.get<NodeId | null>('votedFor') ?? null;
    this.#log = context.store.get<Entry[]>('log') ?? [];
  }

  inspect(): unknown {
    return { role: this.#role, term: this.#term, log: this.#log, committed: this.#committed };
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
    // A server of an earlier term learns from the answer that it is behind. An answer that is late is worth nothing.
    if (message.term < this.#term) {
      if (message.kind === 'append') this.#context.send(from, { kind: 'refused', term: this.#term, after: 0 });
      return;
    }
    switch (message.kind) {
      case 'vote':
        if (message.granted) this.#count(from);
        return;
      case 'append':
        this.#stepDown(message.term);
        return this.#append(from, message);
      case 'appended':
        return this.#acknowledge(from, message.matching);
      case 'refused':
        if (this.#role !== 'leader') return;
        this.#next.set(from, message.after);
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
  async #append(leader: NodeId, { term, after, afterTerm, entries, committed }: Append): Promise<void> {
    if (after > this.#log.length || this.#termAt(after) !== afterTerm) {
      this.#context.send(leader, { kind: 'refused', term, after: 0 });
      return;
    }
    // Only a conflict cuts the log. An old message may hold fewer entries than have arrived since.
    const conflict = entries.findIndex((entry, offset) => this.#log[after + offset]?.term !== entry.term);
    if (conflict >= 0) this.#log = [...this.#log.slice(0, after + conflict), ...entries.slice(conflict)];
    const matching = after + entries.length;
    // What lies beyond may be left of an earlier term.
    this.#committed = Math.max(this.#committed, Math.min(committed, matching));
    await this.#save();
    if (this.#term === term) this.#context.send(leader, { kind: 'appended', term, matching });
  }

  /** So many entries are on this server's disk. */
  #acknowledge(server: NodeId, matching: number): void {
    if (this.#role !== 'leader') return;
    const known = Math.max(matching, this.#matching.get(server) ?? 0);
    this.#matching.set(server, known);
    this.#next.set(server, Math.max(known, this.#next.get(server) ?? 0));
    const majority = Math.floor((this.#context.peers.length + 1) / 2) + 1;
    const reached = [...this.#matching.values()].sort((one, other) => other - one)[majority - 1] ?? 0;
    // An entry of an earlier term is committed by one of this term that follows it, and never by being counted (section 5.4.2).
    if (reached > this.#committed && this.#termAt(reached) === this.#term) this.#committed = reached;
  }

  #replicate(): void {
    for (const peer of this.#context.peers) this.#sendEntries(peer);
    this.#context.setTimer(HEARTBEAT, 'heartbeat');
  }

  #sendEntries(peer: NodeId): void {
    const after = this.#next.get(peer) ?? this.#log.length;
    this.#context.send(peer, {
      kind: 'append',
      term: this.#term,
      after,
      afterTerm: this.#termAt(after),
      entries: this.#log.slice(after),
      committed: this.#committed,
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
      this.#context.send(peer, { kind: 'request-vote', term, lastLogTerm: this.#termAt(length), logLength: length });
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

  #isUpToDate({ lastLogTerm, logLength }: VoteRequest): boolean {
    const own = this.#termAt(this.#log.length);
    return lastLogTerm === own ? logLength >= this.#log.length : lastLogTerm > own;
  }

  #count(voter: NodeId): void {
    if (this.#role !== 'candidate') return;
    this.#votes.add(voter);
    if (this.#votes.size <= (this.#context.peers.length + 1) / 2) return;
    this.#role = 'leader';
    this.#next = new Map(this.#context.peers.map((peer) => [peer, this.#log.length]));
    this.#matching = new Map([[this.#context.id, this.#log.length]]);
    this.#context.cancelTimer('election');
    // Once this empty entry is committed, so is everything before it.
    void this.onCommand('');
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
