/**
 * The files of a log-structured merge tree: sorted runs in levels, and the rules that decide which ones to merge next.
 * Level 0 holds the runs that were flushed from memory.
 */
import type { Key, Version } from './messages.ts';
import type { Compaction } from './settings.ts';

/** A file of an LSM tree, sorted by key. It never changes once it is written. */
export interface Run {
  readonly keys: readonly Key[];
  readonly versions: readonly Version[];
}

/** The runs in each level of an LSM tree, the newest first. */
export type Levels = readonly (readonly Run[])[];

export interface Shape {
  readonly compaction: Compaction;
  readonly ratio: number;
  /** The number of rows in a run that is flushed from memory. */
  readonly buffer: number;
  /** The last level, whose size is unlimited. */
  readonly last: number;
}

export interface Merge {
  readonly level: number;
  /** The runs to merge, newest first. */
  readonly inputs: readonly Run[];
  /** The level that receives the result. */
  readonly into: number;
}

export const sizeOf = (runs: readonly Run[]): number => runs.reduce((sum, { keys }) => sum + keys.length, 0);

/** The number of levels needed for this many rows. */
export function lastLevelFor(rows: number, buffer: number, ratio: number): number {
  let last = 1;
  for (let capacity = buffer * ratio; capacity < rows; capacity *= ratio) last++;
  return last;
}

/**
 * The merge that is due, if any. With leveled compaction, each level except the first has a single run, and incoming
 * runs are merged with it. With tiered compaction, a level collects as many runs as the ratio, and then merges them
 * into one run of the next level.
 */
export function findNextMerge(levels: Levels, { compaction, ratio, buffer, last }: Shape): Merge | undefined {
  if (compaction === 'tiered') {
    const level = levels.findIndex((runs) => runs.length >= ratio);
    return level < 0 ? undefined : { level, inputs: levels[level]!, into: Math.min(level + 1, last) };
  }
  let capacity = buffer;
  for (let level = 0; level < last; level++, capacity *= ratio) {
    const runs = levels[level] ?? [];
    // Level 0 is checked last, because merging into a full level would make that one even larger.
    if (level === 0 || sizeOf(runs) < capacity) continue;
    return { level, inputs: [...runs, ...(levels[level + 1] ?? [])], into: level + 1 };
  }
  const fresh = levels[0] ?? [];
  return fresh.length === 0 ? undefined : { level: 0, inputs: [...fresh, ...(levels[1] ?? [])], into: 1 };
}

/** Keeps the newest version of each row. */
export function mergeRuns(inputs: readonly Run[]): Run {
  return inputs.reduce((newer, older) => {
    const keys: Key[] = [];
    const versions: Version[] = [];
    let [left, right] = [0, 0];
    while (left < newer.keys.length || right < older.keys.length) {
      const [one = Infinity, other = Infinity] = [newer.keys[left], older.keys[right]];
      keys.push(Math.min(one, other));
      versions.push(one <= other ? newer.versions[left]! : older.versions[right]!);
      if (one <= other) left++;
      if (other <= one) right++;
    }
    return { keys, versions };
  });
}

/**
 * The levels once a merge has finished.
 * @param result replaces the inputs of the merge. Runs that arrived in the meantime stay
 */
export function afterMerge(levels: Levels, { inputs, into }: Merge, result: Run): Levels {
  const rest = Array.from({ length: Math.max(levels.length, into + 1) }, (_, level) =>
    (levels[level] ?? []).filter((run) => !inputs.includes(run)),
  );
  return rest.map((runs, level) => (level === into ? [result, ...runs] : runs));
}

export const withRun = ([fresh = [], ...others]: Levels, run: Run): Levels => [[run, ...fresh], ...others];

/** A key's version in a run; undefined if the run doesn't have the key. */
export function findVersion({ keys, versions }: Run, key: Key): Version | undefined {
  let [from, to] = [0, keys.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if (keys[middle]! < key) from = middle + 1;
    else to = middle;
  }
  return keys[from] === key ? versions[from] : undefined;
}
