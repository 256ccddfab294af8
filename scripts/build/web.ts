/** Builds the extension for browsers, from the same source. Whatever would need Node there fails the build. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { BuildOptions, Plugin } from 'esbuild';
import type { WebCourse } from '#hosts/vscode/course/pack-reader.browser.ts';
import { root } from '../lib/project.ts';
import { resolveSpecifier } from '../lib/subpaths.ts';
import { packagedFiles } from './shipped.ts';

/**
 * The modules that the build for browsers leaves out. The code that uses them checks first where it runs
 * (src/hosts/vscode/computer.ts).
 */
const NEED_A_COMPUTER = [
  'src/course/grader/languages/toolchain.ts',
  'src/course/pack/files/files-beside.ts',
  'src/programs/own-code/',
  'src/hosts/vscode/assistants/mcp-setup.ts',
  'src/hosts/vscode/assistants/set-up-assistant.ts',
  'src/hosts/vscode/authoring/check.ts',
  'src/hosts/vscode/authoring/create.ts',
  'src/hosts/vscode/authoring/export-for-students.ts',
  'src/hosts/vscode/authoring/preview.ts',
  'src/hosts/vscode/course/pack-folders.ts',
  'src/hosts/vscode/exercises/serve.ts',
  'src/hosts/vscode/panels/run-files/save-page.ts',
  'src/hosts/vscode/testing/step-filter.ts',
  'src/hosts/vscode/testing/terminal.ts',
  'src/hosts/vscode/toolchain-settings.ts',
];

const NODE_GLOBAL = /(?<![\w./-])(?:Buffer\.\w|process\.(?:env|platform|cwd|execPath)|setImmediate\()/;

const nameOf = (file: string): string => path.relative(root, file).split(path.sep).join('/');

/** Takes `name.browser.ts` instead of `name.ts` where there is one. */
const withoutNode: Plugin = {
  name: 'without-node',
  setup(build) {
    build.onResolve({ filter: /^[.#].*\.ts$/ }, ({ path: imported, resolveDir }) => {
      const file = resolveSpecifier(imported, resolveDir);
      if (file === undefined) return undefined;
      if (NEED_A_COMPUTER.some((start) => nameOf(file).startsWith(start))) return { path: 'it', namespace: 'left-out' };
      const twin = file.replace(/\.ts$/, '.browser.ts');
      return existsSync(twin) ? { path: twin } : undefined;
    });
    build.onLoad({ filter: /./, namespace: 'left-out' }, () => ({ contents: 'module.exports = {};' }));
    build.onLoad({ filter: /\.ts$/ }, ({ path: file }) => {
      const [global] = NODE_GLOBAL.exec(readFileSync(file, 'utf8')) ?? [];
      const text = `${nameOf(file)} uses "${global}", which browsers lack.`;
      return global === undefined ? undefined : { errors: [{ text }] };
    });
  },
};

/** We import KaTeX and its plugin for Markdown requires it, which would bundle both of its builds. */
const ONE_KATEX = { katex: './node_modules/katex/dist/katex.mjs' };

/** VS Code loads a single script, as a CommonJS module. A Web Worker loads it as a plain script. */
export const webExtension: BuildOptions = {
  outdir: 'dist/web',
  platform: 'browser',
  target: 'es2023',
  format: 'iife',
  globalName: 'entry',
  footer: { js: "if (typeof module === 'object') module.exports = entry; else entry.runThread();" },
  external: ['vscode'],
  alias: { ...ONE_KATEX, 'node:path': 'pathe' },
  plugins: [withoutNode],
};

const COURSE = 'exercises/core/';

export const WEB_COURSE = 'dist/web/course.json';

/**
 * Serializes the course's index and list of files for browsers.
 * @param index the index of the built-in pack
 */
export function webCourse(index: string): string {
  const { result } = JSON.parse(index) as Pick<WebCourse, 'result'>;
  const files = packagedFiles().flatMap((file) => (file.startsWith(COURSE) ? [file.slice(COURSE.length)] : []));
  return JSON.stringify({ files, result } satisfies WebCourse);
}
