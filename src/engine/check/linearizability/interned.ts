/**
 * Hash consing: equal structures get the same number, and share their parts. So a state of any size is one number, and
 * its successor takes only a few more bytes.
 */

/** A pair takes two numbers and its share of the hash table, with room to grow. */
export const BYTES_OF_A_PAIR = 20;

/** Numbers pairs of integers. The pair of two zeros is 0. */
export class Pairs {
  private halves = new Int32Array(16);
  private count = 1;
  /** The hash table, which uses open addressing. An empty slot holds 0. */
  private slots = new Int32Array(16);

  half(pair: number, which: number): number {
    return this.halves[2 * pair + which]!;
  }

  /** Looks up a pair's number. Returns 0 if the pair has none yet. */
  find(left: number, right: number): number {
    return this.slots[this.slotOf(left, right)]!;
  }

  of(left: number, right: number): number {
    if (left === 0 && right === 0) return 0;
    if (2 * this.count === this.halves.length) this.grow();
    const slot = this.slotOf(left, right);
    if (this.slots[slot] === 0) {
      this.halves[2 * this.count] = left;
      this.halves[2 * this.count + 1] = right;
      this.slots[slot] = this.count++;
    }
    return this.slots[slot]!;
  }

  private slotOf(left: number, right: number): number {
    const { slots } = this;
    const mixed = Math.imul(Math.imul(left, 0x9e3779b1) ^ right, 0x85ebca6b);
    for (let slot = (mixed ^ (mixed >>> 15)) & (slots.length - 1); ; slot = (slot + 1) & (slots.length - 1)) {
      const pair = slots[slot]!;
      if (pair === 0 || (this.half(pair, 0) === left && this.half(pair, 1) === right)) return slot;
    }
  }

  private grow(): void {
    const halves = new Int32Array(2 * this.halves.length);
    halves.set(this.halves);
    this.halves = halves;
    this.slots = new Int32Array(halves.length);
    for (let pair = 1; pair < this.count; pair++)
      this.slots[this.slotOf(this.half(pair, 0), this.half(pair, 1))] = pair;
  }
}

/** Numbers arrays of integers that all have the same length, as binary trees. The array of zeros is 0. */
export class Arrays {
  private readonly pairs = new Pairs();
  private readonly height: number;

  constructor(length: number) {
    this.height = 32 - Math.clz32(length);
  }

  get bytesPerChange(): number {
    return this.height * BYTES_OF_A_PAIR;
  }

  at(array: number, index: number): number {
    let node = array;
    for (let level = this.height - 1; level >= 0; level--) node = this.pairs.half(node, (index >>> level) & 1);
    return node;
  }

  with(array: number, index: number, item: number, level = this.height - 1): number {
    if (level < 0) return item;
    const left = this.pairs.half(array, 0);
    const right = this.pairs.half(array, 1);
    return (index >>> level) & 1
      ? this.pairs.of(left, this.with(right, index, item, level - 1))
      : this.pairs.of(this.with(left, index, item, level - 1), right);
  }
}
