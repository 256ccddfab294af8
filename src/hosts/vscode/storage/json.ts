import * as v from 'valibot';

/** A stored text that holds JSON of any shape. */
export const Json = v.pipe(v.string(), v.parseJson());
