/** Lamport clocks that reserve counters ahead: one write covers a whole block, so few events wait for the disk. */
import type { Store } from 'dsim';

export interface Timestamp {
  readonly counter: number;
  readonly process: number;
}

/** How many counters are reserved at a time. */
const BLOCK = 50;

export class LamportClock {
  private last: number;
  private reserved: number;
  private onDisk: Promise<void> = Promise.resolve();

  constructor(
    private readonly process: number,
    private readonly store: Store,
  ) {
    this.reserved = store.get<number>('reserved') ?? 0;
    // Before a restart, the clock may have handed out every counter that it had reserved.
    this.last = this.reserved;
  }

  tick(): Promise<Timestamp> {
    return this.advance(0);
  }

  receive(sent: Timestamp): Promise<Timestamp> {
    return this.advance(sent.counter);
  }

  private async advance(sent: number): Promise<Timestamp> {
    const counter = 1 + Math.max(sent, this.last);
    this.last = counter;
    if (counter > this.reserved) {
      this.reserved = counter + BLOCK;
      this.store.set('reserved', this.reserved);
      this.onDisk = this.store.sync();
    }
    await this.onDisk;
    return { process: this.process, counter };
  }
}

export function compare(a: Timestamp, b: Timestamp): number {
  return a.counter - b.counter || a.process - b.process;
}
