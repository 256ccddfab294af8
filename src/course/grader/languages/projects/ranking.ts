/** Chooses among files that could play the same part, such as a source and the copy that a build has left. */

const ASIDE_FOLDER = /^(?:tests?|__tests__|testdata|examples|build|target|out|dist|bin|old|backups?|scratch)$/i;
const TEST_FILE = /^test_|(?:[._]test|Tests?)\.\w+$/;

/** How many parts of a path suggest a test, a backup or build output. That ranks a file, but never excludes it. */
export function asideness(path: string): number {
  return path.split('/').filter((name) => ASIDE_FOLDER.test(name) || TEST_FILE.test(name)).length;
}

export function depthOf(path: string): number {
  return path.split('/').length;
}

/** The number of folders that two paths have in common at their beginning. */
export function sharedDepth(one: string, other: string): number {
  const folders = other.split('/').slice(0, -1);
  return one.split('/').findIndex((name, index) => name !== folders[index]);
}

/** Keeps the items with the lowest cost. Each further cost breaks the ties of those before it. */
export function keepLowest<Item>(items: readonly Item[], ...costs: ((item: Item) => number)[]): readonly Item[] {
  return costs.reduce((kept, costOf) => {
    const lowest = Math.min(...kept.map(costOf));
    return kept.filter((item) => costOf(item) === lowest);
  }, items);
}

/** Finds the files that fit best as a TypeScript entry, which may have been moved into a folder such as `src`. */
export function findMovedEntries(paths: readonly string[], entry: string, exerciseId: string): readonly string[] {
  return keepLowest(
    paths.filter((path) => `/${path}`.toLowerCase().endsWith(`/${entry}`.toLowerCase())),
    asideness,
    (path) => Number(exerciseId === '' || !path.includes(`${exerciseId}/`)),
    depthOf,
  );
}
