/**
 * The board view: cards in a grid with arrows between them, as a teacher would draw a system on a whiteboard. A card is
 * a node or a part of one. It can hold rows of records, a countdown, a chart, a tree, or a grid of other cards.
 */
import * as v from 'valibot';
import { SeriesUnit } from '../elements.ts';
import { NodeIcon } from '../node-icon.ts';
import { Remark } from './cluster.ts';
import { LogMarker, LogRecord } from './log.ts';
import { Flight } from './network.ts';

const { tone } = Remark.entries;
const span = { from: v.number(), until: v.number() };
const timer = v.exactOptional(v.object(span));

export const Grid = v.object({
  /** Card IDs, like CSS grid areas: a repeated ID spans, and `.` is empty. */
  rows: v.array(v.array(v.string())),
  /** Relative widths. */
  columns: v.exactOptional(v.array(v.number())),
  /** Relative heights. With them, a card stays in place while its neighbors grow. */
  heights: v.exactOptional(v.array(v.number())),
  /** Set if no messages need room between its cards. */
  isDense: v.exactOptional(v.boolean()),
  /** Set if messages only run between its rows, so that its columns need little room between them. */
  isStacked: v.exactOptional(v.boolean()),
  /** Set if each card fills its area, and only empty rows and columns make room for arrows. It needs `heights`. */
  isFilled: v.exactOptional(v.boolean()),
  /** Set if requests run from left to right in a filled grid. Arrows then join the sides of its cards. */
  isSideways: v.exactOptional(v.boolean()),
});
export type Grid = v.InferOutput<typeof Grid>;

/** A row of records, such as a queue's messages or the files of a level. */
const Shelf = v.object({
  name: v.string(),
  /** One heading for each place. A heading may be empty. */
  headings: v.array(v.string()),
  /** Arrows can begin and end at a record with an ID. */
  records: v.array(
    v.object({ ...LogRecord.entries, id: v.exactOptional(v.string()), span: v.exactOptional(v.number()), timer }),
  ),
  markers: v.array(LogMarker),
  note: v.exactOptional(Remark),
  /** Whether it keeps room for a countdown in each record. */
  isTall: v.exactOptional(v.boolean()),
});
export type Shelf = v.InferOutput<typeof Shelf>;

/** A value over time, as a share of its threshold, below the events that it depends on. */
const Chart = v.object({
  ...span,
  name: v.string(),
  threshold: v.string(),
  points: v.array(v.tuple([v.number(), v.number()])),
  ticks: v.array(v.number()),
  bands: v.array(v.object({ ...span, ...Remark.entries })),
  /** When the value last reached the threshold. */
  crossing: v.exactOptional(v.object({ at: v.number(), text: v.string() })),
});
export type Chart = v.InferOutput<typeof Chart>;

/** A metric over time, as on an operator's dashboard. */
const Graph = v.object({
  ...span,
  unit: SeriesUnit,
  lines: v.array(v.object({ name: v.string(), points: Chart.entries.points })),
  limit: v.exactOptional(v.object({ value: v.number(), label: v.string() })),
  /** The value that the axis must reach. */
  peak: v.number(),
  /** The times of the changes that the board's legend lists as A, B and so on. */
  marks: v.array(v.number()),
});
export type Graph = v.InferOutput<typeof Graph>;

/** A part of all hashes, from 0 to 1, with the keys that fall into it. */
const KeyRange = v.object({ ...span, keys: v.array(v.object({ name: v.string(), hash: v.number() })) });
export type KeyRange = v.InferOutput<typeof KeyRange>;

/** Who passed something on to whom, with a column for each round. */
const Tree = v.object({
  /** A round's share is the part of all nodes that it has reached, from 0 to 1. */
  rounds: v.array(v.object({ name: v.string(), text: v.string(), share: v.number() })),
  /** A parent is the index of an earlier branch, or -1 for a root. */
  branches: v.array(v.object({ ...Remark.entries, note: v.string(), round: v.number(), parent: v.number() })),
});
export type Tree = v.InferOutput<typeof Tree>;

export const Card = v.object({
  id: v.string(),
  title: v.string(),
  /** What it is for, if its title doesn't say. Only a sideways grid has room for it. */
  purpose: v.exactOptional(v.string()),
  icon: v.exactOptional(NodeIcon),
  node: v.exactOptional(v.number()),
  /** The node that it is a part of. Messages that name this card begin or end here, and not at the node's own. */
  partOf: v.exactOptional(v.number()),
  /** Nodes without a card of their own. Their messages begin and end here. */
  standsFor: v.exactOptional(v.array(v.number())),
  zone: v.exactOptional(v.number()),
  /**
   * A box by default. A label has no outline, and neither has a row, whose title stands before its shelf. A chip is a
   * minor part. A cell is a record that an arrow can point at, or without a title, a free place for one. A group
   * is a service with its replicas. A span is a stretch of time, and a bracket names several.
   */
  shape: v.exactOptional(v.picklist(['disc', 'label', 'row', 'chip', 'cell', 'group', 'span', 'bracket'])),
  /** Makes it a frame behind other cards, from the top left area to the bottom right one. Its own area has its title. */
  covers: v.exactOptional(v.tuple([v.string(), v.string()])),
  tone: v.exactOptional(tone),
  /** Whether it has crashed, is paused, or isn't needed. */
  isIdle: v.exactOptional(v.boolean()),
  /** What it amounts to, in large type. */
  value: v.exactOptional(Remark),
  lines: v.array(Remark),
  timer,
  shelves: v.exactOptional(v.array(Shelf)),
  /** Set if arrows come to its records from above, where they would cross its title. */
  isTitleBelow: v.exactOptional(v.boolean()),
  range: v.exactOptional(KeyRange),
  chart: v.exactOptional(Chart),
  graph: v.exactOptional(Graph),
  tree: v.exactOptional(Tree),
  grid: v.exactOptional(Grid),
  /** The IDs of small cards that it holds, in as many lines as they need. */
  members: v.exactOptional(v.array(v.string())),
});
export type Card = v.InferOutput<typeof Card>;

/** An arrow that stays, between two card IDs. It gives way to the messages between them. */
export const Arrow = v.object({
  from: v.string(),
  to: v.string(),
  ...Remark.entries,
  isDashed: v.boolean(),
  /** Set for the arrows that tell the picture's story. One that goes back along a bold arrow runs beside it. */
  isBold: v.exactOptional(v.boolean()),
});
export type Arrow = v.InferOutput<typeof Arrow>;

/** What nodes did over time, each in a lane to the right of its card. Messages run between the lanes. */
const Timeline = v.object({
  from: v.number(),
  /** The duration that sets the scale. A longer stretch in which nothing happens is shortened to it. */
  unit: v.number(),
  /** Each shows the first of its texts that fits. One without an end grows with the clock. */
  bars: v.array(
    v.object({ node: v.number(), ...span, until: v.nullable(v.number()), tone, texts: v.array(v.string()) }),
  ),
  /** From one node's lane at `from` to another's at `until`. One that takes no time marks a moment, and is no message. */
  arrows: v.array(v.object({ sender: v.number(), receiver: v.number(), ...span, ...Remark.entries })),
});
export type Timeline = v.InferOutput<typeof Timeline>;

export const BoardView = v.object({
  kind: v.literal('board'),
  /** The time of the step. */
  time: v.number(),
  cards: v.array(Card),
  grid: Grid,
  /** For half a window, if it differs. */
  narrowGrid: v.exactOptional(Grid),
  timeline: v.exactOptional(Timeline),
  /** Pairs of card IDs whose link can be cut, although no arrow joins them. */
  links: v.exactOptional(v.array(v.array(v.string()))),
  arrows: v.array(Arrow),
  flights: v.array(v.object({ ...Flight.entries, part: v.exactOptional(v.string()) })),
  legend: v.string(),
});
export type BoardView = v.InferOutput<typeof BoardView>;
