/** Removes cases from an exercise's tests, together with the code that only they use. */
import type { File } from '@babel/types';
import { TESTS_ENTRY } from '../../course/grader/messages.ts';
import { joinPath } from '../../course/pack/files/files.ts';
import type { CodeFile } from '../../course/pack/exercises/outline.ts';
import { splitIntoLexemes } from '../../course/pack/exercises/tokens.ts';
import { messageOf } from '../../shared/contract/messaging/errors.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { findEntanglements } from './hidden/entangled.ts';
import { TestFile } from './hidden/pieces.ts';
import { printKept } from './hidden/print.ts';
import { findResultShapes } from './hidden/result-shapes.ts';
import { Usage } from './hidden/usage.ts';

export interface ExerciseTests {
  /** The exercise's folder, which messages name. */
  readonly folder: string;
  /** The test files, with paths relative to that folder. */
  readonly tests: readonly CodeFile[];
  readonly solution: readonly CodeFile[];
  /** The ids of the cases. */
  readonly visible: readonly string[];
  readonly hidden: readonly string[];
}

/**
 * The files that the visible cases need. They have no comments, because any comment may be about a hidden case.
 * @throws UserError that names the line, if something can't be left out
 */
export async function extractVisibleTests({
  folder,
  tests,
  solution,
  visible,
  hidden,
}: ExerciseTests): Promise<readonly CodeFile[]> {
  const { parse } = await import('@babel/parser');
  const refusal = (file: string, line: number | undefined, message: string): Error =>
    new UserError(`${joinPath(folder, file)}:${line ?? 1}: ${message}`);
  const read = ({ path, text }: CodeFile): File => {
    try {
      return parse(text, { sourceType: 'module', plugins: ['typescript'], attachComment: false });
    } catch (error) {
      const { loc } = error as { readonly loc?: { readonly line: number } };
      throw refusal(
        path,
        loc?.line,
        `${messageOf(error).replace(/\.? \(\d+:\d+\)$/, '')}. Correct it, so the hidden cases can be left out.`,
      );
    }
  };
  const parsed = tests.map((source) => {
    const { program, comments } = read(source);
    return { ...source, comments: comments ?? [], file: new TestFile(source.path, program) };
  });
  const files = new Map(parsed.map(({ path, file }) => [path, file]));
  const entry = files.get(TESTS_ENTRY)?.cases;
  const cases = entry?.parts ?? [];
  const missing = hidden.find((id) => !cases.some(({ key }) => key === id));
  if (missing !== undefined)
    throw refusal(
      TESTS_ENTRY,
      entry?.node.loc?.start.line,
      `The case "${missing}" can't be left out: write it in this file, within "export default cases({ … })".`,
    );

  const words = new Set(
    solution.flatMap(({ path, text }) => splitIntoLexemes(path, text).map((each) => each.text.replaceAll('"', ''))),
  );
  const all = new Usage(files, cases, () => false);
  const mentioned = new Set(all.words.map(({ text }) => text));
  // A spread may hold visible cases. A case that exercise.json doesn't list may be next year's hidden one.
  const shown = cases.filter(({ key }) => key === undefined || visible.includes(key));
  const usage = new Usage(files, shown, (name) => mentioned.has(name) && !words.has(name) && !IMPLICIT.test(name));
  const withheld = new Usage(
    files,
    cases.filter((each) => !shown.includes(each)),
    () => false,
  );
  const entangled = findEntanglements([...files.values()], { visible: usage, all, withheld, hidden, solution: words });
  if (entangled)
    throw refusal(
      entangled.file,
      entangled.node.loc?.start.line,
      entangled.isTable
        ? `Hidden cases share "${entangled.word}" with visible ones that take only some of its rows, but students would get all of them. Give the hidden cases a constant of their own.`
        : `Only hidden cases use "${entangled.word}", but it can't be separated from what visible cases need. Move it into the hidden case, or into a constant of its own.`,
    );
  const said = new Set([...usage.words.map(({ text }) => text), ...[...usage.pieces].map(({ key }) => key)]);
  const shapes = findResultShapes(files, (name) => mentioned.has(name) && !said.has(name) && !IMPLICIT.test(name));
  const kept = new Set([...usage.pieces, ...shapes]);
  return parsed
    .filter(({ file }) => kept.has(file.root))
    .map(({ path, text, comments, file }) => ({ path, text: printKept(text, comments, file.root, kept) }));
}

/** Methods that the language or the simulation calls, so a class needs them even if no visible case names them. */
const IMPLICIT = /^(?:constructor|toString|toJSON|valueOf|then|next|inspect|on[A-Z]\w*)$/;
