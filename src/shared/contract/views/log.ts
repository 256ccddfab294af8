import * as v from 'valibot';

export const LogView = v.object({ kind: v.literal('log') });
export type LogView = v.InferOutput<typeof LogView>;
