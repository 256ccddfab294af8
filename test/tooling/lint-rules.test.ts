// @tag slow
/** Each rule that this project adds to the linter refuses a small offense and lets its neighbor through. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { createPlace } from '#harness/workspace.ts';

interface Report {
  readonly diagnostics: readonly { readonly code: string; readonly filename: string }[];
}

const texts: { readonly file: string; readonly code: string; readonly broken: string[] }[] = [];

/** Adds a text to those that are linted. @returns the rules that it breaks, once the linter has run */
function lint(file: string, code: string): readonly string[] {
  // Many texts stand in for `x.ts`, so each gets a file of its own.
  const text = { file: file.replace('/x.', `/x${texts.length}.`), code, broken: [] };
  texts.push(text);
  return text.broken;
}

/** Lints all texts at once, in a checkout that holds nothing but them and the linter's configuration. */
async function runLinter(): Promise<void> {
  const place = await createPlace(null);
  const settings = ['oxlint.config.ts', 'package.json', 'tsconfig.json', 'tsconfig.base.json'];
  const rules = ['scripts/lint', 'scripts/lib/project.ts', 'scripts/lib/subpaths.ts'];
  for (const part of [...settings, ...rules])
    await cp(inProject(part), path.join(place.folder, part), { recursive: true });
  for (const { file, code } of texts) {
    await mkdir(path.dirname(path.join(place.folder, file)), { recursive: true });
    await writeFile(path.join(place.folder, file), code);
  }
  const output = await new Promise<string>((resolve) => {
    const folders = ['src', 'test', 'webviews', 'scripts'];
    const program = [inProject('node_modules/oxlint/bin/oxlint'), '--no-ignore=vcs', '--format=json', ...folders];
    execFile(process.execPath, program, { cwd: place.folder, maxBuffer: 1e8 }, (_error, stdout) => resolve(stdout));
  });
  const { diagnostics } = JSON.parse(output) as Report;
  for (const { file, broken } of texts)
    broken.push(...diagnostics.filter(({ filename }) => filename === file).map(({ code }) => code));
  await place.remove();
}

function refuses(file: string, code: string, rule: string): void {
  const broken = lint(file, code);
  it(`${file} refuses ${code}`, () => assert.ok(broken.includes(rule), `It breaks ${broken.join(', ') || 'no rule'}.`));
}

function allows(file: string, code: string): void {
  const broken = lint(file, code);
  it(`${file} allows ${code}`, () => assert.deepEqual(broken, []));
}

/** Each line of the table has a file, and then what it imports. */
function importsIn(table: string) {
  const lines = table.trim().split(/\n */);
  return lines.map((line) => line.split(' ')).flatMap(([file, ...all]) => all.map((one) => [file!, one] as const));
}

describe('lint rules', () => {
  before(runLinter);

  const refusedImports = importsIn(`
    src/shared/util/x.ts node:fs ../contract/simulation.ts
    src/shared/contract/x.ts ../../course/pack/model.ts ../../engine/sim/time.ts preact
    src/shared/os/x.ts ../../course/pack/files.ts
    src/engine/sim/x.ts node:fs valibot @stdlib/math-base-special-ln ../check/monitor.ts ../building-blocks/ring.ts
    src/engine/sim/x.ts ../../shared/contract/simulation.ts ../../shared/os/thread.ts
    src/engine/queueing/x.ts ../building-blocks/ring.ts ../../design/run/plan.ts
    src/engine/check/x.ts ../building-blocks/ring.ts
    src/engine/check/import/x.ts jsonc-parser
    src/engine/building-blocks/x.ts ../../simulation/catalog/kit/model/numbers.ts
    src/simulation/catalog/consensus/raft/model/x.ts ../decisions.ts ../../../kit/format.ts valibot node:fs
    src/simulation/measurement/model/elections/x.ts ../../../catalog/registry.ts
    src/engine/x.ts ../shared/contract/simulation.ts
    src/design/run/x.ts ../drawing/reading/reading.ts valibot
    src/design/checks/x.ts ../../simulation/catalog/registry.ts ../flow/legacy/compile.ts node:fs
    src/design/flow/legacy/x.ts ../../../course/pack/model.ts
    src/hosts/cli/x.ts ../../course/pack/legacy/guides/steps.ts
    src/simulation/catalog/x.ts ../../course/grader/verdict.ts node:path
    src/simulation/scenario/x.ts ../../hosts/vscode/host.ts node:fs langium/lsp
    src/course/pack/x.ts ../../programs/runtime/pacer.ts ../../../scripts/lib/project.ts
    src/course/grader/worker/x.ts node:vm
    src/programs/services/x.ts ../../authoring/check/check-pack.ts
    src/authoring/check/x.ts ../../hosts/vscode/host.ts
    webviews/simulation/x.ts ../../src/course/pack/model.ts ../lesson/main.tsx @vscode/webview-ui-toolkit
    webviews/kit/x.ts @vscode/webview-ui-toolkit ../../src/shared/os/thread.ts
    webviews/lesson/x.ts mermaid node:fs
    src/engine/sim/x.ts #course/pack/model.ts #shared/os/thread.ts
    src/hosts/cli/x.ts #course/pack/legacy/guides/steps.ts #scripts/lib/project.ts
    webviews/kit/x.ts #engine/sim/time.ts
  `);
  for (const [file, specifier] of refusedImports) refuses(file, `import '${specifier}';`, 'house(imports)');

  const allowedImports = importsIn(`
    src/shared/contract/x.ts valibot ../util/text.ts
    src/engine/sim/math.ts @stdlib/math-base-special-ln
    src/engine/check/import/json.ts jsonc-parser
    src/simulation/catalog/consensus/raft/model/x.ts #engine/sim/time.ts ../../../kit/model/flaw.ts
    src/simulation/measurement/model/elections/x.ts ../../../catalog/consensus/raft/model/server.ts
    src/simulation/scenario/x.ts ../catalog/registry.ts #engine/sim/time.ts langium
    src/course/practice/x.ts ts-fsrs #design/report/answers.ts
    src/course/pack/x.ts ./legacy/conditions/index.ts
    src/course/pack/legacy/guides/x.ts ./steps.ts ../../model.ts
    src/hosts/language-server/x.ts langium/lsp #simulation/scenario/problem.ts
    src/hosts/vscode/x.ts #course/grader/verdict.ts vscode
    webviews/simulation/x.ts ../kit/panel.tsx #shared/contract/simulation.ts
    webviews/kit/controls/toolkit.ts @vscode/webview-ui-toolkit
    test/host/x.ts vscode
  `);
  for (const [file, specifier] of allowedImports) allows(file, `import '${specifier}';`);

  refuses('src/course/plan/x.ts', "import '../../engine/sim/time.ts';", 'house(subpath-imports)');
  refuses('src/course/plan/x.ts', "import '#course/pack/model.ts';", 'house(subpath-imports)');

  const indirect = ["export * from 'node:fs';", "void import('node:fs');", "export type X = import('node:fs').Stats;"];
  for (const code of indirect) refuses('src/engine/sim/x.ts', code, 'house(imports)');

  for (const file of ['test/engine/x.ts', 'scripts/x.ts', 'src/course/grader/x.ts'])
    refuses(file, "import 'vscode';", 'eslint(no-restricted-imports)');

  const calls = ['log(2)', 'exp(2)', 'pow(2, 3)', 'sin(2)', 'cos(2)', 'tan(2)', 'hypot(2, 3)', 'cbrt(2)', 'random()'];
  const properties = [...calls.map((call) => `Math.${call}`), "Math['log'](2)", "'a'.localeCompare('b')"];
  const clocks = ['Date.now()', 'performance.now()', 'setTimeout(name, 1)'];
  const inexact = {
    'eslint(no-restricted-properties)': properties,
    'house(exact-math)': ['Math[name](2)', 'name(Math)', '2 ** 3', 'name **= 3'],
    'eslint(no-restricted-globals)': [...clocks, 'process.exit()', 'new Intl.NumberFormat()', 'globalThis.name'],
  };
  for (const file of [
    'src/engine/sim/x.ts',
    'src/design/checks/x.ts',
    'src/simulation/catalog/consensus/raft/model/x.ts',
    'src/simulation/scenario/x.ts',
    'src/course/grader/grading/x.ts',
  ]) {
    for (const [rule, codes] of Object.entries(inexact))
      for (const code of codes) refuses(file, `export let name: any; export const x = () => { ${code}; };`, rule);
  }

  // The rule allows the operations that IEEE 754 defines exactly.
  allows(
    'src/engine/sim/x.ts',
    'export const x = (a: number): number => Math.floor(Math.sqrt(a) * 2 / Math.max(a, 1));',
  );

  refuses('test/course/grader/x.test.ts', 'export const x = performance.now();', 'eslint(no-restricted-properties)');
  refuses('test/course/grader/x.test.ts', 'setTimeout(() => undefined, 100);', 'eslint(no-restricted-globals)');

  refuses('src/course/grader/x.ts', 'export const x: any = 1;', 'typescript(no-explicit-any)');
  refuses('src/course/grader/x.ts', 'const x = 1;', 'eslint(no-unused-vars)');
  refuses('src/course/grader/x.ts', 'Promise.resolve(1);', 'typescript(no-floating-promises)');

  lint('src/course/tree.ts', "import type { Forest } from './forest.ts'; export type Tree = { below: Forest };");
  refuses(
    'src/course/forest.ts',
    "import type { Tree } from './tree.ts'; export type Forest = Tree[];",
    'import(no-cycle)',
  );
  lint('src/course/content.ts', "export type { Id } from './panel.ts';");
  refuses(
    'src/course/panel.ts',
    "export type Id = 1; export const x = import('./content.ts');",
    'house(no-lazy-cycle)',
  );
  allows('src/course/x.ts', "export const x = import('./content.ts');");
  lint('test/harness/window.ts', "export type { Port } from '#scripts/server.ts';");
  refuses(
    'scripts/server.ts',
    "export type Port = 1; export const x = import('#harness/window.ts');",
    'house(no-lazy-cycle)',
  );
});
