/**
 * Raft's leader election. Ongaro and Ousterhout: "In Search of an
 * Understandable Consensus Algorithm (Extended Version)" (2014), Figure 2 and
 * sections 5.1, 5.2 and 5.4.1.
 */
import type { Context, NodeId, Process } from 'dsim';

/** What servers send each other. Add the fields that you need. */
export type Message =
  | { readonly kind: 'request-vote'; readonly term: number }
  | { readonly kind: 'vote'; readonly term: number; readonly granted: boolean }
  | { readonly kind: 'heartbeat'; readonly term: number };

/**
 * One server. A new one is made at each start and restart: only what is in
 * `context.store` survives a crash.
 */
export class RaftServer implements Process<Message> {
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  term = 0;
  votedFor: NodeId | null = null;
  /** The term of each log entry. */
  log: number[];

  constructor(private readonly context: Context<Message>) {
    this.log = context.store.get<number[]>('log') ?? [];
  }

  /** The server starts for the first time. */
  onStart(): void {
    throw new Error('onStart() is yours to write: wait for a leader.');
  }

  /** The server is back after a crash. */
  onRestart(): void {
    throw new Error(
      'onRestart() is yours to write: what does this server have to remember?',
    );
  }

  /** A timer from `context.setTimer(milliseconds, tag)` has fired. */
  async onTimer(tag: string): Promise<void> {
    void tag;
    throw new Error(
      'onTimer() is yours to write: run for election, or send heartbeats.',
    );
  }

  async onMessage(from: NodeId, message: Message): Promise<void> {
    void from;
    void message;
    throw new Error('onMessage() is yours to write.');
  }

  // The rest is done. Replication is another exercise: here, entries reach the
  // log from outside.

  /** A leader has appended an entry to this server's log. */
  async onCommand(): Promise<void> {
    this.log.push(this.term);
    this.context.store.set('log', this.log);
    await this.context.store.sync();
  }

  /** What the tests and the simulation panel see of this server. */
  inspect(): unknown {
    return {
      role: this.role,
      term: this.term,
      votedFor: this.votedFor,
      log: this.log,
    };
  }
}
