/** Checks the JavaScript and CSS that ship, libraries included, against the oldest Chromium and Node. */
import { readFileSync } from 'node:fs';
import { inProject } from '../lib/project.ts';
import { OLDEST, type Runtime } from './oldest.ts';
import { createScanner } from './scan.ts';

/** The host's code counts for Chromium too: it holds the panels' inline script, and saved pages embed its chunks. */
const FILES: Readonly<Record<Runtime, RegExp>> = {
  chrome: /^dist\/.*\.(js|css)$/,
  nodejs: /^dist\/(?!web\/|webviews\/).*\.c?js$/,
};

/** Code that does no harm. Each pattern matches one use, so any other use of the same feature is still found. */
const HARMLESS: readonly RegExp[] = [
  // Preact falls back to insertBefore.
  /\.moveBefore ?&&[^?]{1,40}\? ?[\w$]+\.moveBefore\(/g,
  // esbuild's loader of binary files has its own decoder.
  /Uint8Array\.fromBase64 ?\|\|/g,
  // vscode-uri and picomatch look for a browser first.
  /typeof navigator[^;]{1,160}/g,
  // Chevrotain validates a grammar with it, which Langium skips in production mode.
  /\.allProductions[^.]{1,40}Object\.groupBy/g,
  // esbuild adds the prefix.
  /-webkit-print-color-adjust: ?exact;\s*print-color-adjust/g,
];

function withoutHarmless(text: string): string {
  return HARMLESS.reduce((rest, pattern) => rest.replace(pattern, ''), text);
}

/** @throws Error that lists each feature that is too new, with its file */
export function checkCompatibility(files: ReadonlySet<string>): void {
  const problems: string[] = [];
  for (const runtime of Object.keys(OLDEST) as Runtime[]) {
    const scan = createScanner(runtime);
    for (const file of [...files].filter((each) => FILES[runtime].test(each)))
      for (const feature of scan(withoutHarmless(readFileSync(inProject(file), 'utf8')), file.endsWith('.css')))
        problems.push(`  ${file}: ${runtime} ${OLDEST[runtime]} lacks ${feature}`);
  }
  if (problems.length === 0) return;
  const remedy = 'Use something older. If the code has a fallback, list it in scripts/compatibility/check.ts.';
  throw new Error(['The oldest supported VS Code lacks these features:', ...problems, remedy].join('\n'));
}
