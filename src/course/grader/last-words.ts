/** What a program wrote to its standard error before it ended. In an unknown language, any line may be the reason. */
import { basename } from 'node:path';
import { findErrorLine } from './child-process.ts';
import { withoutJvmNotes } from './languages/jvm-notes.ts';

const MAX_LINES = 12;
const LONGEST_LINE = 300;

/** Removes the folder with a program's copy from the paths in a text, because it differs from run to run. */
export function withoutFolder(text: string, folder: string): string {
  const name = basename(folder);
  // The pattern stops at a space, which a user's name may have.
  const inFolder = new RegExp(String.raw`(?<![^\s'"(])[^\s'"(]*${name}([\\/])?`, 'g');
  return text.replaceAll(folder, name).replace(inFolder, (_, separator?: string) => (separator ? '' : '.'));
}

/**
 * The last lines, after the first error if that came earlier. Stack frames are left out.
 * @param folder where the copy of the program ran
 */
export function lastWordsIn(stderr: string, folder: string): string {
  const lines = withoutFolder(withoutJvmNotes(stderr), folder)
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\s+at /.test(line))
    .map((line) => line.slice(0, LONGEST_LINE).trimEnd());
  const earlier = findErrorLine(lines.slice(0, -MAX_LINES).join('\n'));
  return [...(earlier === undefined ? [] : [earlier, '…']), ...lines.slice(-MAX_LINES)].join('\n');
}
