/** Reflection can't find a Go package's variables, so generated files list them for `go/gopath/src/dsim/variables`. */
import type { SourceFile } from '../../verdict.ts';
import { findVariables, type Unit } from './go-unit.ts';
import { fileNameOf } from './layout.ts';

/**
 * Returns a list for each file. It has that file's constraints and the end of its name, so both are built on the same
 * systems.
 * @param needed the files whose variables may be refused. Those of a demo or a draft cost no points
 */
export function listVariables(units: readonly Unit[], needed: readonly Unit[]): readonly SourceFile[] {
  if (units.every((unit) => findVariables(unit).length === 0)) return [];
  return units.map((unit) => {
    const pointers = findVariables(unit).map((name) => `"${name}": &${name}`);
    const path = JSON.stringify(needed.includes(unit) ? unit.path : '');
    const file = `dsimVariables.File{Path: ${path}, Variables: map[string]interface{}{${pointers.join(', ')}}}`;
    const lines = [
      ...(unit.text.match(/^\/\/(?:go:| \+)build .*/gm) ?? []),
      '',
      `package ${unit.package}`,
      'import (_ "dsim/refusals"; dsimVariables "dsim/variables")',
      `func init() { dsimVariables.Files = append(dsimVariables.Files, ${file}) }`,
    ];
    return { path: `${unit.folder}dsim-variables-${fileNameOf(unit.path)}`, text: `${lines.join('\n')}\n` };
  });
}
