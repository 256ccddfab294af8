/** Measures the tables of docs/reference/performance.md, and writes them into that page. */
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem, type } from 'node:os';
import manifest from '../../../package.json' with { type: 'json' };
import { inProject } from '#scripts/lib/project.ts';
import { newestServer } from '#scripts/vscode-server/install.ts';
import { languages } from '#course/grader/languages/language.ts';
import { findInstallation } from '#course/grader/languages/toolchain.ts';
import { listed } from '#shared/util/text.ts';
import type { Row } from './rows.ts';
import { figureOf, headingOf, lineOf, rangeOf, withTable } from './tables.ts';

const PAGE = inProject('docs/reference/performance.md');

/**
 * The benchmarks behind each part of the page, in the order in which they run. The tests come before the commands,
 * because a language's first grading also compiles the grader's own code.
 */
export const PARTS = {
  engine: ['raft', 'search', 'linearizability', 'design'],
  growth: ['growth'],
  tests: ['entry-tests'],
  commands: ['entry-commands'],
  tools: ['entry-tools'],
  editor: ['entry-editor'],
  coach: ['entry-coach'],
};

/** Writes what a part's benchmarks have yielded: the lines of tables, or the rows of the table on the engine. */
export function writeTables(results: readonly (Row | string)[]): void {
  const rows = results.filter((each): each is Row => typeof each !== 'string' && each.floorIs !== undefined);
  const lines = [
    ...results.filter((each) => typeof each === 'string'),
    ...(rows.length > 0 ? [headingOf('per second', 'this extension', 'baseline', 'the baseline is')] : []),
    ...rows.map((row) => lineOf(row.name, rangeOf(row), figureOf(row.floor), row.floorIs!)),
  ];
  editPage((page) => lines.join('\n').trim().split('\n\n').reduce(withTable, page));
}

/** Replaces the page's first paragraph by one that describes this run. */
export async function writeOpening(seconds: number): Promise<void> {
  const toolchains = await Array.fromAsync(
    languages.filter(({ toolchain }) => toolchain),
    async (language) => `${language.title} ${(await findInstallation(language)).version}`,
  );
  const opening = [
    `The figures come from one run of \`npm run bench -- --page\` on version ${manifest.version}, which took ${Math.round(seconds / 60)} minutes.`,
    `The machine had ${availableParallelism()} cores (${cpus()[0]!.model.trim()}), ${Math.round(totalmem() / 2 ** 30)} GB and ${type()},`,
    `with ${listed([`Node ${process.versions.node}`, ...toolchains])}.`,
    `VS Code 1.${newestServer.split('.')[1]} ran as a server, and shared those cores with its window in Chromium.`,
  ].join(' ');
  editPage((page) => page.split('\n\n').with(1, opening).join('\n\n'));
}

function editPage(change: (page: string) => string): void {
  writeFileSync(PAGE, change(readFileSync(PAGE, 'utf8')));
}
