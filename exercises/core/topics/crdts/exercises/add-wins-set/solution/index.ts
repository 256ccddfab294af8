/** A shopping cart as an add-wins set: Bieniusa et al., "An optimized conflict-free replicated set" (2012). */

/** One addition of an item. A device numbers its own additions, so device and number identify one. */
interface Addition {
  readonly item: string;
  readonly device: string;
  readonly number: number;
}

/** Plain data: it is sent to other devices and saved. */
export interface State {
  readonly additions: readonly Addition[];
  /** How many additions of each device are known, including those that were removed. */
  readonly seen: Readonly<Record<string, number>>;
}

export class Cart {
  readonly #device: string;
  #state: State;

  /** @param device no other one has this name @param saved what `state()` gave before the app was closed */
  constructor(device: string, saved?: State) {
    this.#device = device;
    this.#state = saved ?? { additions: [], seen: {} };
  }

  items(): readonly string[] {
    return [...new Set(this.#state.additions.map(({ item }) => item))];
  }

  add(item: string): void {
    const { additions, seen } = this.#state;
    const number = (seen[this.#device] ?? 0) + 1;
    // The new addition stands for all earlier ones of this item.
    this.#state = {
      additions: [...additions.filter((addition) => addition.item !== item), { item, device: this.#device, number }],
      seen: { ...seen, [this.#device]: number },
    };
  }

  remove(item: string): void {
    this.#state = { ...this.#state, additions: this.#state.additions.filter((addition) => addition.item !== item) };
  }

  state(): State {
    return this.#state;
  }

  /** @param other the state of another device, perhaps an old one */
  merge(other: State): void {
    const own = this.#state;
    const kept = own.additions.filter((addition) => has(other, addition) || !hasSeen(other, addition));
    const news = other.additions.filter((addition) => !hasSeen(own, addition));
    const seen = { ...own.seen };
    for (const [device, count] of Object.entries(other.seen)) seen[device] = Math.max(seen[device] ?? 0, count);
    this.#state = { additions: [...kept, ...news], seen };
  }
}

function has({ additions }: State, { device, number }: Addition): boolean {
  return additions.some((addition) => addition.device === device && addition.number === number);
}

/** Whether the addition is known. A known addition that is no longer present was removed. */
function hasSeen({ seen }: State, { device, number }: Addition): boolean {
  return number <= (seen[device] ?? 0);
}
