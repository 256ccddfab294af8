/** Which code the tests execute. A recording is kept until its test changes, or the code that is being measured. */
import { hash } from 'node:crypto';
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder, inProject, root } from '../lib/project.ts';
import { findDependencies } from '../test/dependencies.ts';
import type { Change } from './changes.ts';
import type { Range } from './ranges.ts';

/** Tests that ran one after another. */
export interface Batch {
  readonly titles: readonly string[];
  /** Whether the batch is only what ran before the tests: the loading of their file, or a `before` hook. */
  readonly isSetup: boolean;
  /** The processor time that the batch took. */
  readonly seconds: number;
  /** Whether the tests start threads or processes, whose code isn't recorded. */
  readonly startsOthers: boolean;
  readonly executed: Readonly<Record<string, readonly Range[]>>;
}

export interface Recording {
  /** The test file. */
  readonly file: string;
  readonly fingerprint: string;
  /** The hash of each file that the test file executed. */
  readonly sources: Readonly<Record<string, string>>;
  readonly batches: readonly Batch[];
  /** Tests that failed without any change. */
  readonly failed: readonly string[];
}

export function executes({ executed }: Batch, { file, edits }: Change): boolean {
  return edits.some(({ start, end, text }) => {
    // V8 counts `&&` and `||` as part of their right side, but swapping them matters as soon as the left side has run.
    const first = text === '&&' || text === '||' ? start - 1 : start;
    return executed[file]?.some(([from, to]) => from <= end && first < to);
  });
}

export const recordingsFolder = path.join(cacheFolder, 'mutants/recordings');

/**
 * Reads a test's recording. Returns undefined if there is none, or if it is outdated for the measured files. Code
 * elsewhere may have changed since, which at worst makes it suggest the wrong tests.
 */
export function readRecording(test: string, measured: readonly string[]): Recording | undefined {
  const file = path.join(recordingsFolder, `${test}.json`);
  if (!existsSync(file)) return undefined;
  const recording = JSON.parse(readFileSync(file, 'utf8')) as Recording;
  const { fingerprint, sources } = recording;
  const hasMoved = measured.some((source) => source in sources && sources[source] !== hashFile(source));
  return !hasMoved && fingerprint === computeFingerprint(test, sources) ? recording : undefined;
}

export function sourcesOf(batches: readonly Batch[]): Recording['sources'] {
  const files = batches.flatMap(({ executed }) => Object.keys(executed));
  return Object.fromEntries(files.map((file) => [file, hashFile(file)]));
}

export function computeFingerprint(test: string, sources: Recording['sources']): string {
  const own = [...findDependencies(test)].filter((file) => /^test\/.*\.(?:ts|txt)$/.test(file));
  // Some transcripts hold their own input.
  const texts = globSync(test.replace(/\.test\.ts$/, '/**/*.txt'), { cwd: root }).sort();
  return hash('sha1', [...[...own, ...texts].map(hashFile), ...Object.values(sources)].join());
}

const hashes = new Map<string, string>();

function hashFile(file: string): string {
  if (!hashes.has(file))
    hashes.set(file, existsSync(inProject(file)) ? hash('sha1', readFileSync(inProject(file))) : '');
  return hashes.get(file)!;
}
