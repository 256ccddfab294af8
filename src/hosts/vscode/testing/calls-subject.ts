import * as v from 'valibot';

/** The learner's folder, and all that the panel shows, so that it outlasts a window reload. */
export const CallsSubject = v.object({ folder: v.string(), shown: v.unknown() });

export type CallsSubject = v.InferOutput<typeof CallsSubject>;
