/** The lint rule `house/no-lazy-cycle`: refuses cycles through `import()`, which `import/no-cycle` doesn't follow. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { ImportingNode, Node, Rule } from './rule.ts';

const RELATIVE_IMPORT = /(?:\bfrom |\bimport[( ]\s*)'(\.[^']*\.tsx?)'/g;

const importsByFile = new Map<string, readonly string[]>();

function readImports(file: string): readonly string[] {
  const known = importsByFile.get(file);
  if (known) return known;
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const imported = [...text.matchAll(RELATIVE_IMPORT)].map((match) => path.resolve(path.dirname(file), match[1]!));
  importsByFile.set(file, imported);
  return imported;
}

/** A file that imports `target` and that `start` leads to; undefined if there is none. */
function findImporter(start: string, target: string): string | undefined {
  const reached = new Set([start]);
  for (const file of reached) {
    const imported = readImports(file);
    if (imported.includes(target)) return file;
    for (const next of imported) reached.add(next);
  }
  return undefined;
}

export const noLazyCycle: Rule = {
  create(context) {
    const folder = path.dirname(context.filename);
    function check(node: Node): void {
      const specifier = (node as ImportingNode).source?.value;
      if (typeof specifier !== 'string' || !specifier.startsWith('.')) return;
      const importer = findImporter(path.resolve(folder, specifier), context.filename);
      if (importer === undefined) return;
      const message = `This leads to ${path.relative(folder, importer)}, which imports this file. Move what both need.`;
      context.report({ node, message });
    }
    return { ImportExpression: check, TSImportType: check };
  },
};
