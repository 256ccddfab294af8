import { readFileSync } from 'node:fs';
import { inProject } from '../../../scripts/lib/project.ts';

/** The files of the exercise under a heading of the authors' guide, by their paths in its folder. */
export function readGuideExercise(heading: string): Record<string, string> {
  const section = readFileSync(inProject('docs/teaching/authors.md'), 'utf8')
    .split(`## ${heading}\n`)[1]
    .split('\n## ')[0];
  return Object.fromEntries(
    [...section.matchAll(/^`([\w/.-]+)` .*\n\n```\w+\n([^]*?)```/gm)].map(([, path, text]) => [path, text]),
  );
}
