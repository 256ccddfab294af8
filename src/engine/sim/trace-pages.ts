/**
 * A page of a trace's events, stored in columns. A trace only grows, so a full page never changes. Runs with a common
 * past share its pages, and a long trace is never copied to make room.
 */
const SIZE_BITS = 11;
export const PAGE_SIZE = 1 << SIZE_BITS;

export function pageOf(id: number): number {
  return id >> SIZE_BITS;
}

export function indexInPage(id: number): number {
  return id & (PAGE_SIZE - 1);
}

const BYTES_PER_EVENT = 8 + 8 + 4 + 4 + 4 + 1;

export class TracePage {
  readonly times: Float64Array;
  /** The arrival time and the receiver of each message that is sent or duplicated. */
  readonly arrivals: Float64Array;
  readonly targets: Int32Array;
  readonly nodes: Int32Array;
  readonly causes: Int32Array;
  readonly codes: Uint8Array;
  readonly details: unknown[] = new Array<unknown>(PAGE_SIZE).fill(null);

  constructor() {
    const buffer = new ArrayBuffer(PAGE_SIZE * BYTES_PER_EVENT);
    this.times = new Float64Array(buffer, 0, PAGE_SIZE);
    this.arrivals = new Float64Array(buffer, PAGE_SIZE * 8, PAGE_SIZE);
    this.targets = new Int32Array(buffer, PAGE_SIZE * 16, PAGE_SIZE);
    this.nodes = new Int32Array(buffer, PAGE_SIZE * 20, PAGE_SIZE);
    this.causes = new Int32Array(buffer, PAGE_SIZE * 24, PAGE_SIZE);
    this.codes = new Uint8Array(buffer, PAGE_SIZE * 28, PAGE_SIZE);
  }

  /** A new page with the first events of this one. */
  copy(events: number): TracePage {
    const page = new TracePage();
    page.times.set(this.times.subarray(0, events));
    page.arrivals.set(this.arrivals.subarray(0, events));
    page.targets.set(this.targets.subarray(0, events));
    page.nodes.set(this.nodes.subarray(0, events));
    page.causes.set(this.causes.subarray(0, events));
    page.codes.set(this.codes.subarray(0, events));
    for (let index = 0; index < events; index++) page.details[index] = this.details[index];
    return page;
  }
}

/** A page's place in the traces that share it. */
export interface PageSlot {
  /** The page; undefined once it has been released to save memory. */
  page: TracePage | undefined;
  /** The time of its first event. */
  readonly time: number;
}
