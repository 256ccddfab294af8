/** What has happened to a stream. Workers poll all the time, so a list of their calls would hide the cause. */
import type { Grading } from 'dsim/grading';

interface Event {
  readonly at: number;
  /** The shard that the event concerns, or undefined if it concerns all shards. */
  readonly shard: string | undefined;
  readonly what: string;
  /** One detail for each occurrence, since events with the same text are told together. */
  readonly details: string[];
}

const MOST_TOLD = 20;

export class History {
  private readonly t: Grading;
  private readonly start: number;
  private readonly events: Event[] = [];

  constructor(t: Grading) {
    this.t = t;
    this.start = t.now;
  }

  add(what: string, shard?: string, detail = ''): void {
    const last = this.events.findLast((event) => event.shard === shard || event.shard === undefined);
    if (last?.what === what) last.details.push(detail);
    else this.events.push({ at: this.t.now, shard, what, details: [detail] });
  }

  /** Makes the story of a failure: what happened up to a moment, to these shards or to all. */
  tell(until: number, shards?: readonly string[]): void {
    const events = this.events.filter(
      ({ at, shard }) => at <= Math.ceil(until) && (!shard || (shards?.includes(shard) ?? true)),
    );
    const told = new Set([...events.filter(({ shard }) => !shard).slice(-MOST_TOLD / 2), ...events.slice(-MOST_TOLD)]);
    for (const { at, what, details } of told)
      this.t.note(`At ${Math.round(at - this.start)} ms, ${what}${summarize(details)}.`, { node: 0, at });
  }
}

function summarize(details: readonly string[]): string {
  const [first] = details;
  if (!first) return details.length > 1 ? `, ${details.length} times` : '';
  return details.length > 2
    ? ` ${details.length} records, from ${first} to ${details.at(-1)}`
    : ` ${details.join(' and ')}`;
}
