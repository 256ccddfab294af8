/** The traffic view: stations along the path of a request, the wires between them, and a chart of the run so far. */
import * as v from 'valibot';
import { SeriesUnit } from '../elements.ts';
import { NodeIcon } from '../node-icon.ts';
import { Remark } from './tone.ts';

const amount = v.pipe(v.number(), v.minValue(0));

/** The state of a request, or of a place for one. Each has its own color and its own shape. */
const RequestMark = v.picklist([
  'active',
  'retry',
  'waiting',
  'success',
  'degraded',
  'failure',
  'rejected',
  'taken',
  'idle',
  'reserved',
  'absent',
]);
export type RequestMark = v.InferOutput<typeof RequestMark>;

/** Things with the same mark: a number of them in a pool, or a rate on a wire. The label includes the amount, or is empty. */
const Group = v.object({ mark: RequestMark, amount, label: v.string() });
export type Group = v.InferOutput<typeof Group>;

const Breaker = v.object({
  state: v.picklist(['closed', 'open', 'half-open']),
  status: Remark,
  /** The results on which its next decision rests. */
  results: v.array(RequestMark),
  note: v.string(),
});
export type Breaker = v.InferOutput<typeof Breaker>;

/** Rejected requests bounce off a breaker that isn't closed, or else off the station. */
const Wire = v.object({
  sent: v.array(Group),
  returned: v.array(Group),
  breaker: v.exactOptional(Breaker),
  /** Whether its station calls the one before it. */
  isReversed: v.exactOptional(v.boolean()),
  /** Whether it carries many times what its station can serve. */
  isFlood: v.exactOptional(v.boolean()),
});
export type Wire = v.InferOutput<typeof Wire>;

/** A queue of requests, or the slots that serve them. In a large pool, a cell stands for many. */
const Pool = v.object({
  kind: v.picklist(['queue', 'slots']),
  title: v.string(),
  cells: v.array(RequestMark),
  groups: v.array(Group),
  /** How many a cell stands for, in words. */
  scale: v.exactOptional(v.string()),
  /** Whether its cells are all the places that a queue has. */
  isShort: v.exactOptional(v.boolean()),
});
export type Pool = v.InferOutput<typeof Pool>;

/** A supply that can run out, such as burst capacity. */
const Meter = v.object({ kind: v.literal('meter'), title: v.string(), share: amount, status: Remark });
export type Meter = v.InferOutput<typeof Meter>;

/** A partition, shard or server. A load of 1 is its limit. */
const Branch = v.object({
  name: v.string(),
  node: v.exactOptional(v.number()),
  load: amount,
  /** The requests that it gets in a second. With a rate, they are seen on their way to it. */
  rate: v.exactOptional(amount),
  /** Whether all of its requests fail, and not only those above the limit. */
  isFailing: v.exactOptional(v.boolean()),
  status: Remark,
});
export type Branch = v.InferOutput<typeof Branch>;

const Branches = v.object({
  kind: v.literal('branches'),
  /** The label of the line at a load of 1. */
  limit: v.string(),
  /** What happens to the load above the limit. */
  excess: RequestMark,
  /** The requests that make a load of 1. With it, a bar has a cell for each request, and room for a long queue. */
  slots: v.exactOptional(amount),
  branches: v.array(Branch),
});
export type Branches = v.InferOutput<typeof Branches>;

const StationPartView = v.variant('kind', [Pool, Meter, Branches]);
export type StationPartView = v.InferOutput<typeof StationPartView>;

const Station = v.object({
  name: v.string(),
  node: v.exactOptional(v.number()),
  icon: NodeIcon,
  status: Remark,
  /** What its status means. A narrow picture has no room for it. */
  note: v.exactOptional(v.string()),
  /** The wire from the station before it. */
  wire: v.exactOptional(Wire),
  parts: v.array(StationPartView),
});
export type Station = v.InferOutput<typeof Station>;

/** A layer of the chart, which has a value for each of the chart's times. */
const Layer = v.object({ name: v.string(), mark: RequestMark, values: v.array(amount) });
export type Layer = v.InferOutput<typeof Layer>;

/** Layers are stacked, the first at the bottom. A value holds from its time to the next, and the last until `end`. */
const Chart = v.object({
  title: v.string(),
  unit: SeriesUnit,
  times: v.array(amount),
  end: amount,
  /** Where the time axis begins, if the chart leaves out the start of a long run. */
  since: v.exactOptional(amount),
  layers: v.array(Layer),
  /** The value that the axis must reach. By default, it's the chart's own peak. */
  peak: v.exactOptional(amount),
  limit: v.exactOptional(v.object({ value: amount, label: v.string() })),
  events: v.array(v.object({ at: amount, label: v.string() })),
});
export type Chart = v.InferOutput<typeof Chart>;

export const TrafficView = v.object({
  kind: v.literal('traffic'),
  /** The virtual time in which a dot crosses a wire. Dots show rates, not latencies. */
  crossing: v.pipe(v.number(), v.minValue(1)),
  /** The rate that fills a wire with dots. */
  fullRate: amount,
  stations: v.array(Station),
  chart: Chart,
});
export type TrafficView = v.InferOutput<typeof TrafficView>;
