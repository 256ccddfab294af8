/** The files that a learner takes along to an exercise that continues an earlier one. */
import type { Exercise } from '../pack/model.ts';
import type { SourceFile } from './verdict.ts';

/**
 * The files of an earlier exercise, under the names that they have in the one that continues it.
 * @param exercise the later one, with the entry of the learner's language
 */
export function carriedOver(
  earlier: readonly SourceFile[],
  { entry, keepsEntryAs }: Pick<Exercise, 'entry' | 'keepsEntryAs'>,
): readonly SourceFile[] {
  if (keepsEntryAs === undefined) return earlier;
  const extension = entry.slice(entry.lastIndexOf('.'));
  let name = keepsEntryAs;
  // The learner may have a file of that name already, and must lose neither.
  while (earlier.some(({ path }) => path === name + extension)) name += '_entry';
  return earlier.map((file) => (file.path === entry ? { ...file, path: name + extension } : file));
}
