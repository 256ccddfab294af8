import * as v from 'valibot';

export const SequenceView = v.object({ kind: v.literal('sequence') });
export type SequenceView = v.InferOutput<typeof SequenceView>;
