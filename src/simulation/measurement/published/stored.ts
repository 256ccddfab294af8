/** Loads the results that ship with the extension. */
import * as v from 'valibot';
import data from './results.json' with { type: 'json' };
import { PublishedResults } from './results.ts';

let parsed: PublishedResults | undefined;

/**
 * The measured results that ship with the product.
 * @throws v.ValiError if the file doesn't match this version's format
 */
export function storedResults(): PublishedResults {
  return (parsed ??= v.parse(PublishedResults, data));
}
