/**
 * Every kind of data that the extension stores. Export, import, reset and the backup go through this list, so a new kind
 * only needs an entry here. The progress record is the one exception, because it also syncs (`ProgressStore`).
 * docs/reference/stored-data.md has the table for users.
 */
import * as v from 'valibot';
import { TodaysList } from '#course/plan/todays-list.ts';
import { CodingRound } from '#course/progress/coding-round.ts';
import type { Progress } from '#course/progress/progress.ts';
import { Results, ofUnknownCode } from '#course/progress/results.ts';
import type { ShownByPrograms } from '#simulation/catalog/user-systems/program/shown.ts';
import { MAX_KEPT, MissedPrediction, predictionKey } from '../course/missed-predictions.ts';
import {
  joinHints,
  LastFailures,
  PendingStart,
  RevealedHints,
  Revision,
  withoutSources,
} from '../exercises/records.ts';
import { ClosedStates, mergeClosedStates, selectLocalStates, withoutPrograms } from '../panels/closed-panels.ts';
import { WordsByProgram } from '../scenario/program-words.ts';
import { FinishedWork } from './passages.ts';
import { Deletion, Versions } from './texts.ts';

/** How much a value is worth keeping when the backup is full. The lowest rank is left out first. */
export const RANKS = { replay: 0, conversation: 1, work: 2 } as const;

export interface StoredKind<Value = unknown> {
  /** A stored or imported value that doesn't match counts as missing. */
  readonly schema: v.GenericSchema<unknown, Value>;
  /**
   * Files are in a folder with the kind's name, one for each key. A browser has none, and uses VS Code's global state
   * instead, or the workspace's state for large files. A kind in VS Code's state has one key, which is its name.
   */
  readonly place: 'files' | 'large files' | 'global state' | 'workspace state';
  /** Gives files a copy in VS Code's state, which outlives a dev container, and returns the rank of each. */
  backup?(key: string): number;
  /** Whether Export Progress saves it. */
  readonly travels: boolean;
  /** Its name in an exported file, if released versions know it under another one. */
  readonly field?: string;
  /** Derives a value's key, so that an exported file can hold a plain list. */
  keyOf?(value: Value): string;
  /** An import adds values only up to this number. */
  readonly limit?: number;
  /** Removes from a value what must not travel, which may be all of it. */
  redact?(value: Value): Value | undefined;
  /** Finds the time of the last edit in a value that an earlier version has stored or exported without one. */
  timeIn?(this: void, value: unknown): number | undefined;
  /**
   * Decides what to store for an imported value. By default, the one that was edited later wins. The learner's texts
   * are merged by `text-import.ts` instead.
   * @param isLater whether the imported value is known to be the later one
   */
  merge?(
    own: Value | undefined,
    imported: Value,
    about: { readonly progress: Progress; readonly isLater: boolean },
  ): Value | undefined | Promise<Value | undefined>;
  /** The part of a value that a reset leaves, because no export could bring it back. */
  keptAtReset?(value: Value): Value | undefined;
  /** Whether it's written when other data changes, so that an import or a reset has to write it last. */
  readonly isDerived?: boolean;
  /** The prefix of the keys under which earlier versions kept it in the global state, and how to convert a value. */
  readonly formerly?: { readonly prefix: string; convert?(value: unknown): unknown };
}

const kind = <Value>(declared: StoredKind<Value>): StoredKind<Value> => declared;

/** Data in a format that belongs to a panel, which validates it before showing it. */
const OfPanel = v.looseObject({});

const OWN_WORK = { place: 'files', backup: () => RANKS.work, travels: true } as const;

/** A story, a round or a project, which is stored as JSON. */
const TimedWork = v.pipe(v.string(), v.parseJson(), v.object({ changedAt: v.pipe(v.number(), v.gtValue(0)) }));

/** For what describes this computer. */
const preferOwn = <Value>(own: Value | undefined, imported: Value): Value => own ?? imported;

function selectVersions(versions: Versions, areLocal: boolean): Versions | undefined {
  const selected = versions.filter(({ isLocal = false }) => isLocal === areLocal);
  return selected.length > 0 ? selected : undefined;
}

export const KINDS = {
  /** Written answers, stories, projects and finished interviews. */
  answers: kind({
    ...OWN_WORK,
    schema: v.pipe(v.string(), v.nonEmpty()),
    backup: (key) => (key.startsWith('interview/') ? RANKS.conversation : RANKS.work),
    field: 'written',
    timeIn(value) {
      const work = v.safeParse(TimedWork, value);
      return work.success ? work.output.changedAt : undefined;
    },
  }),
  /** What is typed or drawn in a panel, and not handed in yet. */
  drafts: kind<unknown>({
    ...OWN_WORK,
    schema: OfPanel,
    backup: (panel) => (panel.startsWith('interview ') ? RANKS.conversation : RANKS.work),
    // The final state only serves a reload, and repeats what is stored elsewhere.
    redact: (work) => (v.is(FinishedWork, work) ? { finished: {} } : work),
  }),
  /** The answers and drafts that an import or a rewrite has displaced. */
  earlierVersions: kind({
    ...OWN_WORK,
    schema: Versions,
    backup: () => RANKS.conversation,
    redact: (versions) => selectVersions(versions, false),
    keptAtReset: (versions) => selectVersions(versions, true),
  }),
  /** What the learner has deleted of each text. */
  deletions: kind({ ...OWN_WORK, schema: Deletion }),
  /** Wrong predictions in scenes, each with the run that replays its moment. */
  predictions: kind({
    ...OWN_WORK,
    schema: MissedPrediction,
    backup: () => RANKS.replay,
    keyOf: predictionKey,
    limit: MAX_KEPT,
  }),
  /** Today's list. */
  plan: kind({
    ...OWN_WORK,
    schema: TodaysList,
    async merge(own, imported, { progress }) {
      const { fitsGoal } = await import('#course/plan/today.ts');
      return fitsGoal(imported, progress) ? imported : own;
    },
    isDerived: true,
  }),
  /** The coach's conversations. They may have a pasted résumé, so they are in no backup and no export. */
  threads: kind<unknown>({
    schema: OfPanel,
    place: 'files',
    travels: false,
    keptAtReset: (thread) => thread,
  }),
  /**
   * Whether the learner's code and their progress go along with questions to the coach. A file must never grant that,
   * and a reset withdraws a consent, but no refusal.
   */
  sharing: kind({
    schema: v.boolean(),
    place: 'files',
    travels: false,
    keptAtReset: (isOn) => (isOn ? undefined : false),
  }),
  /** When the coach last answered while a question was open, by the question's id. */
  coachedAt: kind({ schema: v.number(), place: 'files', travels: false }),
  /** The pictures of the runs in which the learner broke something. */
  pictures: kind<unknown>({ schema: OfPanel, place: 'files', travels: true }),

  // These belong to a copy of an exercise, and are kept under its id.
  results: kind({
    ...OWN_WORK,
    schema: Results,
    merge: (own, imported, { isLater }) => (isLater ? { ...own, ...imported } : { ...imported, ...own }),
    formerly: { prefix: 'exerciseResults/', convert: ofUnknownCode },
  }),
  rounds: kind({ ...OWN_WORK, schema: CodingRound, formerly: { prefix: 'codingRound/' } }),
  hints: kind({ ...OWN_WORK, schema: RevealedHints, merge: joinHints }),
  revisions: kind({ ...OWN_WORK, schema: Revision, merge: preferOwn, formerly: { prefix: 'exerciseRevision/' } }),
  failures: kind({ schema: LastFailures, place: 'large files', travels: true, redact: withoutSources }),
  /** The address of each copy's folder, which tells the copy from its duplicates. */
  folders: kind({ ...OWN_WORK, schema: v.string(), travels: false }),
  /** For each exercise, the folder in which a window last saw a copy, as the learner would name it. */
  whereabouts: kind({ ...OWN_WORK, schema: v.string(), merge: preferOwn, formerly: { prefix: 'exerciseFolder/' } }),
  /** An exercise that waits for a folder to open. */
  pendingExercise: kind({ schema: PendingStart, place: 'global state', travels: false }),

  /** The state of the simulations, lessons and lists that were closed halfway through. */
  closedPanels: kind({
    schema: ClosedStates,
    place: 'workspace state',
    travels: true,
    redact: withoutPrograms,
    merge: mergeClosedStates,
    keptAtReset: selectLocalStates,
  }),
  /** Runs of the learner's programs that can't be repeated. */
  runs: kind({
    schema: v.unknown(),
    place: 'large files',
    backup: () => RANKS.replay,
    travels: false,
    keptAtReset: (run) => run,
  }),
  /** The programs that a person has agreed to start. A file must never grant that. */
  startedPrograms: kind({ schema: v.array(v.string()), place: 'workspace state', travels: false }),
  /** The titles of the tabs in which a round or an assessment is under way. */
  openExams: kind({ schema: v.array(v.string()), place: 'workspace state', travels: false }),
  programWords: kind<ShownByPrograms>({ schema: WordsByProgram, place: 'workspace state', travels: false }),
  /** The language model that was used last. */
  languageModel: kind({ schema: v.string(), place: 'global state', travels: true }),
  /** Where the learner has agreed to send a résumé, stories and projects. A file must never grant that. */
  personalDestinations: kind({ schema: v.array(v.string()), place: 'global state', travels: false }),
  /** Whether the learner has been told where their dictation may go, and has dictated since. */
  knowsDictation: kind({ schema: v.boolean(), place: 'global state', travels: false }),
  /** The time of the latest edit that is stored, for each panel's subject. */
  typedUntil: kind({ schema: v.number(), place: 'files', travels: false }),
  /** When the progress was reset. What VS Code has kept of a tab from before that time is ignored. */
  lastReset: kind({ schema: v.number(), place: 'global state', travels: false }),
};

export type KindName = keyof typeof KINDS;

export const ALL_KINDS = Object.entries(KINDS) as readonly (readonly [KindName, StoredKind])[];

/** The kinds that belong to a copy of an exercise, and that earlier versions kept under its folder. */
export const OF_COPY = ['results', 'rounds', 'revisions', 'failures'] as const satisfies readonly KindName[];
