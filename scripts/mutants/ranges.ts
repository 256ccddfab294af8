/** Parts of a text, as V8's coverage reports them. */
import type { Profiler } from 'node:inspector';
import { rootUrl } from '../lib/project.ts';

/** A half-open range of offsets in a text. Node replaces types with spaces, so offsets fit the source. */
export type Range = readonly [start: number, end: number];

/** The executed ranges of the product's files, by their paths in the checkout. */
export function collectExecutedRanges(
  scripts: readonly Profiler.ScriptCoverage[],
  folders = ['src', 'webviews'],
): Record<string, readonly Range[]> {
  const executed: Record<string, readonly Range[]> = {};
  for (const { url, functions } of scripts) {
    if (!folders.some((folder) => url.startsWith(`${rootUrl}${folder}/`))) continue;
    // With a query, a test loads a module a second time.
    const file = url.slice(rootUrl.length).replace(/\?.*/, '');
    executed[file] = [...(executed[file] ?? []), ...flattenRanges(functions.flatMap(({ ranges }) => ranges))];
  }
  return executed;
}

/** Flattens coverage into the ranges that were executed. V8's ranges are nested, and the innermost one counts. */
export function flattenRanges(nested: readonly Profiler.CoverageRange[]): readonly Range[] {
  const marks = new Uint8Array(Math.max(0, ...nested.map(({ endOffset }) => endOffset)));
  const outerFirst = nested.toSorted((a, b) => a.startOffset - b.startOffset || b.endOffset - a.endOffset);
  for (const { startOffset, endOffset, count } of outerFirst) marks.fill(count > 0 ? 1 : 0, startOffset, endOffset);
  return findStretches(marks, 1);
}

/** The ranges in which all marks are the given one. */
export function findStretches(marks: Uint8Array, mark: 0 | 1): readonly Range[] {
  const ranges: Range[] = [];
  for (let start = marks.indexOf(mark); start >= 0;) {
    const end = marks.indexOf(1 - mark, start);
    ranges.push([start, end < 0 ? marks.length : end]);
    start = end < 0 ? -1 : marks.indexOf(mark, end);
  }
  return ranges;
}
