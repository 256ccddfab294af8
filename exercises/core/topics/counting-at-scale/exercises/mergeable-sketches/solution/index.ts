/** Estimates how many different items it has seen. */
export class HyperLogLog {
  readonly #precision: number;
  readonly #registers: number[];

  constructor(precision: number) {
    this.#precision = precision;
    this.#registers = new Array<number>(1 << precision).fill(0);
  }

  add(items: readonly string[]): void {
    for (const item of items) {
      const bits = hash32(item, 0);
      // All items of a register share the bits that chose it, so the position comes from the other bits.
      const index = bits >>> (32 - this.#precision);
      const position = Math.min(Math.clz32(bits << this.#precision), 32 - this.#precision) + 1;
      this.#raise(index, position);
    }
  }

  estimate(): number {
    const size = this.#registers.length;
    const alpha = 0.7213 / (1 + 1.079 / size);
    // This is a harmonic mean, so one lucky register can't dominate.
    const raw = (alpha * size * size) / this.#registers.reduce((sum, register) => sum + 1 / (1 << register), 0);
    const empty = this.#registers.filter((register) => register === 0).length;
    return raw <= 2.5 * size && empty > 0 ? size * Math.log(size / empty) : raw;
  }

  registers(): number[] {
    return [...this.#registers];
  }

  merge(registers: readonly number[]): void {
    if (registers.length !== this.#registers.length) throw new Error('The sketches have different precisions.');
    registers.forEach((position, index) => this.#raise(index, position));
  }

  #raise(index: number, position: number): void {
    this.#registers[index] = Math.max(this.#registers[index]!, position);
  }
}

/** Estimates how often it has seen each item. */
export class CountMinSketch {
  readonly #width: number;
  readonly #rows: number[][];

  constructor(width: number, depth: number) {
    this.#width = width;
    this.#rows = Array.from({ length: depth }, () => new Array<number>(width).fill(0));
  }

  add(item: string, count: number): void {
    this.#rows.forEach((row, seed) => (row[this.#column(item, seed)]! += count));
  }

  /** Collisions only add to a counter, so the smallest one is the closest. */
  estimate(item: string): number {
    return Math.min(...this.#rows.map((row, seed) => row[this.#column(item, seed)]!));
  }

  counters(): number[][] {
    return this.#rows.map((row) => [...row]);
  }

  merge(counters: readonly (readonly number[])[]): void {
    if (counters.length !== this.#rows.length || counters.some((row) => row.length !== this.#width))
      throw new Error('The sketches have different sizes.');
    counters.forEach((row, seed) => row.forEach((count, column) => (this.#rows[seed]![column]! += count)));
  }

  /** Each row has its own hash function, so items that collide in one row rarely collide in the next. */
  #column(item: string, seed: number): number {
    return hash32(item, seed) % this.#width;
  }
}

/** A whole number from 0 up to 2^32, spread evenly however similar the items are. */
function hash32(item: string, seed: number): number {
  let value = mix(seed + 0x9e3779b9);
  for (let index = 0; index < item.length; index++) value = mix(value ^ item.charCodeAt(index));
  return value >>> 0;
}

function mix(bits: number): number {
  const once = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
