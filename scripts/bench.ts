/**
 * Runs benchmarks in test/bench, and prints each line when it's measured: our result, its floor, and their ratio. It
 * measures what this machine can run, and names the rest. The `entry` benchmarks have no floors, and print tables.
 *
 *   node scripts/bench.ts            a short set
 *   node scripts/bench.ts NAME …     the files whose names begin with these
 *   node scripts/bench.ts --all
 *   node scripts/bench.ts views --only raft,cap    these simulators
 *   node scripts/bench.ts --page [PART …]    writes the tables of docs/reference/performance.md, on an idle machine
 */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import type { Row } from '../test/bench/lib/rows.ts';
import { inProject } from './lib/project.ts';
import { testFiles } from './test/files.ts';

/**
 * Skips a measurement that needs something that isn't installed.
 * @param why what is missing, and how to get it
 */
export type LeaveOut = (what: string, why: string) => void;

interface Benchmark {
  readonly default: (
    leaveOut: LeaveOut,
    only?: readonly string[],
  ) => Promise<readonly Row[]> | Iterable<Row> | AsyncIterable<Row | string>;
}

/** The benchmarks that run by default. They need no build, browser or compiler. */
const SHORT_SET = ['aging', 'design', 'flows', 'raft', 'seek'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { all: { type: 'boolean' }, page: { type: 'boolean' }, only: { type: 'string' } },
});
const all = testFiles('test/bench/*.bench.ts').map((file) => path.basename(file, '.bench.ts'));

function chooseBenchmarks(): readonly string[] {
  if (values.all) return all;
  if (positionals.length === 0) return SHORT_SET;
  const named = all.filter((name) => positionals.some((start) => name.startsWith(start)));
  if (named.length > 0) return named;
  throw new Error(`No benchmark begins with ${positionals.join(' or ')}. There are ${all.join(', ')}.`);
}

function printLine(ours: string, spread: string, floor: string, ratio: string, name: string): void {
  console.log(`${ours.padStart(13)} ${spread.padStart(23)} ${floor.padStart(13)} ${ratio.padStart(8)}  ${name}`);
}

let hasHeading = false;

function printRow({ name, unit, ours, floor, ratio, spread }: Row): void {
  if (!hasHeading) printLine('ours', 'lowest – highest', 'floor', 'ratio', 'benchmark');
  hasHeading = true;
  const number = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: unit ? 2 : 0 });
  const suffix = unit ? ` ${unit}` : '/s';
  printLine(number(ours) + suffix, spread.map(number).join(' – '), number(floor) + suffix, ratio.toFixed(3), name);
}

/**
 * Runs a file of benchmarks. One that fails doesn't keep the others from running.
 * @returns its results; undefined unless it has measured everything
 */
async function measure(name: string): Promise<(Row | string)[] | undefined> {
  const file = `test/bench/${name}.bench.ts`;
  const results: (Row | string)[] = [];
  let isWhole = values.only === undefined;
  const leaveOut: LeaveOut = (what, why) => {
    console.log(`Not measured: ${what}. ${why}`);
    isWhole = false;
  };
  try {
    const benchmark = (await import(pathToFileURL(inProject(file)).href)) as Benchmark;
    for await (const result of await benchmark.default(leaveOut, values.only?.split(','))) {
      if (typeof result === 'string') console.log(result);
      else printRow(result);
      results.push(result);
    }
    return isWhole ? results : undefined;
  } catch (error) {
    console.error(`Failed: ${file}.`, error);
    process.exitCode = 1;
    return undefined;
  }
}

/** Writes each part as soon as it's measured. The page's opening speaks of one run, so it waits for all parts. */
async function measurePage(): Promise<void> {
  const { PARTS, writeOpening, writeTables } = await import('../test/bench/lib/page.ts');
  const parts = Object.entries(PARTS).filter(([part]) => positionals.length === 0 || positionals.includes(part));
  const missing = new Set(Object.keys(PARTS));
  for (const [part, names] of parts) {
    const results = await Array.fromAsync(names, measure);
    if (!results.every((each) => each !== undefined)) continue;
    writeTables(results.flat());
    missing.delete(part);
  }
  if (missing.size === 0) return writeOpening(process.uptime());
  console.log(`\nThe page keeps its opening, and the old tables of these parts: ${[...missing].join(', ')}.`);
  if (parts.length === 0 || parts.some(([part]) => missing.has(part))) process.exitCode = 1;
}

if (values.page) {
  await measurePage();
} else {
  const names = chooseBenchmarks();
  for (const name of names) await measure(name);
  if (names === SHORT_SET)
    console.log(`\nMore by name, or with --all: ${all.filter((name) => !names.includes(name)).join(', ')}.`);
}
