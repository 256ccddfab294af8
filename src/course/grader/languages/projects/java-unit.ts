/** Reads what a Java file declares and refers to. The file needn't compile. */
import type { SourceFile } from '../../verdict.ts';
import { bodyOf, blankCommentsAndLiterals, IMPORT, TYPE_DECLARATION } from '../java-source.ts';
import { listCaptures, blankBlocks } from '../source-text.ts';

export const PACKAGE = /\bpackage\s+([\p{L}\w.]+)\s*;/gu;
const DOTTED_NAME = /(?<![\p{L}\w$.])[\p{L}_$][\p{L}\w$]*(?:\s*\.\s*[\p{L}\w$]+)*/gu;

/** A compilation unit. */
export interface JavaUnit extends SourceFile {
  /** The name of the file's package, which is empty for the unnamed package. */
  readonly package: string;
  readonly imports: readonly string[];
  /** The simple names of its classes, including the nested ones. */
  readonly types: readonly string[];
  readonly topLevel: readonly string[];
  /** The names in the file that may lead to another file. */
  readonly references: ReadonlySet<string>;
}

export function readUnit({ path, text }: SourceFile): JavaUnit {
  const body = bodyOf(text);
  const imports = listCaptures(blankCommentsAndLiterals(text), IMPORT);
  const imported = imports.map((name) => name.split('.').at(-1));
  const references = findFreeNames(body).filter((name) => !imported.includes(name.split('.')[0]));
  return {
    path,
    text,
    package: listCaptures(body, PACKAGE)[0] ?? '',
    imports,
    types: listCaptures(body, TYPE_DECLARATION),
    topLevel: listCaptures(blankBlocks(body), TYPE_DECLARATION),
    references: new Set([...imports, ...references]),
  };
}

/** Finds the names that no class of this file explains. A nested class hides others only within its own block. */
function findFreeNames(body: string): readonly string[] {
  const parts = body.split(/([{}])/).values();
  const readBlock = (): readonly string[] => {
    const inner: (readonly string[])[] = [];
    let own = '';
    for (const part of parts) {
      if (part === '}') break;
      if (part === '{') inner.push(readBlock());
      else own += `${part};`;
    }
    const declared = listCaptures(own, TYPE_DECLARATION);
    const names = (own.match(DOTTED_NAME) ?? []).map((name) => name.replace(/\s/g, ''));
    return [...names, ...inner.flat()].filter((name) => !declared.includes(name.split('.')[0] ?? ''));
  };
  return readBlock();
}
