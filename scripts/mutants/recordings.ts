/** Which code the tests execute. A recording is kept until its test, or code that the test executes, changes. */
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder, inProject } from '../lib/project.ts';
import { dependenciesOf } from '../test/dependencies.ts';
import type { Change } from './changes.ts';
import type { Range } from './ranges.ts';

/** Tests that ran one after another. */
export interface Batch {
  readonly titles: readonly string[];
  /** Whether this is only what ran before them: the loading of their file, or a `before` hook. */
  readonly isSetup: boolean;
  /** Processor time. */
  readonly seconds: number;
  /** Whether they start threads or processes, whose code isn't recorded. */
  readonly startsOthers: boolean;
  readonly executed: Readonly<Record<string, readonly Range[]>>;
}

export interface Recording {
  /** The test file. */
  readonly file: string;
  readonly fingerprint: string;
  readonly batches: readonly Batch[];
  /** Tests that failed without any change. */
  readonly failed: readonly string[];
}

export function executes({ executed }: Batch, { file, edits }: Change): boolean {
  return executed[file]?.some(([from, to]) => edits.some(({ start, end }) => from <= end && start < to)) ?? false;
}

export const recordingsFolder = path.join(cacheFolder, 'mutants/recordings');

/** Undefined if there is none, or if it is outdated. */
export function recordingOf(test: string): Recording | undefined {
  const file = path.join(recordingsFolder, `${test}.json`);
  if (!existsSync(file)) return undefined;
  const recording = JSON.parse(readFileSync(file, 'utf8')) as Recording;
  return recording.fingerprint === fingerprintOf(test, recording.batches) ? recording : undefined;
}

export function fingerprintOf(test: string, batches: readonly Batch[]): string {
  const own = [...dependenciesOf(test)].filter((file) => /^test\/.*\.ts$/.test(file));
  const files = new Set([...own, ...batches.flatMap(({ executed }) => Object.keys(executed))]);
  return hash('sha1', [...files].map(hashOf).join());
}

const hashes = new Map<string, string>();

function hashOf(file: string): string {
  if (!hashes.has(file))
    hashes.set(file, existsSync(inProject(file)) ? hash('sha1', readFileSync(inProject(file))) : '');
  return hashes.get(file)!;
}
