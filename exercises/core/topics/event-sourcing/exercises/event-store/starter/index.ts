/** An event store for anything: gift cards, bookings, bank accounts. */
import type { Store } from 'dsim';

/**
 * Something that has happened. What it holds beside these two is up to the
 * model.
 */
export interface Event {
  readonly type: string;
  /**
   * Events have changed their shape over the years. This says which one it is:
   * 1, 2, 3 …
   */
  readonly format: number;
}

/** What the model makes of events. To the store it is plain data. */
export type State = unknown;
export type Command = unknown;

/** The business: all of it is given, and none of it is yours to write. */
export interface Model {
  /** Goes up with each deployment that changes `evolve`. */
  readonly release: number;
  /** The format that `evolve` understands and `decide` writes. */
  readonly format: number;
  /** Before the first event. */
  readonly initial: State;
  /** The state after one more event. */
  evolve(state: State, event: Event): State;
  /**
   * What comes of a command: no events if it is refused. It takes a few
   * milliseconds, since it asks other services.
   */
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

export class EventStore {
  /**
   * Made when the process starts, and again when it restarts after a crash.
   * @param store survives crashes: `get`, `set`, and `await sync()`, without
   *   which a crash may undo what was set
   */
  constructor(store: Store, model: Model) {
    void store;
    void model;
  }

  /**
   * Adds events to a stream, all or none.
   * @param expected how many events the stream has, as far as the caller knows
   * @returns whether they are stored: false if the stream has changed
   */
  async append(
    stream: string,
    expected: number,
    events: readonly Event[],
  ): Promise<boolean> {
    void [stream, expected, events];
    throw new Error(
      'append() is yours to write: begin with one stream and one event.',
    );
  }

  /** What the events of a stream add up to. */
  async load(stream: string): Promise<Loaded> {
    void stream;
    return { version: 0, state: undefined };
  }

  /**
   * Loads a stream, decides, and appends.
   * @returns the events that are stored now
   */
  async handle(stream: string, command: Command): Promise<readonly Event[]> {
    void [stream, command];
    return [];
  }

  /** For read models: the events of all streams after a position, in order. */
  async readAll(after: number): Promise<readonly Recorded[]> {
    void after;
    return [];
  }
}
