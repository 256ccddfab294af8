import * as v from 'valibot';

export const ClusterView = v.object({ kind: v.literal('cluster') });
export type ClusterView = v.InferOutput<typeof ClusterView>;
