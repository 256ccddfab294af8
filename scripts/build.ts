/**
 * Builds everything that ships, and the bundle of the host tests:
 *
 *   node scripts/build.ts [--minify | --production] [--watch] [part …]
 *
 * By default, builds everything that ships: host, web, lab, webviews and schemas. `tests` must be requested. `--minify` also
 * drops source maps; `--production` does the same, and rejects a bundle that exceeds its byte budget.
 */
import { rm, writeFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import esbuild, { type BuildResult } from 'esbuild';
import { indexPack } from '../src/course/pack/pack-index.ts';
import { checkBudgets } from './build/budgets.ts';
import { removeUnloaded, trimChunks } from './build/chunks.ts';
import { writeNotices } from './build/notices.ts';
import { missingEntryPoints, partNames, parts, shippedParts, type PartName } from './build/parts.ts';
import { writeWebCourse } from './build/web.ts';
import { inProject, root } from './lib/project.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    minify: { type: 'boolean', default: false },
    production: { type: 'boolean', default: false },
    watch: { type: 'boolean', default: false },
  },
});

function chosenParts(): readonly PartName[] {
  if (positionals.length === 0) return shippedParts;
  return positionals.map((name) => {
    const known = partNames.find((candidate) => candidate === name);
    if (known === undefined)
      throw new Error(`There is no part "${name}" to build; the parts are ${partNames.join(', ')}.`);
    return known;
  });
}

function isWhole(names: readonly PartName[]): boolean {
  return shippedParts.every((name) => names.includes(name));
}

async function buildOnce(names: readonly PartName[]): Promise<void> {
  const options = names.flatMap((name) => parts[name](flags.production || flags.minify));
  const results: BuildResult<{ metafile: true }>[] = await Promise.all(
    options.map((option) => esbuild.build({ ...option, metafile: true })),
  );
  const outputs = Object.assign({}, ...results.map((result) => result.metafile.outputs)) as esbuild.Metafile['outputs'];
  const loaded = await removeUnloaded(outputs);
  if (flags.production || flags.minify) await trimChunks(loaded);
  if (isWhole(names)) await writeNotices(outputs);
  if (names.includes('host') || names.includes('web')) await writeCourseIndex(names);
  if (flags.production) checkBudgets(outputs);
}

/** While watching there is none, because it would soon differ from the code that reads it. */
async function writeCourseIndex(names: readonly PartName[]): Promise<void> {
  const index = await indexPack(inProject('exercises/core'));
  if (index === null) return;
  if (names.includes('host')) await writeFile(inProject('dist/course.json'), index);
  if (names.includes('web')) await writeWebCourse(index);
}

async function watch(names: readonly PartName[]): Promise<void> {
  for (const option of names.flatMap((name) => parts[name](flags.production || flags.minify))) {
    const context = await esbuild.context({ ...option, logLevel: 'info' });
    await context.watch();
  }
}

const names = chosenParts();
const missing = missingEntryPoints(names);
if (missing.length > 0) {
  console.error(`Nothing was built: these entry points are missing:\n${missing.map((file) => `  ${file}`).join('\n')}`);
  process.exit(1);
}
process.chdir(root);
// Building a single part keeps the output of the others.
if (isWhole(names)) await rm(inProject('dist'), { recursive: true, force: true });
try {
  await (flags.watch ? watch(names) : buildOnce(names));
} catch (error) {
  // Also for esbuild's errors: it doesn't print those that a plugin throws at the end of a build.
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
