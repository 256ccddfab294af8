/** A transcript is all that a person sees while doing something, as a text that is kept here and compared whole. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createPatch } from 'diff';
import { canReach, type Subject } from './reach.ts';

/** Set by `npm run transcripts`. */
const accepts = process.env['DSM_ACCEPT_TRANSCRIPTS'] !== undefined;

export type Lines = AsyncIterable<string> | Iterable<string>;

export async function linesOf(played: Lines): Promise<readonly string[]> {
  const lines: string[] = [];
  for await (const line of played) lines.push(line);
  return lines;
}

/** Empty if it hasn't been written yet. */
export function keptText(folder: string, name: string): string {
  const file = path.join(import.meta.dirname, '..', folder, `${name}.txt`);
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/**
 * Declares a test for each of the texts `FOLDER/NAME.txt`.
 * @param relative the folder, written as a path so that `--changed` sees that the test depends on it
 * @param play yields the lines of one of them
 * @param subjectOf narrows down which changes can reach one of them
 */
export function transcripts(
  relative: string,
  names: readonly string[],
  play: (name: string) => Lines,
  subjectOf?: (name: string) => Subject,
): void {
  const folder = path.basename(relative);
  const place = path.join(import.meta.dirname, '..', folder);
  const changed = process.env['DSM_CHANGED']?.split('\n');
  const played =
    changed && subjectOf ? names.filter((name) => canReach(changed, folder, name, subjectOf(name))) : names;
  describe('transcript', () => {
    for (const name of played)
      it(`${folder}/${name}`, async () => {
        const lines = await linesOf(play(name));
        const seen = `${lines.join('\n').replaceAll(/ +$/gm, '').trim()}\n`;
        if (accepts) {
          mkdirSync(place, { recursive: true });
          writeFileSync(path.join(place, `${name}.txt`), seen);
        } else compare(`${folder}/${name}`, keptText(folder, name), seen);
      });

    it(`${folder} has no text that nobody plays`, () => {
      const stale = readdirSync(place).filter((file) => !names.includes(path.basename(file, '.txt')));
      if (accepts) for (const file of stale) rmSync(path.join(place, file));
      else assert.deepEqual(stale, []);
    });
  });
}

/** Enough to see what kind of change it is. After accepting, git shows all of it. */
const LINES_OF_DIFF = 60;

function compare(name: string, kept: string, seen: string): void {
  if (seen === kept) return;
  const diff = createPatch(name, kept, seen, '', '', { context: 2 })
    .split('\n')
    .slice(4, 4 + LINES_OF_DIFF);
  throw new Error(
    [`People would see something else. If that is meant: npm run transcripts -- ${name}`, ...diff].join('\n'),
  );
}
