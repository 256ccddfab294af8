/** Knip reports files, exports and packages that nothing uses. The product's entry points come from the build. */
import type { KnipConfig } from 'knip';
import { parts } from './scripts/build/parts.ts';

const bundled = Object.values(parts)
  .flatMap((part) => part(true))
  .flatMap(({ entryPoints = {}, alias = {} }) => [...Object.values(entryPoints), ...Object.values(alias)])
  .filter((file) => /\.tsx?$/.test(file));

export default {
  entry: [
    ...bundled,
    'src/**/*.browser.ts',
    'scripts/*.ts',
    'test/webviews/contact-sheet.ts',
    // Other scripts start these in processes of their own.
    'scripts/{measure-servers/service,mutants/browser-coverage,mutants/record,vscode-server/main}.ts',
    'test/**/*.{test,bench}.ts',
  ],
  project: ['{src,webviews,scripts,test}/**/*.{ts,tsx}', '!test/fixtures/**'],
  ignore: ['**/generated/**'],
  // Scripts and configurations name these packages by their paths.
  ignoreDependencies: ['@host-types/node', 'cspell', 'langium-cli', 'pathe'],
  // This file exists only in the build.
  ignoreUnresolved: ['../katex.cjs'],
  ignoreExportsUsedInFile: true,
} satisfies KnipConfig;
