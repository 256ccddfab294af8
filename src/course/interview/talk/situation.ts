/**
 * A situation is the interviewer's part of a run: the load, the fault, the starting rows, the requests and the promise
 * at stake. It has no place for a safeguard, so an interviewer who knows the rubric can't repair the design with it.
 */
import * as v from 'valibot';
import { FLOW_FAULTS } from '../../../shared/contract/flow/flow.ts';

const list = <Item extends v.GenericSchema>(item: Item, least: number, most: number) =>
  v.pipe(v.array(item), v.minLength(least), v.maxLength(most));
const phrase = (longest: number) => v.pipe(v.string(), v.trim(), v.regex(/^.+$/u), v.maxLength(longest));
const Name = v.pipe(v.string(), v.regex(/^[a-z]\w{0,29}$/iu, 'Write one word, such as "seat" or "pay_key".'));
const Rate = v.pipe(v.number(), v.minValue(1), v.maxValue(1_000_000));
const Seconds = v.pipe(v.number(), v.gtValue(0), v.maxValue(120));
/** We assume a millisecond for each box that the situation doesn't name, and that must not decide a run. */
const Deadline = v.pipe(Seconds, v.minValue(0.05, "A run can't judge less than 0.05 s. Ask about that in words."));
const Share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const Value = v.nullable(v.union([v.number(), v.boolean(), v.pipe(v.string(), v.regex(/^[\w .:@-]{0,30}$/u))]));
const Faults = list(v.picklist(FLOW_FAULTS), 1, FLOW_FAULTS.length);
const Heading = v.pipe(
  v.string(),
  v.regex(
    /^[a-z]\w*(?:\([\w =|,'.-]{1,60}\))?(?: x[1-3])?(?:, (?:afterward|separately))?$/iu,
    `Write a heading such as "hold x2", "pay(user = 'Kim')" or "sweep, afterward".`,
  ),
);

/** One of the scenario's own tests. The other members choose a part of a race. */
export const NamedTest = v.object({
  do: v.literal('test'),
  id: v.string(),
  operations: v.optional(list(v.string(), 1, 8)),
  faults: v.optional(Faults),
  /** The number of the promise that the candidate was asked about, counted from 1. */
  promise: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
});
export type NamedTest = v.InferOutput<typeof NamedTest>;

/** A what-if is a test that the interviewer has made up. `topic` is the id of the topic that teaches it. */
const whatIf = { title: phrase(70), topic: v.optional(v.string()) };

export const WhatIfRace = v.object({
  do: v.literal('race'),
  ...whatIf,
  tables: v.optional(
    list(v.object({ name: Name, columns: list(Name, 1, 10), rows: v.optional(list(v.array(Value), 0, 4), []) }), 0, 4),
    [],
  ),
  /** The keys that a store such as Redis has at the start. */
  keys: v.optional(list(v.object({ name: Name, value: Value }), 0, 4), []),
  /** The headings of the candidate's operations. */
  requests: list(Heading, 1, 4),
  /** What happens outside the candidate's design, such as a customer's click that changes a row. */
  others: v.optional(list(v.object({ heading: Heading, statements: list(phrase(200), 1, 4) }), 0, 2), []),
  /** The names of the calls to outside services. */
  calls: v.optional(list(Name, 0, 2), []),
  /** The first promise is the one that the candidate was asked about. */
  promises: list(v.object({ holds: phrase(200), harm: phrase(150) }), 1, 4),
  faults: Faults,
});
export type WhatIfRace = v.InferOutput<typeof WhatIfRace>;

const Box = v.object({
  id: Name,
  /** A few words by which the translator finds the box, such as "the email provider". */
  is: phrase(50),
  /** The longest fault has to stay within the factor by which a run can slow a box down. */
  seconds: v.optional(v.pipe(Seconds, v.minValue(0.0002))),
  servers: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(10_000))),
  rate: v.optional(Rate),
  /** The requests a second that one key takes. */
  key: v.optional(Rate),
  quota: v.optional(Rate),
  /** Whether its limits are the interviewer's guess, which the candidate hasn't heard. */
  assumed: v.optional(v.boolean()),
});

const Request = v.object({
  name: phrase(40),
  does: v.picklist(['reads', 'writes']),
  rate: Rate,
  reaches: list(Name, 1, 3),
  /** The share of the requests that is for one key. */
  hot: v.optional(Share),
  /** The share of the requests that a cache could answer. */
  cacheable: v.optional(Share),
  /** Whether the requests may wait or be shed for the sake of the others. */
  waits: v.optional(v.boolean()),
  promise: v.optional(
    v.strictObject({
      errors: v.exactOptional(Share),
      p99: v.exactOptional(Deadline),
      done: v.exactOptional(Deadline),
      rate: v.exactOptional(Rate),
      kept: v.exactOptional(v.boolean()),
    }),
    {},
  ),
});

export const WhatIfLoad = v.object({
  do: v.literal('load'),
  ...whatIf,
  boxes: list(Box, 1, 3),
  requests: list(Request, 1, 3),
  /** The threads of each service that users wait for. */
  threads: v.optional(Rate),
  fault: v.optional(v.object({ box: Name, is: v.picklist(['down', 'slow', 'failover']), seconds: Seconds })),
});
export type WhatIfLoad = v.InferOutput<typeof WhatIfLoad>;

export const Situation = v.variant('do', [NamedTest, WhatIfRace, WhatIfLoad]);
export type Situation = v.InferOutput<typeof Situation>;

/** Runs with the same key are attempts at the same test. A what-if's key has a space, which no pack's id has. */
export function keyOf(situation: Situation): string {
  return situation.do === 'test' ? situation.id : `what-if ${situation.title.toLowerCase()}`;
}
