/** Go's built-in `print` and `println` bypass `os.Stderr`, so a package that calls them gets functions of these names. */
import type { SourceFile } from '../../verdict.ts';
import type { Unit } from './go-unit.ts';

const BODIES = {
  print: 'for _, each := range values { dsimFmt.Print(each) }',
  println: 'dsimFmt.Println(values...)',
};

/** Returns a file for each package that calls one of the two names without declaring it. */
export function shadowPrints(units: readonly Unit[]): readonly SourceFile[] {
  return [...new Set(units.map(({ folder }) => folder))].flatMap((folder) => {
    const own = units.filter((unit) => unit.folder === folder);
    const functions = Object.entries(BODIES)
      .filter(
        ([name]) =>
          own.some(({ code }) => new RegExp(String.raw`(?<![\w.])${name}\(`).test(code)) &&
          !own.some(({ declared }) => declared.includes(name)),
      )
      .map(([name, body]) => `func ${name}(values ...any) { ${body} }\n`);
    if (functions.length === 0) return [];
    return {
      path: `${folder}dsim_prints.go`,
      text: `package ${own[0]!.package}\nimport dsimFmt "fmt"\n${functions.join('')}`,
    };
  });
}
