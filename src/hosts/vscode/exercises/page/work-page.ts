/** The page beside a learner's code. It follows the latest run of the tests. */
import type * as vscode from 'vscode';
import * as v from 'valibot';
import type { Wording } from '../../../../course/grader/languages/wording.ts';
import { casesThrough, currentStep, stepsOf, type ExerciseStep } from '../../../../course/pack/exercise-steps.ts';
import type { ExerciseCase } from '../../../../course/pack/model.ts';
import { caseStates } from '../../../../course/progress/progress.ts';
import type { ExerciseState } from '../../../../shared/contract/exercise.ts';
import { Failure } from '../../../../shared/contract/failure.ts';
import { nextLabel } from '../../../../shared/contract/next-step.ts';
import { isOnDisk } from '../../../../shared/os/platform.ts';
import { columnBeside } from '../../columns.ts';
import { commandOf } from '../../commands.ts';
import type { FailedTest } from '../../testing/failing-runs.ts';
import type { GradableCopy } from '../../testing/items.ts';
import { findHint, findUnaskedHint } from '../../testing/messages.ts';
import type { GradedRun } from '../../testing/run.ts';
import type { ActionServices } from '../services.ts';
import { isSolutionHidden } from '../hidden-solutions.ts';
import { runsOnNodes } from '../node-lenses.ts';
import { describeFailure, findPlace } from './failure-view.ts';
import { countHiddenCases } from './hidden-cases.ts';
import { readStarter, wordingFor } from '../pack-content.ts';
import { changesIn } from '../updates.ts';
import { Page, type Offer } from './page.ts';

export interface WorkServices extends ActionServices {
  runTests(): Promise<void>;
}

export class WorkPage extends Page {
  readonly folder: vscode.Uri;
  private readonly runTests: () => Promise<void>;
  protected latest: Omit<GradedRun, 'copy'> = {};
  private turn = 0;
  /** As it was last shown, which outlasts a window reload. */
  private failure: Failure | null;
  /** The hints that the learner has asked for. They stay until another step begins. */
  private readonly revealed = new Set<string>();

  constructor(services: WorkServices, { folder, found }: GradableCopy, webview: vscode.Webview, saved?: unknown) {
    super(services, found, webview);
    this.folder = folder;
    this.runTests = services.runTests;
    this.failure = v.is(Failure, saved) ? saved : null;
    this.disposables.add(services.progress.onDidChange(() => this.changed.fire()));
    this.disposables.add(services.testing.running.onDidChange(() => this.changed.fire()));
    // A setting may hide the solutions.
    this.disposables.add(services.vscode.workspace.onDidChangeConfiguration(() => this.changed.fire()));
  }

  /** Turns to a run, to one of its failures, or to a new version of the exercise. */
  follow({ copy, ...latest }: GradedRun): void {
    this.found = copy.found;
    this.latest = latest;
    this.failure = null;
    this.turn++;
    if (latest.news) this.revealed.clear();
    this.changed.fire();
  }

  override restoreData(): unknown {
    return this.failure;
  }

  override showHint(): void {
    const next = this.hints.find((hint) => !this.revealed.has(hint));
    if (next !== undefined) this.revealed.add(next);
    this.changed.fire();
  }

  protected override async showCode(row: number | null): Promise<void> {
    const { vscode } = this.services;
    const place = this.failure && findPlace(this.failure, row);
    if (!place) return;
    const uri = vscode.Uri.joinPath(this.folder, place.file);
    const open = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString());
    await vscode.window.showTextDocument(uri, {
      viewColumn: open?.viewColumn ?? columnBeside(vscode),
      // A selected line stands out while the page has the focus.
      selection: new vscode.Range(place.line - 1, 0, place.line, 0),
      preserveFocus: true,
    });
  }

  protected async top(): Promise<Partial<ExerciseState>> {
    const wording = await wordingFor(this.found);
    const { failed, turn, remark, hintsLeft } = this;
    if (failed && !this.latest.isUngraded) this.failure = describeFailure(failed, wording);
    return {
      turn,
      remark,
      hintsLeft,
      news: this.latest.news ?? null,
      hints: this.hints.filter((hint) => this.revealed.has(hint)).map((hint) => wording(hint)),
      failure: this.failure,
      failureActions: failed ? this.offerFor(failed) : [],
      running: this.progress,
      ...(await this.standing(wording)),
    };
  }

  /** How far the learner has come, and what they can do next. */
  protected async standing(wording: Wording): Promise<Partial<ExerciseState>> {
    const play = await this.playCommand();
    const { l10n } = this.services.vscode;
    const { states, step } = this;
    const { cases } = this.found.exercise;
    const passes = (id: string): boolean => states[id] === 'passed';
    // Results belong to the exercise, so they say nothing about a copy that hasn't been run here.
    if (this.turn > 0 && !this.failure && !this.remark && cases.every(({ id }) => passes(id))) {
      const next = await this.services.next.command(this.found.exercise);
      const following = { ...next, title: nextLabel(next.title) };
      const actions = this.offer({ play, next: following, ...this.testing });
      return { actions, hintsLeft: 0, ...(await this.success(wording)) };
    }
    return {
      actions: this.offer({ ...this.testing, play }),
      ...(step && {
        step: {
          title: l10n.t('Step {0} of {1}: {2}', step.number, stepsOf(cases).length, step.title),
          task: wording(step.task),
          count: this.countOf(casesThrough(cases, step.number), passes),
        },
      }),
    };
  }

  /** The same count as in the Testing view and the status bar. */
  protected countOf(cases: readonly ExerciseCase[], passes: (id: string) => boolean): string {
    const passed = cases.filter(({ id }) => passes(id)).length;
    return this.services.vscode.l10n.t('{0} of {1} tests pass', passed, cases.length);
  }

  /** The button that starts a run also cancels it, so it keeps the focus. */
  protected get testing(): { readonly test: Offer } {
    const { vscode, testing } = this.services;
    const running = testing.running.in(this.folder);
    if (running) return { test: { title: vscode.l10n.t('Cancel'), run: async () => running.stop.abort() } };
    return { test: { title: vscode.l10n.t('Run Tests'), run: this.runTests } };
  }

  protected get copy(): GradableCopy {
    return { folder: this.folder, found: this.found };
  }

  protected get step(): ExerciseStep | undefined {
    return currentStep(this.found.exercise.cases, this.states);
  }

  protected get generalHints(): readonly string[] {
    return this.found.exercise.hints;
  }

  protected get hintsLeft(): number {
    return this.hints.filter((hint) => !this.revealed.has(hint)).length;
  }

  private get remark(): string | null {
    return this.latest.problem ?? changesIn(this.services.globalState, this.copy) ?? null;
  }

  private get progress(): ExerciseState['running'] {
    const { vscode, testing } = this.services;
    const running = testing.running.in(this.folder);
    if (!running) return null;
    const { test, ended, total, outcome = null } = running;
    const text = test === undefined ? vscode.l10n.t('Building your code…') : vscode.l10n.t('Running {0}…', test);
    return { text, ended, total, outcome };
  }

  private get states(): ReturnType<typeof caseStates> {
    return caseStates(this.services.progress.current, { kind: 'exercise', ...this.ref });
  }

  protected get failed(): FailedTest | undefined {
    return this.services.testing.failingRuns.failedIn(this.copy, this.latest.failedId)[0];
  }

  /** From the gentlest to the plainest, without the one that the failure shows anyway. */
  private get hints(): readonly string[] {
    const { failed, copy, generalHints: hints } = this;
    const { cases } = this.found.exercise;
    const chosen = failed?.result ?? cases.find(({ id }) => id === this.latest.failedId);
    const ids = chosen ? [chosen.id] : this.step?.caseIds;
    const ofCases = cases.filter(({ id }) => ids?.includes(id) ?? true).flatMap((each) => each.hints ?? []);
    const [own, shown] = failed ? [findHint(copy, failed.result), findUnaskedHint(copy, failed.result)] : [];
    return [...new Set(ids ? [...(own ? [own] : []), ...ofCases, ...hints] : [...hints, ...ofCases])].filter(
      (hint) => hint !== shown,
    );
  }

  private offerFor({ result: { id, hasRun } }: FailedTest): ExerciseState['actions'] {
    const { vscode, testing } = this.services;
    const { l10n } = vscode;
    const item = testing.items.itemOf(this.folder)?.children.get(id);
    return this.offer({
      open: hasRun && commandOf('openFailingRun', l10n.t('Open the Failing Run'), item),
      debug: isOnDisk(this.folder) && commandOf('debugFailingRun', l10n.t('Debug This Run'), item),
    });
  }

  protected async success(wording: Wording): Promise<Partial<ExerciseState>> {
    const { vscode } = this.services;
    const { l10n } = vscode;
    const { exercise } = this.found;
    const { survives = null, files } = exercise;
    const hidden = await countHiddenCases(this.found);
    if (hidden > 0)
      return {
        news: l10n.t('The visible tests pass.'),
        remark:
          hidden === 1
            ? l10n.t('One more runs when you hand in {0}.', files.join(', '))
            : l10n.t('{0} more run when you hand in {1}.', hidden, files.join(', ')),
      };
    return { news: l10n.t('Solved. All tests pass.'), remark: survives, comparison: this.comparison(wording) };
  }

  protected comparison(wording: Wording): ExerciseState['comparison'] {
    const { vscode } = this.services;
    const { l10n } = vscode;
    const { exercise } = this.found;
    const { approach = '', hasAlternative, language } = exercise;
    if (isSolutionHidden(vscode, exercise)) return null;
    const show = (title: string, isAlternative: boolean): vscode.Command =>
      commandOf('showSolution', title, { ...this.ref, isAlternative, ...(language !== undefined && { language }) });
    const actions = this.offer({
      solution: show(l10n.t("The Course's Solution"), false),
      alternative: hasAlternative && language === undefined && show(l10n.t('Another Way to Do It'), true),
    });
    return { approach: wording(approach), actions };
  }

  private async playCommand(): Promise<vscode.Command | undefined> {
    const { l10n, Uri } = this.services.vscode;
    const { playsAs, entry } = this.found.exercise;
    if (!isOnDisk(this.folder)) return undefined;
    const canPlay = playsAs ?? (await readStarter(this.found)).some(({ text }) => runsOnNodes(text));
    return canPlay
      ? commandOf('playWithCode', l10n.t('Play with Your Code'), Uri.joinPath(this.folder, entry))
      : undefined;
  }
}
