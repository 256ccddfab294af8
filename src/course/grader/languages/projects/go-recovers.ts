/** Go has no hook for a recovered panic, so the result of `recover()` is passed through a function of the driver. */
import type { Edit } from '../source-text.ts';
import type { Unit } from './go-unit.ts';

/** Matches the built-in where its result is assigned, or where it begins a deferred function. */
const RECOVER = /(?<==\s*|\bdefer func\(\)\s*\{\s*(?:if\s+)?)recover\(\)/g;

/** Returns the edits for a file. @param siblings the files of its package, which has to contain the driver */
export function reportRecovers({ code }: Unit, siblings: readonly Unit[]): readonly Edit[] {
  const isShadowed =
    /(?<![\w.])recover\b(?!\(\))/.test(code) || siblings.some(({ declared }) => declared.includes('recover'));
  if (isShadowed) return [];
  return [...code.matchAll(RECOVER)].map(({ 0: call, index }) => ({
    start: index,
    end: index + call.length,
    text: `dsimRecovered(${call})`,
  }));
}
