/** Counts the clicks on ads, minute by minute, and puts them on the bill. */
import type { Store } from 'dsim';

export interface Click {
  /** Its place in the log: 0, 1, 2 … */
  readonly offset: number;
  readonly ad: string;
  /** When it happened, in milliseconds, by the clock of the phone. */
  readonly time: number;
}

/** Sets the number of clicks that an ad had in a minute. `minute` is the time at which it begins. */
export type Bill = (ad: string, minute: number, clicks: number) => Promise<void>;

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
/** How long to wait for clicks after the end of a minute. */
const PATIENCE = 30_000;

interface State {
  readonly position: number;
  /** The time of the latest click so far. */
  readonly latest: number;
  /** The clicks on each ad, for every minute that can still change. */
  readonly minutes: ReadonlyMap<number, ReadonlyMap<string, number>>;
}

export class ClickCounter {
  readonly #bill: Bill;
  readonly #store: Store;
  #state: State;

  constructor(bill: Bill, store: Store) {
    this.#bill = bill;
    this.#store = store;
    this.#state = store.get<State>('state') ?? { position: 0, latest: 0, minutes: new Map() };
  }

  /** The offset of the next click that it needs. */
  position(): number {
    return this.#state.position;
  }

  async count({ offset, ad, time }: Click): Promise<void> {
    const before = this.#state.latest;
    const latest = Math.max(before, time);
    const minutes = new Map(this.#state.minutes);
    if (time >= latest - HOUR) {
      const minute = time - (time % MINUTE);
      const clicks = new Map(minutes.get(minute));
      clicks.set(ad, (clicks.get(ad) ?? 0) + 1);
      minutes.set(minute, clicks);
      // A late click changes only this ad's count, so the other ads aren't billed again.
      if (isComplete(minute, before)) await this.#bill(ad, minute, clicks.get(ad)!);
    }
    for (const [minute, clicks] of minutes) {
      if (isComplete(minute, latest) && !isComplete(minute, before))
        for (const [each, number] of clicks) await this.#bill(each, minute, number);
      if (minute + MINUTE <= latest - HOUR) minutes.delete(minute);
    }
    this.#state = { position: offset + 1, latest, minutes };
  }

  /** Saves the counts and their position as one value, so no crash can separate them. */
  async checkpoint(): Promise<void> {
    this.#store.set('state', this.#state);
    await this.#store.sync();
  }
}

const isComplete = (minute: number, latest: number): boolean => latest >= minute + MINUTE + PATIENCE;
