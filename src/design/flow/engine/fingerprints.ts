/**
 * The states that a search has seen. Like TLC, it keeps 64 bits of each and not the state. Among a million states, the
 * chance that two share their bits is 1 in 37 million.
 */

const FIRST_SIZE = 1_024;
/** Two words of the fingerprint, and one more than the fewest faults that have led there. */
const WIDTH = 3;

export class Fingerprints {
  size = 0;
  private table = new Int32Array(WIDTH * FIRST_SIZE);
  private high = 0;
  private low = 0;

  /** Adds a number to the current state's encoding. */
  push(value: number): void {
    const high = Math.imul(this.high ^ value, 0x9e3779b1);
    const low = Math.imul(this.low + value + 1, 0x85ebca6b);
    this.high = (high ^ (high >>> 15)) + this.low;
    this.low = low ^ (low >>> 13);
  }

  /** Ends the encoding. @returns whether the state is new, or has only been reached with more faults */
  add(faults: number): boolean {
    this.push(0);
    this.push(0);
    const [high, low] = [this.high | 0, this.low];
    this.high = 0;
    this.low = 0;
    const at = this.findSlot(high, low);
    const known = this.table[at + 2]!;
    if (known > 0 && known <= faults + 1) return false;
    this.put(at, high, low, faults + 1);
    if (known === 0 && 2 * WIDTH * ++this.size > this.table.length) this.grow();
    return true;
  }

  private findSlot(high: number, low: number): number {
    const { table } = this;
    const mask = table.length / WIDTH - 1;
    for (let index = high & mask; ; index = (index + 1) & mask) {
      const at = WIDTH * index;
      if (table[at + 2] === 0 || (table[at] === high && table[at + 1] === low)) return at;
    }
  }

  private put(at: number, high: number, low: number, mark: number): void {
    this.table[at] = high;
    this.table[at + 1] = low;
    this.table[at + 2] = mark;
  }

  private grow(): void {
    const old = this.table;
    this.table = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += WIDTH)
      if (old[at + 2]) this.put(this.findSlot(old[at]!, old[at + 1]!), old[at]!, old[at + 1]!, old[at + 2]!);
  }
}
