/** Tells which of two attempts is the later one, where their names or dates show it. */
import type { SubmissionAttempt } from './submissions.ts';

/** Unpacking, copying and cloning date files by the moment of that, so dates closer than this show nothing. */
const LEAST_MILLISECONDS_APART = 60_000;

const COUNTED = new Set(['v', 'version', 'attempt', 'try', 'rev']);
const FINAL = new Set(['final', 'latest']);

/** Whether an attempt is later than another. If their names and their dates disagree, neither is. */
export function isLater(one: SubmissionAttempt, other: SubmissionAttempt): boolean {
  const apart = (one.modifiedAt ?? NaN) - (other.modifiedAt ?? NaN);
  const byDate = Math.abs(apart) >= LEAST_MILLISECONDS_APART ? Math.sign(apart) : 0;
  return byDate + Math.sign(compareNames(one.origin, other.origin)) > 0;
}

/** Compares the first names in which two paths differ. The result is 0 unless they are versions of one name. */
function compareNames(one: string, other: string): number {
  const [ours, theirs] = [namesIn(one), namesIn(other)];
  const at = ours.findIndex((name, index) => name !== theirs[index]);
  const [first, second] = [parseVersion(ours[at] ?? ''), parseVersion(theirs[at] ?? '')];
  if (first.isFinal !== second.isFinal) return first.isFinal ? 1 : -1;
  if (first.stem !== second.stem) return 0;
  const length = Math.max(first.numbers.length, second.numbers.length);
  const differences = Array.from({ length }, (_, index) => (first.numbers[index] ?? 0) - (second.numbers[index] ?? 0));
  return differences.find(Boolean) ?? 0;
}

function namesIn(path: string): readonly string[] {
  return path.replace(/\.\w+$/, '').split('/');
}

/** Splits off the end of a name such as `lab-2`, `lab (1)`, `lab_v3`, `lab-2027-01-04` or `lab-final`. */
function parseVersion(name: string): { stem: string; numbers: readonly number[]; isFinal: boolean } {
  const words = name.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
  const end = words.findLastIndex((word) => !/^\d/.test(word) && !COUNTED.has(word) && !FINAL.has(word)) + 1;
  const suffix = words.slice(end);
  // `lab-1` is a second copy of `lab`, whereas `lab-v1` is a first version.
  const numbers = suffix.flatMap((word, at) =>
    /^\d/.test(word) ? [Number(word) - Number(COUNTED.has(suffix[at - 1] ?? ''))] : [],
  );
  return { stem: words.slice(0, end).join(' '), numbers, isFinal: suffix.some((word) => FINAL.has(word)) };
}
