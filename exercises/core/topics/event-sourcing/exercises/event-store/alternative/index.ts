/** An event store for any kind of thing: gift cards, bookings, bank accounts. */
import type { Store } from 'dsim';

/** Something that has happened. What it holds beside these two is up to the model. */
export interface Event {
  readonly type: string;
  /** Events have changed their shape over the years. This says which one it is: 1, 2, 3 … */
  readonly format: number;
}

/** What the model makes of events. To the store it is plain data. */
export type State = unknown;
export type Command = unknown;

/** The business: all of it is given, and none of it is yours to write. */
export interface Model {
  /** Goes up with each deployment that changes `evolve`. */
  readonly release: number;
  /** The format that `evolve` understands, which is also the one that `decide` writes. */
  readonly format: number;
  /** Before the first event. */
  readonly initial: State;
  /** The state after one more event. */
  evolve(state: State, event: Event): State;
  /** What comes of a command: no events if it is refused. It takes a few milliseconds, since it asks other services. */
  decide(state: State, command: Command): Promise<readonly Event[]>;
  /** Turns an event into the next format: 1 into 2, or 2 into 3. */
  upcast(event: Event): Event;
}

export interface Recorded {
  /** Its place in the whole store: 1, 2, 3 … */
  readonly position: number;
  readonly stream: string;
  /** Its place in its stream: 1, 2, 3 … */
  readonly version: number;
  readonly event: Event;
}

export interface Loaded {
  /** How many events the stream has. */
  readonly version: number;
  readonly state: State;
}

/** A state that was computed from the first `version` events of a stream. */
type Computed = Loaded;

/**
 * Answers from memory. readAll() hands out events up to the last finished sync, so readers never wait for the disk.
 * Commands for one stream wait for each other.
 */
export class EventStore {
  private readonly log: Recorded[];
  private readonly states = new Map<string, Computed>();
  private readonly queues = new Map<string, Promise<unknown>>();
  private saved: number;

  constructor(
    private readonly store: Store,
    private readonly model: Model,
  ) {
    this.log = store.get<Recorded[]>('log') ?? [];
    this.saved = this.log.length;
  }

  async append(stream: string, expected: number, events: readonly Event[]): Promise<boolean> {
    if (this.streamOf(stream).length !== expected) return false;
    for (const [index, event] of events.entries())
      this.log.push({ position: this.log.length + 1, stream, version: expected + index + 1, event });
    const length = this.log.length;
    this.store.set('log', this.log);
    await this.store.sync();
    this.saved = Math.max(this.saved, length);
    return true;
  }

  load(stream: string): Promise<Loaded> {
    const known = this.states.get(stream) ?? { version: 0, state: this.model.initial };
    const events = this.streamOf(stream);
    const state = events
      .slice(known.version)
      .reduce((sum, { event }) => this.model.evolve(sum, this.today(event)), known.state);
    const loaded = { version: events.length, state };
    this.states.set(stream, loaded);
    return Promise.resolve(loaded);
  }

  handle(stream: string, command: Command): Promise<readonly Event[]> {
    const turn = (this.queues.get(stream) ?? Promise.resolve()).then(() => this.work(stream, command));
    this.queues.set(stream, turn);
    return turn;
  }

  private async work(stream: string, command: Command): Promise<readonly Event[]> {
    const { version, state } = await this.load(stream);
    const events = await this.model.decide(state, command);
    // Another caller may have appended to the stream meanwhile.
    return events.length === 0 || (await this.append(stream, version, events)) ? events : this.work(stream, command);
  }

  readAll(after: number): Promise<readonly Recorded[]> {
    return Promise.resolve(
      this.log
        .slice(after, Math.max(after, this.saved))
        .map((recorded) => ({ ...recorded, event: this.today(recorded.event) })),
    );
  }

  private today(event: Event): Event {
    return event.format < this.model.format ? this.today(this.model.upcast(event)) : event;
  }

  private streamOf(stream: string): Recorded[] {
    return this.log.filter((recorded) => recorded.stream === stream);
  }
}
