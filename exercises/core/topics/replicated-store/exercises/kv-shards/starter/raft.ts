/**
 * Raft under a state machine. Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm (Extended
 * Version)" (2014), Figure 2 and sections 7 and 8. Ongaro's dissertation has ReadIndex in section 6.4.
 */
import type { Context, NodeId, Process } from 'dsim';

export interface StateMachine<Result> {
  apply(command: string): Result;
  snapshot(): string;
  restore(state: string): void;
}

/** The state after the first `length` entries, the last of which is of `term`. */
export interface Snapshot {
  readonly length: number;
  readonly term: number;
  readonly state: string;
}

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
      /** How many reads the leader has begun. The answer repeats it, and so confirms the leader for those reads. */
      readonly round: number;
    }
  /** For a follower that needs entries which the leader no longer has. */
  | { readonly kind: 'install-snapshot'; readonly term: number; readonly snapshot: Snapshot; readonly round: number }
  /** The log matches the leader's through `matchIndex`. */
  | { readonly kind: 'appended'; readonly term: number; readonly matchIndex: number; readonly round: number }
  /** The entries don't fit; perhaps those after `prevLogIndex` do. */
  | { readonly kind: 'refused'; readonly term: number; readonly prevLogIndex: number };

type VoteRequest = Extract<Message, { kind: 'request-vote' }>;
type InstallSnapshot = Extract<Message, { kind: 'install-snapshot' }>;
type AppendEntries = Extract<Message, { kind: 'append-entries' }>;

const HEARTBEAT = 50;
const SHORTEST_TIMEOUT = 150;
const LONGEST_TIMEOUT = 300;
const ENTRIES_PER_SNAPSHOT = 20;

export class RaftServer<Result> implements Process<Message> {
  readonly #context: Context<Message>;
  readonly #machine: StateMachine<Result>;
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term: number;
  #votedFor: NodeId | null;
  #snapshot: Snapshot;
  /** The entries after the snapshot. Positions and lengths everywhere else count from the very first entry. */
  #log: Entry[];
  /** The last committed entry, which has also been applied. */
  #commitIndex: number;
  #votes = new Set<NodeId>();
  /** Of a leader: the next entry to send to each follower, and the last one that is known to match. */
  #nextIndex = new Map<NodeId, number>();
  #matchIndex = new Map<NodeId, number>();
  /** Of a leader: its latest round, and the latest one that each server has confirmed. */
  #round = 0;
  #confirmed = new Map<NodeId, number>();
  /** Of a leader: the writes that wait, by the position of their entry, and the reads, by their round. */
  readonly #proposals = new Map<number, (result: Result | undefined) => void>();
  readonly #reads = new Map<number, (isSafe: boolean) => void>();

  constructor(context: Context<Message>, machine: StateMachine<Result>) {
    this.#context = context;
    this.#machine = machine;
    this.#term = context.store.get<number>('term') ?? 0;
    this.#votedFor = context.store.get<NodeId | null>('votedFor') ?? null;
    this.#log = context.store.get<Entry[]>('log') ?? [];
    this.#snapshot = context.store.get<Snapshot>('snapshot') ?? { length: 0, term: 0, state: machine.snapshot() };
    this.#commitIndex = this.#snapshot.length;
    machine.restore(this.#snapshot.state);
  }

  inspect(): unknown {
    return {
      role: this.#role,
      term: this.#term,
      snapshot: this.#snapshot.length,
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
    if (message.kind === 'request-vote') return this.#answer(from, message);
    if (message.term < this.#term) return;
    switch (message.kind) {
      case 'vote':
        if (message.granted) await this.#count(from);
        return;
      case 'append-entries':
        this.#stepDown(message.term);
        return this.#append(from, message);
      case 'install-snapshot':
        this.#stepDown(message.term);
        return this.#install(from, message);
      case 'appended':
        if (this.#role !== 'leader') return;
        this.#confirmed.set(from, Math.max(message.round, this.#confirmed.get(from) ?? 0));
        return this.#acknowledge(from, message.matchIndex);
      case 'refused':
        if (this.#role !== 'leader') return;
        this.#nextIndex.set(from, message.prevLogIndex + 1);
        this.#sendEntries(from);
    }
  }

  /**
   * Replicates a command, and returns what the state machine made of it. Undefined if this server isn't the leader, or
   * stops being it first. Then the command may still be committed later.
   */
  async propose(command: string): Promise<Result | undefined> {
    if (this.#role !== 'leader') return undefined;
    const applied = new Promise<Result | undefined>((resolve) => this.#proposals.set(this.#length + 1, resolve));
    await this.#add(command);
    return applied;
  }

  /** Waits until the state machine has everything that was committed before this call. False if it can't know. */
  async readIndex(): Promise<boolean> {
    if (this.#role !== 'leader') return false;
    this.#confirmed.set(this.#context.id, ++this.#round);
    this.#replicate();
    return new Promise((resolve) => this.#reads.set(this.#round, resolve));
  }

  /** Adds an entry to the leader's log. */
  async #add(command: string): Promise<void> {
    const term = this.#term;
    this.#log.push({ term, command });
    const length = this.#length;
    this.#replicate();
    await this.#save();
    // The leader is one of the majority as soon as the entry is on its disk.
    if (this.#term === term) this.#acknowledge(this.#context.id, length);
  }

  /** Brings this log into line with the leader's. */
  async #append(
    leader: NodeId,
    { term, prevLogIndex, prevLogTerm, entries, leaderCommit, round }: AppendEntries,
  ): Promise<void> {
    const { length: start } = this.#snapshot;
    // What the snapshot covers is committed, so it matches the log of every leader.
    if (prevLogIndex >= start && this.#termAt(prevLogIndex) !== prevLogTerm) {
      this.#context.send(leader, { kind: 'refused', term, prevLogIndex: this.#beforeTermAt(prevLogIndex) });
      return;
    }
    // Only a conflict cuts the log. An old message may hold fewer entries than have arrived since.
    const conflict = entries.findIndex(
      (entry, offset) => prevLogIndex + offset >= start && this.#termAt(prevLogIndex + offset + 1) !== entry.term,
    );
    if (conflict >= 0) this.#log = [...this.#log.slice(0, prevLogIndex + conflict - start), ...entries.slice(conflict)];
    const matchIndex = prevLogIndex + entries.length;
    // What lies beyond may be left of an earlier term.
    this.#commit(Math.min(leaderCommit, matchIndex));
    await this.#save();
    this.#context.send(leader, { kind: 'appended', term, matchIndex, round });
  }

  async #install(leader: NodeId, { term, snapshot, round }: InstallSnapshot): Promise<void> {
    // A delayed snapshot must not undo what has been applied since.
    if (snapshot.length > this.#commitIndex) {
      this.#compact(snapshot);
      this.#machine.restore(snapshot.state);
      this.#commitIndex = snapshot.length;
    }
    await this.#save();
    this.#context.send(leader, { kind: 'appended', term, matchIndex: snapshot.length, round });
  }

  /** Replaces the start of the log. Entries that follow the snapshot stay, because they may have been acknowledged. */
  #compact(snapshot: Snapshot): void {
    this.#log = this.#termAt(snapshot.length) === snapshot.term ? this.#entriesAfter(snapshot.length) : [];
    this.#snapshot = snapshot;
    // The next sync takes both to the disk together.
    this.#context.store.set('snapshot', snapshot);
    this.#context.store.set('log', this.#log);
  }

  /** Where the leader should try next: it skips a whole term that doesn't fit. */
  #beforeTermAt(length: number): number {
    if (length > this.#length) return this.#length;
    const term = this.#termAt(length);
    return (
      this.#snapshot.length +
      Math.max(
        0,
        this.#log.findIndex((entry) => entry.term === term),
      )
    );
  }

  /** So many entries are on this server's disk. */
  #acknowledge(server: NodeId, matchIndex: number): void {
    const known = Math.max(matchIndex, this.#matchIndex.get(server) ?? 0);
    this.#matchIndex.set(server, known);
    this.#nextIndex.set(server, known + 1);
    const reached = this.#reachedByMajority(this.#matchIndex);
    // An entry of an earlier term is committed by one of this term that follows it, and never by being counted (section
    // 5.4.2).
    if (this.#termAt(reached) === this.#term) this.#commit(reached);
    this.#releaseReads();
  }

  #commit(length: number): void {
    while (this.#commitIndex < length) {
      const { command } = this.#log[this.#commitIndex++ - this.#snapshot.length]!;
      if (command === '') continue;
      const result = this.#machine.apply(command);
      this.#proposals.get(this.#commitIndex)?.(result);
      this.#proposals.delete(this.#commitIndex);
    }
    if (this.#commitIndex - this.#snapshot.length >= ENTRIES_PER_SNAPSHOT)
      this.#compact({
        length: this.#commitIndex,
        term: this.#termAt(this.#commitIndex),
        state: this.#machine.snapshot(),
      });
  }

  #releaseReads(): void {
    // Until it has committed an entry of its own term, a leader doesn't know how much its predecessors committed.
    if (this.#termAt(this.#commitIndex) !== this.#term) return;
    const confirmed = this.#reachedByMajority(this.#confirmed);
    for (const [round, resolve] of this.#reads) {
      if (round > confirmed) return;
      resolve(true);
      this.#reads.delete(round);
    }
  }

  /** The highest number that a majority of the servers has reached. */
  #reachedByMajority(numbers: ReadonlyMap<NodeId, number>): number {
    const majority = Math.floor((this.#context.peers.length + 1) / 2) + 1;
    return [...numbers.values()].sort((one, other) => other - one)[majority - 1] ?? 0;
  }

  #replicate(): void {
    for (const peer of this.#context.peers) this.#sendEntries(peer);
    this.#context.setTimer(HEARTBEAT, 'heartbeat');
  }

  #sendEntries(peer: NodeId): void {
    const prevLogIndex = this.#nextIndex.get(peer)! - 1;
    if (prevLogIndex < this.#snapshot.length) {
      this.#context.send(peer, {
        kind: 'install-snapshot',
        term: this.#term,
        snapshot: this.#snapshot,
        round: this.#round,
      });
      return;
    }
    this.#context.send(peer, {
      kind: 'append-entries',
      term: this.#term,
      prevLogIndex,
      prevLogTerm: this.#termAt(prevLogIndex),
      entries: this.#entriesAfter(prevLogIndex),
      leaderCommit: this.#commitIndex,
      round: this.#round,
    });
  }

  get #length(): number {
    return this.#snapshot.length + this.#log.length;
  }

  #entriesAfter(length: number): Entry[] {
    return this.#log.slice(length - this.#snapshot.length);
  }

  /** The term of the last entry in a log of this length; 0 if this server doesn't know it. */
  #termAt(length: number): number {
    if (length === this.#snapshot.length) return this.#snapshot.term;
    return this.#log[length - this.#snapshot.length - 1]?.term ?? 0;
  }

  // The election.

  async #runForElection(): Promise<void> {
    const { id, peers } = this.#context;
    const term = this.#term + 1;
    this.#role = 'candidate';
    this.#term = term;
    this.#votedFor = id;
    this.#votes = new Set([id]);
    this.#waitForLeader();
    await this.#save();
    const length = this.#length;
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
    const own = this.#termAt(this.#length);
    return lastLogTerm === own ? lastLogIndex >= this.#length : lastLogTerm > own;
  }

  async #count(voter: NodeId): Promise<void> {
    if (this.#role !== 'candidate') return;
    this.#votes.add(voter);
    if (this.#votes.size <= (this.#context.peers.length + 1) / 2) return;
    this.#role = 'leader';
    this.#nextIndex = new Map(this.#context.peers.map((peer) => [peer, this.#length + 1]));
    this.#matchIndex = new Map([[this.#context.id, this.#length]]);
    this.#confirmed = new Map();
    this.#context.cancelTimer('election');
    // The no-op entry commits what earlier leaders have left, without waiting for a client's write.
    await this.#add('');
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
    // The next leader may put other commands at the positions that these wait for.
    for (const resolve of this.#proposals.values()) resolve(undefined);
    for (const resolve of this.#reads.values()) resolve(false);
    this.#proposals.clear();
    this.#reads.clear();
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
