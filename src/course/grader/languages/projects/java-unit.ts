/** Reads what a Java file declares and refers to. The file needn't compile. */
import type { SourceFile } from '../../verdict.ts';
import { bodyOf, codeOf, IMPORT, TYPE_DECLARATION } from '../java-source.ts';
import { captured, outlineOf } from '../source-text.ts';

export const PACKAGE = /\bpackage\s+([\p{L}\w.]+)\s*;/gu;
const DOTTED_NAME = /(?<![\p{L}\w$.])[\p{L}_$][\p{L}\w$]*(?:\s*\.\s*[\p{L}\w$]+)*/gu;

/** A compilation unit. */
export interface Unit extends SourceFile {
  /** Empty for the unnamed package. */
  readonly package: string;
  readonly imports: readonly string[];
  /** The simple names of its classes, including the nested ones. */
  readonly types: readonly string[];
  readonly topLevel: readonly string[];
  /** The names in it that may lead to another file. */
  readonly references: ReadonlySet<string>;
}

export function readUnit({ path, text }: SourceFile): Unit {
  const body = bodyOf(text);
  const imports = captured(codeOf(text), IMPORT);
  const imported = imports.map((name) => name.split('.').at(-1));
  const topLevel = [...outlineOf(body).matchAll(TYPE_DECLARATION)];
  // A nested class hides another file's class of that name, but only within its own top-level class.
  const starts = [0, ...topLevel.map(({ index }) => index)];
  const references = starts.flatMap((start, index) => {
    const part = body.slice(start, starts[index + 1]);
    const hidden = new Set([...imported, ...captured(part, TYPE_DECLARATION)]);
    const names = (part.match(DOTTED_NAME) ?? []).map((name) => name.replace(/\s/g, ''));
    return names.filter((name) => !hidden.has(name.split('.')[0]));
  });
  return {
    path,
    text,
    package: captured(body, PACKAGE)[0] ?? '',
    imports,
    types: captured(body, TYPE_DECLARATION),
    topLevel: topLevel.map(([, name = '']) => name),
    references: new Set([...imports, ...references]),
  };
}
