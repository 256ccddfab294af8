/**
 * Everything that is still to happen, earliest first. Things due at the same time are sorted by their order. This is a
 * binary heap of times. Each time comes with the number of a slot that holds the rest of the entry, so sifting moves
 * two numbers and no objects. `pop` leaves its result in `time`, `tag` and `item`, so the engine's innermost loop
 * allocates nothing. A tag is a small number that says what the item is and which node it is for.
 */
import type { Micros } from './time.ts';

export interface QueueState<Item> {
  readonly times: Float64Array;
  readonly orders: Float64Array;
  readonly tags: Int32Array;
  readonly items: readonly Item[];
}

export class EventQueue<Item> {
  /** The item that was popped last. */
  time: Micros = 0;
  tag = 0;
  item: Item | undefined;

  private length = 0;
  // The heap.
  private times = new Float64Array(256);
  private slots = new Int32Array(256);
  // The rest of each entry, by slot. The slots from `length` on in `slots` are the free ones.
  private orders = new Float64Array(256);
  private tags = new Int32Array(256);
  private items: (Item | undefined)[] = new Array<Item | undefined>(256).fill(undefined);

  constructor() {
    this.slots.forEach((_, index, slots) => (slots[index] = index));
  }

  get size(): number {
    return this.length;
  }

  /** When the next item is due; infinity if the queue is empty. */
  get nextTime(): Micros {
    return this.length === 0 ? Infinity : this.times[0]!;
  }

  /** The tag of the next item, if there is one. */
  get nextTag(): number {
    return this.tags[this.slots[0]!]!;
  }

  get nextItem(): Item | undefined {
    return this.items[this.slots[0]!];
  }

  get nextOrder(): number {
    return this.orders[this.slots[0]!]!;
  }

  push(time: Micros, order: number, tag: number, item: Item): void {
    if (this.length === this.times.length) this.grow();
    const { times, slots, orders } = this;
    let hole = this.length++;
    const slot = slots[hole]!;
    orders[slot] = order;
    this.tags[slot] = tag;
    this.items[slot] = item;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const parentTime = times[parent]!;
      if (parentTime < time || (parentTime === time && orders[slots[parent]!]! < order)) break;
      times[hole] = parentTime;
      slots[hole] = slots[parent]!;
      hole = parent;
    }
    times[hole] = time;
    slots[hole] = slot;
  }

  /** Moves the next item to `time`, `tag` and `item`. @returns false if the queue is empty */
  pop(): boolean {
    if (this.length === 0) return false;
    const { times, slots, orders } = this;
    const first = slots[0]!;
    this.time = times[0]!;
    this.tag = this.tags[first]!;
    this.item = this.items[first];
    this.items[first] = undefined;
    const last = --this.length;
    const time = times[last]!;
    const slot = slots[last]!;
    const order = orders[slot]!;
    let hole = 0;
    for (;;) {
      let child = 2 * hole + 1;
      if (child >= last) break;
      if (child + 1 < last) {
        const left = times[child]!;
        const right = times[child + 1]!;
        // Either child is as likely, so a branch would be mispredicted half the time.
        child += right === left ? +(orders[slots[child + 1]!]! < orders[slots[child]!]!) : +(right < left);
      }
      const childTime = times[child]!;
      if (childTime > time || (childTime === time && orders[slots[child]!]! > order)) break;
      times[hole] = childTime;
      slots[hole] = slots[child]!;
      hole = child;
    }
    times[hole] = time;
    slots[hole] = slot;
    slots[last] = first;
    return true;
  }

  /**
   * Replaces a waiting item with another one, due at another time. The order stays the same. This searches the whole
   * queue.
   * @throws RangeError if the item isn't waiting
   */
  replace(item: Item, time: Micros, tag: number, by: Item): void {
    const { times, orders, tags, items } = this.capture((each) => each);
    const index = items.indexOf(item);
    if (index < 0) throw new RangeError('Only what waits in the queue can be replaced.');
    times[index] = time;
    tags[index] = tag;
    this.restore({ times, orders, tags, items: items.with(index, by) }, (each) => each);
  }

  /** Everything that waits, in no particular order. */
  waiting(): readonly Item[] {
    const waiting: Item[] = [];
    for (let index = 0; index < this.length; index++) waiting.push(this.items[this.slots[index]!]!);
    return waiting;
  }

  /** Finds a waiting item without building the list that `waiting()` returns. */
  find(isSought: (item: Item) => boolean): Item | undefined {
    for (let index = 0; index < this.length; index++) {
      const item = this.items[this.slots[index]!]!;
      if (isSought(item)) return item;
    }
    return undefined;
  }

  /** @param save turns an item into what a checkpoint keeps, because items can change or belong to one run */
  capture<Saved>(save: (item: Item) => Saved): QueueState<Saved> {
    const { length, slots } = this;
    const orders = new Float64Array(length);
    const tags = new Int32Array(length);
    const items: Saved[] = [];
    for (let index = 0; index < length; index++) {
      const slot = slots[index]!;
      orders[index] = this.orders[slot]!;
      tags[index] = this.tags[slot]!;
      items.push(save(this.items[slot]!));
    }
    return { times: this.times.slice(0, length), orders, tags, items };
  }

  /** @param load the reverse of `save` */
  restore<Saved>(state: QueueState<Saved>, load: (saved: Saved, tag: number) => Item): void {
    this.items.fill(undefined);
    this.length = 0;
    state.items.forEach((saved, index) => {
      const tag = state.tags[index]!;
      this.push(state.times[index]!, state.orders[index]!, tag, load(saved, tag));
    });
    this.item = undefined;
  }

  private grow(): void {
    const { times, slots, orders, tags, length } = this;
    this.times = new Float64Array(2 * length);
    this.slots = new Int32Array(2 * length).map((_, index) => index);
    this.orders = new Float64Array(2 * length);
    this.tags = new Int32Array(2 * length);
    this.items = this.items.concat(new Array<undefined>(length).fill(undefined));
    this.times.set(times);
    this.slots.set(slots);
    this.orders.set(orders);
    this.tags.set(tags);
  }
}
