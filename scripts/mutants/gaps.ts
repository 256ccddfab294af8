/** The code that no recorded test executes. */
import { readFileSync } from 'node:fs';
import { inProject } from '../lib/project.ts';
import { findStretches } from './ranges.ts';
import type { Recording } from './recordings.ts';

export interface Gap {
  readonly file: string;
  readonly line: number;
  readonly code: string;
}

export function findCoverageGaps(file: string, recordings: readonly Recording[]): readonly Gap[] {
  const text = readFileSync(inProject(file), 'utf8');
  // Nobody loads a file of types.
  if (!/^(export )?(async )?(function|class|const)\b/m.test(text)) return [];
  const marks = new Uint8Array(text.length);
  for (const { batches } of recordings)
    for (const { executed } of batches) for (const [start, end] of executed[file] ?? []) marks.fill(1, start, end);
  return findStretches(marks, 0).flatMap(([start, end]) => {
    const code = text.slice(start, end).trim();
    const line = text.slice(0, text.indexOf(code, start)).split('\n').length;
    return /\w/.test(code) ? [{ file, line, code }] : [];
  });
}
