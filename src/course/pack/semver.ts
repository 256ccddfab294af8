/** Versions of packs and of the pack format. The schema of pack.json has already checked their form. */
import isInRange from 'semver/functions/satisfies.js';

/** Compares two versions number by number: negative if `left` is lower, 0 if they are equal. */
export function compareVersions(left: string, right: string): number {
  // The library's comparison throws for numbers above 2^53, which the schema allows.
  return left.localeCompare(right, 'en', { numeric: true });
}

/** Whether a version is in a range such as `^1.2.3` or `>=1.2.3 <2.0.0`, whose numbers may have leading zeros. */
export function satisfies(version: string, range: string): boolean {
  return isInRange(version, range, { loose: true });
}
