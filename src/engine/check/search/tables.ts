/** Hash tables for 32-bit integers in flat arrays, so millions of lookups allocate nothing. */

const EMPTY = -1;

/** Maps pairs of non-negative integers to a non-negative integer. */
export class PairTable {
  private count = 0;
  private keys = new Int32Array(2048);
  private values = new Int32Array(1024).fill(EMPTY);

  /** Looks up a pair's value. Returns -1 if there is none. */
  get(a: number, b: number): number {
    const { keys, values } = this;
    const mask = values.length - 1;
    for (let slot = mix(a, b) & mask; ; slot = (slot + 1) & mask) {
      const value = values[slot]!;
      if (value === EMPTY || (keys[2 * slot] === a && keys[2 * slot + 1] === b)) return value;
    }
  }

  set(a: number, b: number, value: number): void {
    if (2 * (this.count + 1) > this.values.length) this.grow();
    const { keys, values } = this;
    const mask = values.length - 1;
    let slot = mix(a, b) & mask;
    while (values[slot] !== EMPTY) slot = (slot + 1) & mask;
    keys[2 * slot] = a;
    keys[2 * slot + 1] = b;
    values[slot] = value;
    this.count++;
  }

  private grow(): void {
    const { keys, values } = this;
    this.keys = new Int32Array(2 * keys.length);
    this.values = new Int32Array(2 * values.length).fill(EMPTY);
    this.count = 0;
    for (let slot = 0; slot < values.length; slot++) {
      if (values[slot] !== EMPTY) this.set(keys[2 * slot]!, keys[2 * slot + 1]!, values[slot]!);
    }
  }
}

/** Numbers vectors of a fixed width in the order in which they are first seen. Vectors are compared in full. */
export class VectorTable {
  readonly width: number;
  private count = 0;
  private vectors: Int32Array;
  private slots = new Int32Array(2048).fill(EMPTY);

  constructor(width: number) {
    this.width = width;
    this.vectors = new Int32Array(1024 * width);
  }

  get size(): number {
    return this.count;
  }

  get bytes(): number {
    return this.vectors.byteLength + this.slots.byteLength;
  }

  /** Adds a vector if it is new, and returns its number. A new vector gets the `size` before the call. */
  add(vector: Int32Array): number {
    const { width, slots } = this;
    const mask = slots.length - 1;
    let slot = hashOf(vector, width) & mask;
    for (let entry = slots[slot]!; entry !== EMPTY; entry = slots[slot]!) {
      if (this.equals(entry, vector)) return entry;
      slot = (slot + 1) & mask;
    }
    if ((this.count + 1) * width > this.vectors.length) this.vectors = enlarge(this.vectors);
    this.vectors.set(vector, this.count * width);
    slots[slot] = this.count++;
    if (2 * this.count > slots.length) this.rehash();
    return this.count - 1;
  }

  read(number: number, into: Int32Array): void {
    const offset = number * this.width;
    for (let i = 0; i < this.width; i++) into[i] = this.vectors[offset + i]!;
  }

  private equals(number: number, vector: Int32Array): boolean {
    const offset = number * this.width;
    for (let i = 0; i < this.width; i++) if (this.vectors[offset + i] !== vector[i]) return false;
    return true;
  }

  private rehash(): void {
    const slots = new Int32Array(2 * this.slots.length).fill(EMPTY);
    const mask = slots.length - 1;
    const vector = new Int32Array(this.width);
    for (let entry = 0; entry < this.count; entry++) {
      this.read(entry, vector);
      let slot = hashOf(vector, this.width) & mask;
      while (slots[slot] !== EMPTY) slot = (slot + 1) & mask;
      slots[slot] = entry;
    }
    this.slots = slots;
  }
}

/** Numbers lists of integers in the order in which they are first seen. Lists are compared in full. */
export class ListTable {
  private readonly items = new IntegerList();
  /** The end of each list, where the next one begins. */
  private readonly ends = new IntegerList();
  private slots = new Int32Array(2048).fill(EMPTY);

  get size(): number {
    return this.ends.length;
  }

  lengthOf(number: number): number {
    return this.ends.at(number) - this.startOf(number);
  }

  at(number: number, index: number): number {
    return this.items.at(this.startOf(number) + index);
  }

  /** Adds a list if it is new, and returns its number. A new list gets the `size` before the call. */
  add(list: IntegerList): number {
    const { slots } = this;
    const mask = slots.length - 1;
    let slot = hashOfList(list, 0, list.length) & mask;
    for (let entry = slots[slot]!; entry !== EMPTY; entry = slots[slot]!) {
      if (this.equals(entry, list)) return entry;
      slot = (slot + 1) & mask;
    }
    for (let index = 0; index < list.length; index++) this.items.push(list.at(index));
    this.ends.push(this.items.length);
    slots[slot] = this.size - 1;
    if (2 * this.size > slots.length) this.rehash();
    return this.size - 1;
  }

  private startOf(number: number): number {
    return number === 0 ? 0 : this.ends.at(number - 1);
  }

  private equals(number: number, list: IntegerList): boolean {
    const start = this.startOf(number);
    if (this.ends.at(number) - start !== list.length) return false;
    for (let index = 0; index < list.length; index++) if (this.items.at(start + index) !== list.at(index)) return false;
    return true;
  }

  private rehash(): void {
    const slots = new Int32Array(2 * this.slots.length).fill(EMPTY);
    const mask = slots.length - 1;
    for (let entry = 0; entry < this.size; entry++) {
      let slot = hashOfList(this.items, this.startOf(entry), this.ends.at(entry)) & mask;
      while (slots[slot] !== EMPTY) slot = (slot + 1) & mask;
      slots[slot] = entry;
    }
    this.slots = slots;
  }
}

/** A list of integers that only grows at its end. */
export class IntegerList {
  private count = 0;
  private values = new Int32Array(1024);

  get length(): number {
    return this.count;
  }

  get bytes(): number {
    return this.values.byteLength;
  }

  clear(): void {
    this.count = 0;
  }

  push(value: number): void {
    if (this.count === this.values.length) this.values = enlarge(this.values);
    this.values[this.count++] = value;
  }

  at(index: number): number {
    return this.values[index]!;
  }

  set(index: number, value: number): void {
    this.values[index] = value;
  }

  includes(value: number): boolean {
    for (let index = 0; index < this.count; index++) if (this.values[index] === value) return true;
    return false;
  }
}

function enlarge(values: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(2 * values.length);
  larger.set(values);
  return larger;
}

function mix(a: number, b: number): number {
  let hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}

function hashOfList(list: IntegerList, start: number, end: number): number {
  let hash = 0;
  for (let index = start; index < end; index++) {
    hash = Math.imul(hash ^ list.at(index), 0x85ebca6b);
    hash ^= hash >>> 13;
  }
  hash = Math.imul(hash, 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

function hashOf(vector: Int32Array, width: number): number {
  let hash = 0;
  for (let i = 0; i < width; i++) {
    hash = Math.imul(hash ^ vector[i]!, 0x85ebca6b);
    hash ^= hash >>> 13;
  }
  hash = Math.imul(hash, 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
