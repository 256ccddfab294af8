/** Ranges of versions. The schema of pack.json has already checked their form. */
import isInRange from 'semver/functions/satisfies.js';

/** Whether a version is in a range such as `^1.2.3` or `>=1.2.3 <2.0.0`, whose numbers may have leading zeros. */
export function satisfies(version: string, range: string): boolean {
  return isInRange(version, range, { loose: true });
}
