/** Finds the few tests that are most likely to notice a change to one file. `--changed` finds all that can. */
import path from 'node:path';
import { countImportsBetween } from './dependencies.ts';
import { findPlayers } from './expected-output.ts';
import { browserTests, nodeTests, opensBrowser, testFiles } from './files.ts';
import { findHalf } from './halves.ts';
import { savedTimes } from './times.ts';

export interface NearestTests {
  readonly files: readonly string[];
  /** Transcripts by their names, such as `topics/raft`. */
  readonly transcripts: readonly string[];
}

/** Tests that take longer than this together are no longer a quick check. */
const MAX_SECONDS = 15;
/** The time of a test that is too short to be on record. */
const SHORT_SECONDS = 1.5;

/** @param source a path from the checkout's root, with forward slashes */
export function findNearestTests(source: string): NearestTests {
  const isOfPanel = source.startsWith('webviews/');
  const transcripts = findTranscripts(source).filter((name) =>
    findPlayers(name).every((player) => isInGate(player) && (isOfPanel || !opensBrowser(player))),
  );
  // Nearly every test reads the course, so only a transcript is near to a file in it.
  const isCovered = source.startsWith('exercises/') && transcripts.length > 0;
  return { files: isCovered ? [] : findFiles(source, isOfPanel), transcripts };
}

function isInGate(test: string): boolean {
  return findHalf(test) === 'gate';
}

/** Looks in the folder of tests that mirrors the file's folder, or else in the nearest folder above it that has any. */
function findFiles(source: string, isOfPanel: boolean): readonly string[] {
  const mirror = `test/${source.replace(/^src\//, '').replace(/^scripts\/.*\//, 'tooling/')}`.replace(/\.[^./]+$/, '');
  const inNode = nodeTests().filter(isInGate);
  const all = [...inNode, ...(isOfPanel ? browserTests().filter(isInGate) : [])];
  const times = savedTimes();
  for (let folder = path.posix.dirname(mirror); folder !== '.'; folder = path.posix.dirname(folder)) {
    // A browser test opens a built panel instead of importing it, so only its name can show its subject.
    const isNamesake = (test: string): boolean => test === `${mirror}.test.ts` || test === `${folder}.test.ts`;
    const candidates = all
      .filter((test) => isNamesake(test) || (test.startsWith(`${folder}/`) && inNode.includes(test)))
      .map((test) => ({
        test,
        distance: isNamesake(test) ? Number(test !== `${mirror}.test.ts`) : countImportsBetween(test, source),
        seconds: times[test] ?? SHORT_SECONDS,
      }))
      .filter(({ distance }) => distance < Infinity);
    if (candidates.length > 0) return chooseQuickCheck(candidates);
  }
  return [];
}

interface Candidate {
  readonly test: string;
  /** How many imports lie between the test and the file. */
  readonly distance: number;
  readonly seconds: number;
}

/** Takes the closest test, and then as many more as the time allows: the closer first, and then the quicker. */
export function chooseQuickCheck(candidates: readonly Candidate[]): readonly string[] {
  const chosen: string[] = [];
  let total = 0;
  const ranked = candidates.toSorted((one, other) => one.distance - other.distance || one.seconds - other.seconds);
  for (const { test, seconds } of ranked) {
    if (chosen.length > 0 && total + seconds > MAX_SECONDS) continue;
    chosen.push(test);
    total += seconds;
  }
  return chosen;
}

/** The transcripts that have the name of the innermost folder around the file that has any, such as `raft`. */
function findTranscripts(source: string): readonly string[] {
  const all = testFiles('test/transcripts/*/*.txt').map((text) =>
    text.slice('test/transcripts/'.length, -'.txt'.length),
  );
  const named = (folder: string): readonly string[] => all.filter((name) => path.posix.basename(name) === folder);
  return (
    path.posix
      .dirname(source)
      .split('/')
      .map(named)
      .findLast((names) => names.length > 0) ?? []
  );
}
