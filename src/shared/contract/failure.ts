/** The failure of a test, as an exercise's page shows it. */
import * as v from 'valibot';
import { SequenceView } from './views/sequence.ts';

const Place = v.object({ file: v.string(), line: v.pipe(v.number(), v.integer(), v.minValue(1)) });
export type Place = v.InferOutput<typeof Place>;

const Calls = v.object({
  sequence: SequenceView,
  /** The line of the learner's code behind each row. */
  places: v.array(v.nullable(Place)),
});
export type Calls = v.InferOutput<typeof Calls>;

export const Failure = v.object({
  message: v.string(),
  place: v.nullable(Place),
  hint: v.nullable(v.string()),
  expected: v.nullable(v.string()),
  actual: v.nullable(v.string()),
  /** Null for a simulation, which has a player of its own. */
  calls: v.nullable(Calls),
  /** What happened, in sentences. It may reach further back than the diagram. */
  story: v.array(v.string()),
  /** Whether the story explains more than the last calls. */
  leadsWithStory: v.boolean(),
  /** The last lines that the code printed in this test. */
  printed: v.array(v.string()),
});
export type Failure = v.InferOutput<typeof Failure>;
