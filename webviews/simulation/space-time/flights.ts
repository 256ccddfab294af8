/** Finds the messages in flight during a time range without checking all of them. */
import { NONE, type Columns } from './columns.ts';
import { bisect } from './numbers.ts';

/** The size of a block of messages. Each block stores its latest end, so blocks that ended earlier are skipped. */
const BLOCK = 256;

export class Flights {
  private readonly columns: Columns;
  /** When the last message of each block ends; infinity while one is in flight. */
  private readonly ends: number[] = [];

  constructor(columns: Columns) {
    this.columns = columns;
  }

  /** Adds the messages that have arrived since the last call. */
  extend(): void {
    const { sends } = this.columns;
    const blocks = Math.ceil(sends.length / BLOCK);
    for (let block = 0; block < blocks; block++) {
      // The last block may have grown. In a block with messages in flight, some may have ended.
      if (block >= this.ends.length - 1 || this.ends[block] === Infinity) this.ends[block] = this.endOfBlock(block);
    }
  }

  /**
   * Calls `visit` with the sending of each message that is in flight at some time between `from` and `to`, in order.
   * @returns false if `visit` returned false, which ends the search
   */
  between(from: number, to: number, visit: (send: number) => boolean): boolean {
    const { columns, ends } = this;
    const { sends } = columns;
    const last = bisect(0, sends.length, (index) => columns.timeOf(sends.at(index)) > to);
    for (let block = 0; block * BLOCK < last; block++) {
      if (ends[block]! < from) continue;
      for (let index = block * BLOCK; index < Math.min(last, (block + 1) * BLOCK); index++) {
        const send = sends.at(index);
        if (this.endTime(send) >= from && !visit(send)) return false;
      }
    }
    return true;
  }

  private endOfBlock(block: number): number {
    const { sends } = this.columns;
    let latest = -Infinity;
    for (let index = block * BLOCK; index < Math.min(sends.length, (block + 1) * BLOCK); index++)
      latest = Math.max(latest, this.endTime(sends.at(index)));
    return latest;
  }

  /** A lost message is drawn as far as it would have come, so it ends when it would have arrived. */
  private endTime(send: number): number {
    const end = this.columns.endOf(send);
    return end === NONE ? Infinity : Math.max(this.columns.timeOf(end), this.columns.arrivalOf(send));
  }
}
