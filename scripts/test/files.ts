/** Finds test files, and tells what each one needs. Paths have forward slashes, and begin at the checkout's root. */
import { globSync } from 'node:fs';
import path from 'node:path';
import { root } from '../lib/project.ts';
import { usesHelper } from './dependencies.ts';
import { tagOf } from './tags.ts';

/** Runs everything in the built-in course, which takes longer than any other file. */
export const WHOLE_COURSE = 'test/authoring/check/core-pack.test.ts';

export function testFiles(patterns: string | readonly string[]): readonly string[] {
  return globSync(patterns, { cwd: root })
    .map((file) => file.split(path.sep).join('/'))
    .sort();
}

const IN_OTHER_SUITES = /^test\/(?:host|runtimes|full|windows|oldest|fixtures)\//;

/** All tests that need neither an editor nor a browser, and aren't campaigns. */
export function nodeTests(): readonly string[] {
  return testFiles('test/**/*.test.ts').filter((file) => !IN_OTHER_SUITES.test(file) && !opensBrowser(file));
}

/** Whether `npm test` leaves a test in Node to the suite `sweeps`, because it takes seconds. */
export function isSweep(file: string): boolean {
  return tagOf(file) !== undefined || needsToolchains(file);
}

export function isInSecondHalf(file: string): boolean {
  return tagOf(file) === 'second-half';
}

export function browserTests(): readonly string[] {
  return testFiles('test/webviews/**/*.test.ts').filter(opensBrowser);
}

export function opensBrowser(file: string): boolean {
  return file.startsWith('test/webviews/') && usesHelper(file, 'scripts/lib/chromium.ts');
}

export function opensEditor(file: string): boolean {
  return file.startsWith('test/host/ui/');
}

export function needsToolchains(file: string): boolean {
  return /\/(?:languages|debuggers)\.test/.test(file) || usesHelper(file, 'test/course/grader/languages/needs.ts');
}

export function needsOldestNode(file: string): boolean {
  return file.startsWith('test/runtimes/') && usesHelper(file, 'scripts/lib/node-version.ts');
}

/** Whether a test file may run `dsim page`, which takes its scripts from the build, or read the course's index. */
export function readsBuild(file: string): boolean {
  return ['test/transcripts/kit/terminal.ts', 'test/course/pack/loaded.ts'].some((helper) => usesHelper(file, helper));
}

/** Whether CI tries only a sample of a test file's cases. */
export function isCampaign(file: string): boolean {
  return usesHelper(file, 'test/harness/sample.ts');
}

/** Whether a test file tries only a tenth of its seeds, unless `DSM_SEEDS` says otherwise. */
export function drawsSeeds(file: string): boolean {
  // The tests of transcripts and tooling import the helper without calling it, so a run with all seeds would repeat the
  // first.
  return !/^test\/(?:transcripts|tooling)\//.test(file) && usesHelper(file, 'test/harness/seeds.ts');
}
