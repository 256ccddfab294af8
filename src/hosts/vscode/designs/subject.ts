import * as v from 'valibot';

/** The address of a file, and the place of a flowchart among those of the file. */
export const DesignSubject = v.object({ file: v.string(), index: v.number() });

export type DesignSubject = v.InferOutput<typeof DesignSubject>;
