/** Runs the requested tests, one exercise after another, and reports the results. */
import type * as vscode from 'vscode';
import { userMessageOf } from '../../../shared/contract/messaging/errors.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { currentStep } from '../../../course/pack/exercises/steps.ts';
import type { Language } from '../../../course/grader/languages/language.ts';
import type {
  CaseResult,
  DebugOptions,
  GradeEvent,
  GradeOptions,
  Grader,
  GradeRequest,
} from '../../../course/grader/verdict.ts';
import { Disposables } from '../disposables.ts';
import { loadWording } from '../exercises/pack-content.ts';
import { saveSources } from '../exercises/sources.ts';
import { inBackground } from '../errors.ts';
import type { VsCode } from '../host.ts';
import { describeAdvance, saveResults, saveStates, type Achievement, type AchievementServices } from './achievement.ts';
import type { CompilerErrors } from './compiler-errors.ts';
import { digestCode, isFailure } from '../../../course/progress/results.ts';
import { debuggerFor } from './debuggers.ts';
import { isEditedSince, type FailingRuns } from './failing-runs.ts';
import type { ExerciseItems, GradableCopy } from './items.ts';
import { MESSAGE_CONTEXT } from './messages.ts';
import { RunReporter } from './reporter.ts';
import { buildGradeRequest } from './request.ts';
import type { ResultStatus } from './result-status.ts';
import type { RunningTests } from './running.ts';
import { StepGate } from './step-gate.ts';
import { StepResult } from './step-result.ts';

export interface RunServices extends AchievementServices {
  readonly log: vscode.LogOutputChannel;
  readonly items: ExerciseItems;
  readonly running: RunningTests;
  readonly failingRuns: FailingRuns;
  readonly status: ResultStatus;
  readonly compilerErrors: CompilerErrors;
  grader(): Promise<Grader>;
  announce(graded: GradedRun): void;
  /** Starts a new run of an exercise's cases. */
  runAgain(cases: readonly vscode.TestItem[], options: RunOptions): Promise<void>;
}

/** The outcome of running an exercise's tests, as the exercise's page and other listeners receive it. */
export interface GradedRun extends Achievement {
  readonly copy: GradableCopy;
  /** The ID of the case that the learner should fix first. */
  readonly failedId?: string | undefined;
  /** The reason why the tests couldn't run, as a message for the learner. */
  readonly problem?: string;
  /** Whether the tests' results are about that problem, and say nothing about the code. */
  readonly isUngraded?: boolean;
  /** Whether the code couldn't be compiled or loaded, so that its failure belongs to no test. */
  readonly isLoadError?: boolean;
  /** The failing step after which the run has stopped, if it has left out later ones. */
  readonly stoppedAfter?: number | undefined;
}

/** Options for a run that differs from a plain Run Tests. */
export interface RunOptions {
  /** Sets up a debugger for each exercise. Without it, the cases run normally. */
  readonly debugging?: DebugSetup;
  /** Restricts each case to one seed or schedule. A pass then says nothing about the others, so it isn't recorded. */
  readonly only?: Pick<GradeRequest, 'seed' | 'more' | 'replay'>;
  /** The number of additional seeds to try, instead of those that the cases request. */
  readonly more?: number;
  /**
   * Whether the exercise's page shows the result, and not VS Code's Test Results. The page shows one step, so the run
   * ends after the first one that fails.
   */
  readonly isShownOnPage?: boolean;
  /** Whether a compiler's error is shown only once a second try has confirmed it. */
  readonly waitsForSecondTry?: boolean;
  /** Cancels the run, and identifies it among the running tests. */
  readonly stop?: AbortController;
}

/** Additional seeds multiply the time limit by this factor. The learner can cancel the run at any time. */
const EXTRA_SEEDS_TIME_FACTOR = 20;

/** Creates the options for debugging one exercise. */
export type DebugSetup = (
  run: vscode.TestRun,
  copy: GradableCopy,
  language: Language | undefined,
  stop: AbortController,
) => Promise<DebugOptions>;

/** The requested cases of one exercise. */
interface Batch {
  readonly exercise: vscode.TestItem;
  readonly cases: readonly vscode.TestItem[];
}

export async function runTests(
  services: RunServices,
  run: vscode.TestRun,
  request: vscode.TestRunRequest,
  options: RunOptions = {},
): Promise<void> {
  const batches = groupByExercise(services.items, request);
  for (const { cases } of batches) for (const item of cases) run.enqueued(item);
  for (const batch of batches) {
    if (run.token.isCancellationRequested) batch.cases.forEach((item) => run.skipped(item));
    else await runBatch(services, run, batch, options);
  }
  run.end();
}

async function runBatch(services: RunServices, run: vscode.TestRun, batch: Batch, options: RunOptions): Promise<void> {
  const { vscode, items, log, status } = services;
  const endedIds = new Set<string>();
  const copy = items.copyOf(batch.exercise);
  try {
    if (!copy)
      throw new UserError(toPlainText(batch.exercise.error) ?? vscode.l10n.t("This exercise can't be graded."));
    // VS Code asks for trust before a run from the Testing view. This check covers runs that our own commands start.
    if (!vscode.workspace.isTrusted)
      throw new UserError(
        vscode.l10n.t('Nothing was run, because this workspace is not trusted. Trust it to have your code graded.'),
      );
    await gradeBatch(services, run, batch, copy, endedIds, options);
  } catch (error) {
    log.error(`Grading of "${batch.exercise.label}" failed.`, error instanceof Error ? error : String(error));
    for (const item of batch.cases)
      if (!endedIds.has(item.id)) run.errored(item, buildPlainMessage(vscode, userMessageOf(error)));
    // A missing debugger says nothing about the tests, and their last result still holds.
    if (!options.debugging) status.fail(batch.exercise.label, userMessageOf(error));
    else if (!options.only) status.cancel(batch.exercise.label);
    if (copy) services.announce({ copy, problem: userMessageOf(error) });
  }
}

async function gradeBatch(
  services: RunServices,
  run: vscode.TestRun,
  { exercise: exerciseItem, cases }: Batch,
  copy: GradableCopy,
  endedIds: Set<string>,
  { debugging, only, more, isShownOnPage = false, waitsForSecondTry, stop = new AbortController() }: RunOptions,
): Promise<void> {
  const { vscode, log, copyResults, running, failingRuns, status, compilerErrors } = services;
  const { exercise } = copy.found;
  await saveSources(vscode, copy.folder);
  const ids = cases.map(({ id }) => id);
  const [baseRequest, grader, wording] = await Promise.all([
    buildGradeRequest(vscode, copy, ids),
    services.grader(),
    loadWording(copy.found),
  ]);
  const request =
    more === undefined
      ? baseRequest
      : {
          ...baseRequest,
          more,
          limits: { ...baseRequest.limits, seconds: baseRequest.limits.seconds * EXTRA_SEEDS_TIME_FACTOR },
        };
  const itemsById = new Map(cases.map((item) => [item.id, item]));
  const mode = { isPartialRun: only !== undefined };
  const report = new RunReporter(vscode, run, copy, wording, itemsById, endedIds, mode);
  const code = digestCode(request.sources);
  const before = copyResults.latest(copy);
  const stepIds = currentStep(exercise.cases, before)?.caseIds.filter((id) => itemsById.has(id)) ?? [];
  // A coding round runs no tests beyond its current part, so it has nothing to show early.
  const isTracked = !only && more === undefined && !exercise.round;
  const step = isTracked ? new StepResult(ids, stepIds.length > 0 ? stepIds : ids) : undefined;
  const gate = isTracked && isShownOnPage ? new StepGate(exercise.cases, ids) : undefined;
  /** The methods that may be looping, by their cases. */
  const slowMethods = new Map<string | undefined, string | undefined>();
  const failingIds = new Set<string>();
  let startedId: string | undefined;
  const showProgress = (): void => {
    const states = step?.states;
    running.report(copy.folder, {
      test: startedId && itemsById.get(startedId)?.label,
      ended: endedIds.size,
      total: cases.length,
      states,
      failingIds,
      news: describeAdvance(vscode, copy, before, states),
      // A later step's case may be running ahead, on code that the learner hasn't written yet.
      slowMethod: [startedId, ...stepIds].map((id) => slowMethods.get(id)).find(Boolean),
      isReplay: only !== undefined,
      stop,
    });
  };
  const handleResult = (result: CaseResult, hasStarted = true, printed: readonly string[] = []): void => {
    // The current step's cases run first and report early. Cancelling can report them again as skipped, so the earlier
    // result stays.
    if (only || (result.state === 'skipped' && step?.has(result.id))) return;
    failingRuns.ended(copy, request, result, printed);
    if (!isFailure(result.state) || result.isUngraded) failingIds.delete(result.id);
    if (hasStarted) step?.add(result);
    showProgress();
  };
  const handleEvent = (event: GradeEvent): void => {
    if (gate?.stop) return;
    report.handleEvent(event);
    if (event.kind === 'case-ended') {
      handleResult(event.result, event.result.id === startedId, report.printed);
      // Code that doesn't load fails every case without starting one, and that says nothing about a step.
      if (event.result.id === startedId) gate?.add(event.result);
    }
    if (event.kind !== 'case-started') return;
    startedId = event.id;
    showProgress();
  };
  if (!only) status.begin(exercise.title);
  compilerErrors.clear(copy.folder);
  showProgress();
  const disposables = new Disposables();
  disposables.add({ dispose: () => running.end(stop) });
  disposables.add(run.token.onCancellationRequested(() => stop.abort()));
  try {
    const urgent = step && { cases: stepIds, onResult: handleResult };
    let onWithdrawn: (() => void) | undefined;
    const withdrawn = new Promise<void>((resolve) => (onWithdrawn = resolve));
    const options: GradeOptions = {
      signal: gate ? AbortSignal.any([stop.signal, gate.signal]) : stop.signal,
      onEvent: handleEvent,
      onSlowCall: (id, method) => (slowMethods.set(id, method), showProgress()),
      onFailing: (id) => (failingIds.add(id), showProgress()),
      onWithdrawn: waitsForSecondTry || debugging ? undefined : onWithdrawn,
      urgent,
    };
    const finalRequest = { ...request, ...only };
    const debug = await debugging?.(run, copy, request.language, stop);
    // A dry run without the debugger finds the call in which the test fails, so that the debugger can stop in that
    // call.
    const canStop = debug && only && !only.replay && debuggerFor(request.language)?.stopsInCall;
    const dryRun = canStop ? await grader.grade(finalRequest, { signal: stop.signal }) : undefined;
    const stopAt = dryRun?.cases[0]?.callNumber;
    const verdict = await grader.grade(finalRequest, debug ? { ...options, debug: { ...debug, stopAt } } : options);
    log.info(`Graded "${exerciseItem.label}": ${verdict.cases.map(({ id, state }) => `${id} ${state}`).join(', ')}.`);
    compilerErrors.show(copy.folder, verdict.outcome);
    if (only) return;
    if (gate?.stop) {
      const { step: stoppedAfter, unrunIds } = gate.stop;
      const message = vscode.l10n.t('Not run, because step {0} fails.', stoppedAfter);
      for (const id of unrunIds) {
        const result = { id, state: 'skipped', message, durationMs: 0 } as const;
        report.handleEvent({ kind: 'case-ended', result });
        failingRuns.ended(copy, request, result);
      }
      const results = verdict.cases.filter(({ id }) => !unrunIds.includes(id));
      return await concludeRun(services, copy, results, { report, itemsById, code, isRecorded: true, stoppedAfter });
    }
    const { outcome } = verdict;
    if (outcome.kind === 'cancelled') {
      const states = step?.states;
      const failedId = ids.find((id) => isFailure(states?.[id]));
      services.announce({ copy, failedId, ...(states && (await saveStates(services, copy, code, states))) });
      return status.cancel(exercise.title);
    }
    // A fault of the machine or of the exercise is shown, but changes neither the progress nor a round's record.
    if (outcome.kind === 'starved' || outcome.kind === 'ungraded') {
      services.announce({ copy, problem: outcome.message, isUngraded: true });
      return status.fail(exercise.title, outcome.message);
    }
    // Nor does code that can't be loaded, so a stray bracket takes no step away.
    if (outcome.kind !== 'completed' && (startedId === undefined || outcome.kind === 'compile-error')) {
      const failedId = verdict.cases.findLast(({ state }) => isFailure(state))?.id;
      services.announce({ copy, failedId, isLoadError: true });
      const rerun = (): Promise<void> =>
        services.runAgain(cases, { isShownOnPage, waitsForSecondTry: true, ...(more !== undefined && { more }) });
      inBackground(
        vscode,
        withdrawn.then(() => withdrawError(services, copy, request, rerun)),
      );
      return status.fail(exercise.title, outcome.message);
    }
    await concludeRun(services, copy, verdict.cases, { report, itemsById, code, isRecorded: more === undefined });
  } finally {
    disposables.dispose();
  }
}

/** Takes back a compiler's error that the grader's second try hasn't confirmed, unless a later run has replaced it. */
async function withdrawError(
  { vscode, failingRuns, running, status, compilerErrors, announce }: RunServices,
  copy: GradableCopy,
  { sources }: GradeRequest,
  rerun: () => Promise<void>,
): Promise<void> {
  const shown = failingRuns.failedIn(copy).find((failed) => failed.sources === sources);
  if (!shown || running.in(copy.folder)) return;
  compilerErrors.clear(copy.folder);
  // A run saves the files, so it must not start while the learner is editing them.
  if (!isEditedSince(vscode, shown)) return rerun();
  const problem = vscode.l10n.t(
    "The compiler's last error came from this machine, not from your code. Run the tests again.",
  );
  announce({ copy, problem, isUngraded: true });
  status.fail(copy.found.exercise.title, problem);
}

interface Conclusion extends Pick<GradedRun, 'stoppedAfter'> {
  readonly report: RunReporter;
  readonly itemsById: ReadonlyMap<string, vscode.TestItem>;
  /** The digest of the files that were tested. */
  readonly code: string;
  /** Whether the results count for the learner's progress, which those of additional seeds don't. */
  readonly isRecorded: boolean;
}

/** Stores the results of a whole run, and tells the status bar, the Testing view and the page. */
async function concludeRun(
  services: RunServices,
  copy: GradableCopy,
  results: readonly CaseResult[],
  { report, itemsById, code, isRecorded, stoppedAfter }: Conclusion,
): Promise<void> {
  const { rounds, failingRuns, status } = services;
  const judged = results.filter(({ isUngraded }) => !isUngraded);
  const achievement = isRecorded && judged.length > 0 ? await saveResults(services, copy, code, judged) : {};
  const counted = results.filter(({ id }) => report.counts(id));
  status.end(
    copy.found.exercise.title,
    // The page beside the code already shows the failure, so only a simulation gets a button.
    counted.map((result) => {
      const item = itemsById.get(result.id);
      return { ...result, title: item?.label ?? result.id, run: result.hasRun ? item : undefined };
    }),
    achievement.news,
  );
  report.conclude(results, achievement.news);
  const round = isRecorded && judged.length === results.length ? rounds.of(copy) : undefined;
  const failedId = round ? (round.failing ?? undefined) : results.find(({ state }) => isFailure(state))?.id;
  if (failedId !== undefined) failingRuns.prepare(copy, failedId);
  services.announce({ copy, failedId, stoppedAfter, ...achievement });
}

/** Groups the requested cases by exercise, in the order of the Testing view. */
function groupByExercise(items: ExerciseItems, { include, exclude }: vscode.TestRunRequest): Batch[] {
  const excluded = new Set(exclude);
  const chosen = new Map<vscode.TestItem, Set<vscode.TestItem>>();
  const add = (exercise: vscode.TestItem, cases: Iterable<vscode.TestItem>): void => {
    const caseItems = chosen.get(exercise) ?? new Set();
    for (const item of cases) if (!excluded.has(item) && !excluded.has(exercise)) caseItems.add(item);
    if (caseItems.size > 0) chosen.set(exercise, caseItems);
  };
  for (const item of include ?? items.all()) {
    if (item.parent) add(item.parent, [item]);
    else add(item, listCaseItems(items, item));
  }
  return [...chosen].map(([exercise, cases]) => ({
    exercise,
    cases: [...cases].sort((left, right) => (left.sortText ?? '').localeCompare(right.sortText ?? '')),
  }));
}

/**
 * Lists an exercise's cases. An exercise that can't be graded has none, so its own item is returned to carry the error.
 */
function listCaseItems(items: ExerciseItems, exercise: vscode.TestItem): vscode.TestItem[] {
  if (exercise.children.size === 0) items.resolve(exercise);
  const cases = [...exercise.children].map(([, item]) => item);
  return cases.length > 0 ? cases : [exercise];
}

function toPlainText(error: string | vscode.MarkdownString | undefined): string | undefined {
  return typeof error === 'object' ? error.value : error;
}

function buildPlainMessage({ TestMessage }: VsCode, text: string): vscode.TestMessage {
  const message = new TestMessage(text);
  message.contextValue = MESSAGE_CONTEXT;
  return message;
}
