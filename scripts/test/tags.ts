/**
 * A test file's first line may have a tag, which says when the file runs. A file without one runs in `npm test` and in
 * the gate, so a new test can't be forgotten.
 *
 *   // @tag slow           not in plain `npm test`, but in the gate
 *   // @tag second-half    only in the second half of CI
 */
import { readFileSync } from 'node:fs';
import { inProject } from '../lib/project.ts';
import { UsageError } from './usage-error.ts';

const TAGS = ['slow', 'second-half'] as const;
export type Tag = (typeof TAGS)[number];

const known = new Map<string, Tag | undefined>();

/** @param file a path from the checkout's root */
export function tagOf(file: string): Tag | undefined {
  if (!known.has(file)) known.set(file, parseTag(file, readFileSync(inProject(file), 'utf8')));
  return known.get(file);
}

/** @throws UsageError for a tag that is unknown or misplaced, which would otherwise have no effect */
export function parseTag(file: string, code: string): Tag | undefined {
  let tag: Tag | undefined;
  for (const { 0: line, index } of code.matchAll(/^[ /*]*@tag.*/gm)) {
    tag = TAGS.find((name) => line.trimEnd() === `// @tag ${name}`);
    if (!tag) {
      const choices = TAGS.map((name) => `"// @tag ${name}"`).join(' or ');
      throw new UsageError(`${file} has the unknown tag "${line.trim()}". Write ${choices}.`);
    }
    if (index > 0) throw new UsageError(`${file} has a tag below its first line. Keep one tag, in the first line.`);
  }
  return tag;
}
