import { hashText } from '../engine/hash.ts';

/** Stands for results that are too many to read. To see why it has changed, print them before and after. */
export const digestOf = (results: unknown): string => hashText(JSON.stringify(results));
