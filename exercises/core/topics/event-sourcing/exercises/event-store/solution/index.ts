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

interface Snapshot extends Loaded {
  /** The release of the code that computed the snapshot. */
  readonly release: number;
}

const SNAPSHOT_EVERY = 10;

export class EventStore {
  readonly #store: Store;
  readonly #model: Model;

  constructor(store: Store, model: Model) {
    this.#store = store;
    this.#model = model;
  }

  async append(stream: string, expected: number, events: readonly Event[]): Promise<boolean> {
    if (this.#versionOf(stream) !== expected) return false;
    // With no await between the check and the last write, no call can interleave, and one sync saves all or nothing.
    let position = this.#length;
    let version = expected;
    for (const event of events) {
      const recorded: Recorded = { position: ++position, stream, version: ++version, event };
      this.#store.set(`event ${position}`, recorded);
      this.#store.set(`position of ${stream} ${version}`, position);
    }
    this.#store.set('length', position);
    this.#store.set(`version of ${stream}`, version);
    await this.#store.sync();
    return true;
  }

  async load(stream: string): Promise<Loaded> {
    const snapshot = this.#snapshotOf(stream);
    const version = this.#versionOf(stream);
    let { state } = snapshot;
    for (let next = snapshot.version + 1; next <= version; next++) {
      state = this.#model.evolve(state, this.#read(this.#store.get<number>(`position of ${stream} ${next}`)!).event);
    }
    // The snapshot isn't synced, because losing it only costs time.
    if (version - snapshot.version >= SNAPSHOT_EVERY)
      this.#store.set(`snapshot of ${stream}`, { version, state, release: this.#model.release });
    return { version, state };
  }

  async handle(stream: string, command: Command): Promise<readonly Event[]> {
    for (;;) {
      const { version, state } = await this.load(stream);
      const events = await this.#model.decide(state, command);
      if (await this.append(stream, version, events)) return events;
    }
  }

  async readAll(after: number): Promise<readonly Recorded[]> {
    const length = this.#length;
    // The sync makes these events durable. A reader must never get an event that a crash can take back.
    await this.#store.sync();
    return Array.from({ length: length - after }, (_, index) => this.#read(after + index + 1));
  }

  get #length(): number {
    return this.#store.get<number>('length') ?? 0;
  }

  #versionOf(stream: string): number {
    return this.#store.get<number>(`version of ${stream}`) ?? 0;
  }

  #snapshotOf(stream: string): Loaded {
    const snapshot = this.#store.get<Snapshot>(`snapshot of ${stream}`);
    return snapshot?.release === this.#model.release ? snapshot : { version: 0, state: this.#model.initial };
  }

  /** Reads an event and upcasts it to the current format. The stored event stays as it was written. */
  #read(position: number): Recorded {
    const recorded = this.#store.get<Recorded>(`event ${position}`)!;
    let { event } = recorded;
    while (event.format < this.#model.format) event = this.#model.upcast(event);
    return { ...recorded, event };
  }
}
