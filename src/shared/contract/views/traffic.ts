import * as v from 'valibot';

export const TrafficView = v.object({ kind: v.literal('traffic') });
export type TrafficView = v.InferOutput<typeof TrafficView>;
