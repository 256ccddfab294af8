/**
 * The configurations that a search has explored: the set of operations that have taken effect, and the resulting state.
 */
import { GrowingArray, type Allowance } from './allowance.ts';
import type { Effects } from './effects.ts';

/** The header of an entry: its key, the state, and the bounds of the words that follow. */
const HEADER = 4;

export class SeenConfigurations {
  private readonly effects: Effects;
  private count = 0;
  /** Open addressing: a slot holds the index of an entry in `entries` plus 1, or 0 if it is empty. */
  private readonly slots: GrowingArray;
  private readonly entries: GrowingArray;
  private end = 0;

  /**
   * @param effects the set of operations that have taken effect
   * @param allowance once it is used up, new configurations aren't remembered and may be explored again. The verdict is
   * the same, it only takes longer
   */
  constructor(effects: Effects, allowance: Allowance) {
    this.effects = effects;
    this.slots = new GrowingArray(32, allowance);
    this.entries = new GrowingArray(128, allowance);
  }

  /**
   * Remembers the current effects with the resulting state.
   * @returns false if this configuration is known already
   */
  add(state: number): boolean {
    const key = Math.imul(this.effects.hash ^ Math.imul(state + 1, 0x9e3779b1), 0x85ebca6b);
    const slots = this.slots.items;
    const entries = this.entries.items;
    let slot = slotOf(key, slots);
    for (let entry = slots[slot]! - 1; entry >= 0; entry = slots[slot]! - 1) {
      if (entries[entry] === key && entries[entry + 1] === state && this.matchesEffects(entry)) return false;
      slot = (slot + 1) & (slots.length - 1);
    }
    if (this.hasRoom()) this.append(key, state);
    return true;
  }

  release(): void {
    this.slots.release();
    this.entries.release();
  }

  private hasRoom(): boolean {
    const { front, low, high } = this.effects;
    const end = this.end + HEADER + front + high - low;
    if (end > this.entries.items.length && !this.entries.grow(end)) return false;
    return 2 * this.count < this.slots.items.length || this.growSlots();
  }

  private append(key: number, state: number): void {
    const entries = this.entries.items;
    const { words, front, low, high } = this.effects;
    this.slots.items[this.freeSlot(key)] = this.end + 1;
    entries[this.end] = key;
    entries[this.end + 1] = state;
    entries[this.end + 2] = low;
    entries[this.end + 3] = high;
    let at = this.end + HEADER;
    for (let word = 0; word < front; word++) entries[at++] = words[word]!;
    for (let word = low; word < high; word++) entries[at++] = words[word]!;
    this.end = at;
    this.count++;
  }

  /** Whether an entry matches the current effects. */
  private matchesEffects(entry: number): boolean {
    const entries = this.entries.items;
    const { words, front, low, high } = this.effects;
    if (entries[entry + 2] !== low || entries[entry + 3] !== high) return false;
    let at = entry + HEADER;
    for (let word = 0; word < front; word++) if (entries[at++] !== words[word]) return false;
    for (let word = low; word < high; word++) if (entries[at++] !== words[word]) return false;
    return true;
  }

  /** Doubles the number of slots. @returns false if there isn't enough memory */
  private growSlots(): boolean {
    if (!this.slots.grow(0)) return false;
    const slots = this.slots.items.fill(0);
    const entries = this.entries.items;
    const { front } = this.effects;
    for (let entry = 0; entry < this.end; entry += HEADER + front + entries[entry + 3]! - entries[entry + 2]!) {
      slots[this.freeSlot(entries[entry]!)] = entry + 1;
    }
    return true;
  }

  private freeSlot(key: number): number {
    const slots = this.slots.items;
    let slot = slotOf(key, slots);
    while (slots[slot] !== 0) slot = (slot + 1) & (slots.length - 1);
    return slot;
  }
}

/** Maps a key to its slot. The number of slots must be a power of two. */
function slotOf(key: number, slots: Int32Array): number {
  return (key ^ (key >>> 15)) & (slots.length - 1);
}
