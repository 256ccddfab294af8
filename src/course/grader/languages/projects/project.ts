/** Finds the solution in a learner's project, however it is laid out. No build tool runs for that. */
import { isCodeIn } from '../../learner-files.ts';
import type { SourceFile } from '../../verdict.ts';
import type { Language } from '../language.ts';
import { goLayout } from './go.ts';
import { javaLayout } from './java.ts';
import { fileNameOf, FIT, type Contents, type Layout, type Project } from './layout.ts';
import { pythonLayout } from './python.ts';
import { asideness, depthOf, keepLowest } from './ranking.ts';

const LAYOUTS: Readonly<Record<string, Layout>> = { python: pythonLayout, java: javaLayout, go: goLayout };

/**
 * Finds the files that fit best as the entry. There are several only if nothing tells them apart.
 * @param exerciseId a folder of this name is preferred, because a repository may hold several exercises
 */
export function findEntries(
  language: Language,
  files: readonly SourceFile[],
  exports: readonly string[],
  exerciseId = '',
): readonly SourceFile[] {
  const contents = contentsOf(language, files, exports);
  const rate = (file: SourceFile): number => LAYOUTS[language.id]?.rateEntry(file, contents) ?? FIT.none;
  const candidates = contents.code.filter((file) => rate(file) !== FIT.none);
  return keepLowest(
    candidates,
    ({ path }) => Number(asideness(path) > 0 || !path.split('/').includes(exerciseId)),
    ({ path }) => Number(path !== language.entry),
    ({ path }) => asideness(path),
    (file) => -rate(file),
    ({ path }) => depthOf(path),
    ({ path }) => Number(fileNameOf(path) !== language.entry),
  );
}

/** Selects the files that the solution uses. In a learner's own language, or without an entry, those are all of them. */
export function findProject(language: Language, files: readonly SourceFile[], exports: readonly string[]): Project {
  const layout = LAYOUTS[language.id];
  const contents = contentsOf(language, files, exports);
  const [entry = files.find(({ path }) => path === language.entry)] = findEntries(language, files, exports);
  if (layout && entry) return layout.arrange(entry, contents);
  const sources = layout ? contents.code : files;
  return { entry: language.entry, sources, running: sources, copies: sources };
}

function contentsOf(language: Language, files: readonly SourceFile[], exports: readonly string[]): Contents {
  const code = files.filter(({ path }) => isCodeIn(language, path));
  return {
    code: code.sort((one, other) => asideness(one.path) - asideness(other.path)),
    others: files.filter(({ path }) => !isCodeIn(language, path)),
    exports,
  };
}
