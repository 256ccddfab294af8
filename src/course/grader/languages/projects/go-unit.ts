/** Reads what a Go file declares and refers to. The file needn't compile. */
import type { SourceFile } from '../../verdict.ts';
import { blank, listCaptures, findClosingBracket, blankBlocks } from '../source-text.ts';
import { fileNameOf, folderOf } from './layout.ts';

const COMMENT_OR_LITERAL = /\/\/.*|\/\*[^]*?\*\/|`[^`]*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'/g;
const NAME = String.raw`[\p{L}\w]+`;
const NAMES = String.raw`${NAME}(?:\s*,\s*${NAME})*`;
const STATEMENT = String.raw`(?:^|;)[\t ]*`;
const SINGLE = new RegExp(String.raw`${STATEMENT}(?:func|type|var|const)\s+(${NAMES})`, 'gmu');
const IN_GROUP = new RegExp(`${STATEMENT}(${NAMES})`, 'gmu');
const METHOD = new RegExp(
  String.raw`${STATEMENT}func\s*\([^()[\]]*?(${NAME})(?:\[[^\]]*\])?\s*\)\s*(${NAME})\s*\(`,
  'gmu',
);

export interface Import {
  readonly path: string;
  /** The position of the path's first letter in the file. */
  readonly start: number;
}

export interface GoUnit extends SourceFile {
  readonly folder: string;
  readonly package: string;
  /** The text without comments, and with only the quotes of literals. */
  readonly code: string;
  readonly imports: readonly Import[];
  /** The file's top-level names, and its methods as `Type.Method`. */
  readonly declared: readonly string[];
  readonly words: ReadonlySet<string>;
  /** Whether the file may be only for some systems. Another file may then declare the same names. */
  readonly isConstrained: boolean;
}

/** The build tags that Go sets by itself on the systems that run VS Code. */
const SYSTEM_TAG = String.raw`(?:linux|darwin|windows|unix|[a-z]+bsd|amd64|arm64|arm|cgo|gc)\b`;
const OTHER_TAG = new RegExp(String.raw`^//(?:go:| \+)build (?!${SYSTEM_TAG})\w+\s*$`, 'm');

/** Whether a plain `go build` never looks at a file: a test, or one with a tag such as `ignore` or `integration`. */
export function isIgnored({ path, text }: SourceFile): boolean {
  return /^_|_test\.go$/.test(fileNameOf(path)) || OTHER_TAG.test(text);
}

export function readUnit({ path, text }: SourceFile): GoUnit {
  const code = text.replace(COMMENT_OR_LITERAL, (found) =>
    found.startsWith('/') ? blank(found) : `"${blank(found.slice(1, -1))}"`,
  );
  const imports = [...code.matchAll(/\bimport\s*(?:\([^)]*\)|[^"\n]*" *")/g)].flatMap(({ 0: declaration, index }) =>
    [...declaration.matchAll(/" *"/g)].map((literal) => {
      const start = index + literal.index + 1;
      return { start, path: text.slice(start, start + literal[0].length - 2) };
    }),
  );
  return {
    path,
    text,
    code,
    imports,
    folder: folderOf(path),
    package: /\bpackage\s+(\w+)/.exec(code)?.[1] ?? 'main',
    declared: findDeclarations(code),
    words: new Set(code.match(new RegExp(NAME, 'gu'))),
    isConstrained: /^\/\/go:build /m.test(text) || new RegExp(`_${SYSTEM_TAG}`).test(path),
  };
}

function findDeclarations(code: string): readonly string[] {
  // After a missing brace, the outline would hide the rest. The file must still be found, for the compiler to say so.
  const outline = code.split('{').length === code.split('}').length ? blankBlocks(code) : code;
  const groups = [...outline.matchAll(/\b(?:type|var|const)\s*\(/g)].map(({ 0: head, index }) =>
    outline.slice(index + head.length, findClosingBracket(outline, index)),
  );
  const lists = [...listCaptures(outline, SINGLE), ...groups.flatMap((group) => listCaptures(group, IN_GROUP))];
  const methods = [...outline.matchAll(METHOD)].map(([, type, name]) => `${type}.${name}`);
  return [...lists.flatMap((list) => list.split(/\s*,\s*/)), ...methods].filter((name) => name !== '_');
}
