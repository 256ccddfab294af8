/** Checks the imports of compiled modules before anything runs. At run time, a missing name would just be `undefined`. */
import { resolveImport, type CompiledModule } from './realm/program.ts';
import { escapeRegExp } from './patterns.ts';
import type { Location, SourceFile } from './verdict.ts';

/** Why code can't be compiled, and where. */
export interface CompileFailure {
  readonly kind: 'failed';
  readonly message: string;
  readonly location: Location;
}

interface Import {
  /** The text in quotes. */
  readonly specifier: string;
  /** The names that are used, including `default`. */
  readonly names: readonly string[];
}

/** Recognizes what Sucrase writes: `var _max = require('./max');` and then `_max.name`. */
export function parseImports(code: string): readonly Import[] {
  return [...code.matchAll(/(?:\bvar (_\w+) = )?\brequire\((['"])(.+?)\2\)/g)].map(([, variable, , specifier = '']) => {
    if (variable === undefined) return { specifier, names: [] };
    const byDefault = new RegExp(`\\bvar (\\w+) = _interopRequireDefault\\(${variable}\\)`).exec(code)?.[1];
    const uses = [
      ...code.matchAll(new RegExp(`\\b(?:${[variable, byDefault].filter(Boolean).join('|')})\\.([\\w$]+)`, 'g')),
    ];
    return { specifier, names: [...new Set(uses.map(([, name = '']) => name))] };
  });
}

/** Finds the first import of a missing file, or of a name that the file doesn't export. */
export function findBrokenImport(
  files: ReadonlyMap<string, SourceFile>,
  modules: ReadonlyMap<string, CompiledModule>,
): CompileFailure | undefined {
  for (const { path, code } of modules.values()) {
    const { text } = files.get(path)!;
    for (const { specifier, names } of parseImports(code)) {
      const written = new RegExp(`\\b(?:from|import)\\s*\\(?\\s*['"]${escapeRegExp(specifier)}['"]`).exec(text);
      if (!written || !/^\.\.?\//.test(specifier)) continue;
      const fail = (message: string, name?: string): CompileFailure => ({
        kind: 'failed',
        message,
        location: { file: path, ...locateImport(text, written.index, name) },
      });
      const target = resolveImport(path, specifier, files);
      if (target === undefined) {
        const isMiswritten =
          resolveImport(
            path.toLowerCase(),
            specifier.toLowerCase(),
            new Map([...files.keys()].map((each) => [each.toLowerCase(), each])),
          ) !== undefined;
        return fail(`There is no file ${specifier}.${isMiswritten ? ' File names are case-sensitive.' : ''}`);
      }
      const missing = names.find((name) => !exportsName(modules.get(target)!.code, files.get(target)!.text, name));
      if (missing === 'default')
        return fail(`${specifier} has no default export. Import what you need by name, in braces.`);
      if (missing !== undefined) return fail(`${specifier} does not export ${missing}.`, missing);
    }
  }
  return undefined;
}

/** Whether a module exports a name. For types, only re-exports use the name, and they need no value. */
function exportsName(code: string, text: string, name: string): boolean {
  const isExported = new RegExp(
    `\\bexports\\.\\s*${escapeRegExp(name)}(?![\\w$])|_createNamedExportFrom\\(\\w+, '${escapeRegExp(name)}'|_createStarExport\\(|\\bmodule\\.exports\\b`,
  );
  return isExported.test(code) || new RegExp(`\\b(?:interface|type)\\s+${escapeRegExp(name)}(?![\\w$])`).test(text);
}

/** The position of an import or re-export, or of a name in its braces. @param end the position of the module's name */
function locateImport(text: string, end: number, name?: string): { line: number; column: number } {
  const keywords = [...text.matchAll(/\b(?:import|export)\b/g)];
  const start = keywords.findLast(({ index }) => index <= end)?.index ?? 0;
  const named = name === undefined ? -1 : text.slice(start, end).search(new RegExp(`\\b${escapeRegExp(name)}\\b`));
  const before = text.slice(0, start + Math.max(0, named)).split('\n');
  return { line: before.length, column: before.at(-1)!.length + 1 };
}
