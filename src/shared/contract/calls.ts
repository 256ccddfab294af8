/** The panel for a failed test that only calls the learner's code. */
import * as v from 'valibot';
import type { PanelContract } from './protocol.ts';
import { SequenceView } from './views/sequence.ts';

const Place = v.object({ file: v.string(), line: v.pipe(v.number(), v.integer(), v.minValue(1)) });

export const CallsState = v.object({
  title: v.string(),
  message: v.string(),
  hint: v.optional(v.string()),
  expected: v.nullable(v.string()),
  actual: v.nullable(v.string()),
  sequence: SequenceView,
  /** The line of the learner's code behind each row. */
  places: v.array(v.nullable(Place)),
  /** What happened, in sentences. It may reach further back than the diagram. */
  story: v.array(v.string()),
  /** Whether the test has picked the story's events itself, so that they explain more than the last calls. */
  leadsWithStory: v.boolean(),
});
export type CallsState = v.InferOutput<typeof CallsState>;

export const callsContract = {
  state: CallsState,
  methods: {
    /** Selects the line behind a row in the editor. */
    showCode: { params: v.object({ row: v.number() }), result: v.null() },
  },
} as const satisfies PanelContract;
export type CallsContract = typeof callsContract;
