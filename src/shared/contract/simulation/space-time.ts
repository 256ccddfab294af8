/**
 * The data of the space-time diagram: a branch's events in columns, requested page by page. A hundred thousand events
 * are about two megabytes of JSON.
 */
import * as v from 'valibot';

const index = v.pipe(v.number(), v.integer(), v.minValue(0));

/**
 * One integer for each event, or for each event of some kind. Validated as a whole, because a schema for each number
 * would take too long.
 */
const Column = v.custom<number[]>(
  (value) => Array.isArray(value) && value.every(Number.isSafeInteger),
  'a list of integers was expected',
);

/** The most events per page, so neither side is blocked by a single page. */
export const LONGEST_PAGE = 5_000;

export const SpaceTimeRequest = v.object({
  from: index,
  count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(LONGEST_PAGE)),
});
export type SpaceTimeRequest = v.InferOutput<typeof SpaceTimeRequest>;

export const SpaceTimePage = v.pipe(
  v.object({
    branch: index,
    /** The first event's id. The others follow. */
    from: index,
    /** The first event's virtual time in microseconds; 0 in an empty page. */
    origin: index,
    /** Microseconds since `origin`. */
    times: Column,
    /** The kinds of events, as in `EventView.kind`. `kindOf` refers to them by index. */
    kinds: v.array(v.string()),
    kindOf: Column,
    /** The node of each event, or -1 for events of the network. */
    nodes: Column,
    /** The distance to the event that caused it; 0 if there is none. */
    causes: Column,
    /**
     * The event's label on its node's line: the type of a message, or the title of a note. `labelOf` refers to them by
     * index, counted from 1; 0 for none.
     */
    labels: v.array(v.string()),
    labelOf: Column,
    /**
     * For each event that sends a message (`send`, `duplicate`), in order: the target node, and the microseconds until
     * it arrives.
     */
    ways: Column,
    /**
     * For each event that delays a message (`delay`), in order: the microseconds until it now arrives. Its cause is the
     * event that sent the message.
     */
    delays: Column,
    /** Changes of a node's role. The role is empty if there is none, for example while the node is down. */
    roles: v.array(v.object({ event: index, node: index, role: v.string(), badge: v.string() })),
    /** All cut links, by direction, after each event that changes them. */
    cuts: v.array(v.object({ event: index, links: v.array(v.object({ from: index, to: index })) })),
  }),
  v.check(
    ({ times, kindOf, nodes, causes, labelOf }) =>
      [kindOf, nodes, causes, labelOf].every(({ length }) => length === times.length),
    'all columns have one length',
  ),
);
export type SpaceTimePage = v.InferOutput<typeof SpaceTimePage>;

export const PICTURE_FORMATS = ['svg', 'png'] as const;
export const PictureFormat = v.picklist(PICTURE_FORMATS);
export type PictureFormat = v.InferOutput<typeof PictureFormat>;

/** The size above which a picture is refused. */
export const LARGEST_PICTURE = 30_000_000;

/** A picture to save: SVG as text, PNG in base 64. */
export const SavedPicture = v.object({
  format: PictureFormat,
  data: v.pipe(v.string(), v.minLength(1), v.maxLength(LARGEST_PICTURE)),
});
export type SavedPicture = v.InferOutput<typeof SavedPicture>;
