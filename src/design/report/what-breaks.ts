/** "What breaks first?": runs a design as it is drawn past its first limit, and lets each part fail in turn. */
import type { Design } from '../run/design.ts';
import type { Part } from '../run/part.ts';
import { planOf, type Plan } from '../run/plan.ts';
import { listed } from '#shared/util/text.ts';
import { applyAutoscaling, countsFor } from './capacity/sizing.ts';
import { firstOf, requestRate, withPlainLabels } from './words.ts';
import type { Breaks, Progress, ReportRow } from './answers.ts';
import { assembleBreaks, type Step, type StepResult } from './breaks-steps.ts';
import { ReportBudget } from './budget.ts';
import { findClaim, confirmRow, dependsOnScale, type EstimateClaim } from './confirmation.ts';
import { assessEffect, type Effect } from './effect.ts';
import { byImportance, listFailures, usedParts, type Failure } from './failures.ts';
import { findFirstLimit } from './first-limit.ts';
import { measureBaseline, EXACT_LOAD, runIncident, type UsualMetrics, type Incident } from './incident.ts';
import type { LoadLimit } from './limit.ts';
import { PACE, tellScale } from './load.ts';
import { checkUpAtOwnLoad, type Checkup } from './overview.ts';
import { traceSpread } from './spread.ts';
import { requestGoalsOf, type Trial } from './trial.ts';
import { findTwins } from './twins.ts';

/** What a failure does to a design. It doesn't keep the run, which takes megabytes. */
export interface FailureOutcome {
  readonly failure: Failure;
  readonly effect: Effect;
  readonly row: ReportRow;
}

/** The share of its limit at which an overloaded design is made to fail. */
const SAFE_SHARE = 0.7;

type OnProgress = (progress: Progress) => void;

/**
 * Finds the rows with scaled runs, and checks those that the scale may distort against a short exact run.
 * @throws UserError that says why the design can't run
 */
export function whatBreaks(
  drawn: Design,
  onProgress: OnProgress = () => undefined,
  budget = new ReportBudget(),
): Breaks {
  const study = new BreaksStudy(drawn);
  const assembly = assembleBreaks(budget, onProgress);
  let next = assembly.next();
  while (!next.done) next = assembly.next(study.take(next.value[0]));
  return next.value;
}

/** Takes the steps of one design's report, and keeps the runs that they share. */
export class BreaksStudy {
  private readonly design: Design;
  private readonly plan: Plan;
  private readonly twins: readonly (readonly Part[])[];
  private readonly failures: readonly Failure[];
  private unbroken: UnbrokenRuns | undefined;
  private usual: UsualMetrics | undefined;

  /** @throws UserError that says why the design can't run */
  constructor(drawn: Design) {
    this.design = applyAutoscaling(withPlainLabels(drawn));
    this.plan = planOf(this.design);
    const used = usedParts(this.plan);
    this.twins = findTwins(this.plan).filter(([first]) => used.includes(first!));
    const repeats = new Set(this.twins.flatMap((group) => group.slice(1)));
    this.failures = listFailures(this.plan).filter(({ blows }) => !blows.every(({ part }) => repeats.has(part)));
  }

  take(step: Step): StepResult {
    const { design, failures } = this;
    if (step.kind === 'outline') {
      return {
        kind: 'outline',
        causes: failures.map(({ cause }) => cause),
        order: byImportance(failures, this.plan).map((failure) => failures.indexOf(failure)),
        sizing: tellShortage(design),
        notes: this.twins.map(tellTwins),
      };
    }
    if (step.kind === 'basis') {
      const { checkup, limit } = (this.unbroken ??= runUnbroken(design));
      return { kind: 'basis', basis: { load: bearableLoad(checkup, limit.load), breaches: checkup.breaches } };
    }
    const usual = (this.usual ??= measureBaseline(design, step.basis.load));
    if (step.kind === 'limit') {
      const { checkup, limit } = (this.unbroken ??= runUnbroken(design));
      return { kind: 'limit', row: limit.row, notes: notesOn(checkup, usual), isExact: usual.load <= PACE.exact };
    }
    const failure = failures[step.failure]!;
    if (step.kind === 'check') {
      let cost = { steps: 0, work: 0 };
      const charge = ({ steps, work }: Trial): void => void (cost = { steps, work });
      const row = confirmRow(step.row, { ...step.claim, failure, usual }, { forCheck: step.allowed, charge });
      return { kind: 'check', failure: step.failure, allowed: step.allowed, row, ...cost };
    }
    const incident = runIncident(usual, failure);
    const work = [...new Set([incident.trial, ...incident.exactRuns])].map((trial) => trial.work);
    const { row, effect } = tellIncident(step.basis, incident);
    const claim = dependsOnScale(incident, effect) ? findClaim(incident, effect) : undefined;
    return { kind: 'estimate', failure: step.failure, row, effect, work, claim: claim && withoutRuns(claim) };
  }
}

interface UnbrokenRuns {
  readonly checkup: Checkup;
  readonly limit: LoadLimit;
}

function runUnbroken(design: Design): UnbrokenRuns {
  const checkup = checkUpAtOwnLoad(design);
  return { checkup, limit: findFirstLimit(checkup) };
}

function withoutRuns({ failure: _, usual: __, ...claim }: EstimateClaim) {
  return claim;
}

function tellShortage(design: Design): string {
  const labels = countsFor(design).map(({ id }) => design.boxes.find((box) => box.id === id)!.label);
  return labels.length > 0
    ? `These runs use the servers that you drew. Sizing would add more to ${listed(firstOf(labels))}.`
    : '';
}

function tellTwins(twins: readonly Part[]): string {
  const [first, ...others] = twins.map(({ box }) => box.label);
  return `The failures of ${first} also stand for those of ${listed(firstOf(others))}, which differ only in name.`;
}

/**
 * Where users already get errors or a backlog already grows, no failure would stand out.
 * @param limit the highest load that the design carries; 0 if no load is low enough
 */
export function bearableLoad({ test }: Checkup, limit: number): number {
  const isCarried = test.isMet && limit >= test.load;
  return isCarried || limit === 0 ? test.load : Number((SAFE_SHARE * limit).toPrecision(2));
}

export function runFailure(checkup: Checkup, usual: UsualMetrics, failure: Failure): FailureOutcome {
  return tellIncident(checkup, runIncident(usual, failure));
}

export function tellIncident(checkup: Pick<Checkup, 'breaches'>, whole: Incident): FailureOutcome {
  const { failure } = whole;
  // What goes wrong without any failure isn't blamed on this failure.
  const incident = { ...whole, breaches: whole.breaches.filter(({ property }) => !checkup.breaches.has(property)) };
  const effect = assessEffect(incident);
  const links = effect.harm === 'none' ? [] : traceSpread(incident);
  const row: ReportRow = {
    cause: failure.cause,
    spread: links.map(({ text }) => text).join(' → '),
    links: links.map(({ part, text }) => ({ id: part.box.id, text })),
    effect: `${effect.text}.`,
    harm: effect.harm,
    boxes: [...new Set([...failure.blows, ...links].map(({ part }) => part.box.id))],
    replay: incident.breaches[0]?.replay ?? incident.trial.replayAt(effect.at),
  };
  return { failure, effect, row };
}

export function notesOn({ test }: Checkup, { load, trial }: UsualMetrics): readonly string[] {
  const why = load < test.load ? `, because it can't carry ${requestRate(test.load)}` : '';
  const notes = [`Each failure is one run at ${requestRate(load)}${why}.${tellScale(trial)}`];
  if (trial.scale > 1 && requestGoalsOf(trial.design).length > 0) {
    notes.push(
      `Goals about single requests were judged in exact runs, with ${requestRate(Math.min(load, EXACT_LOAD.strike))} as the failure strikes and ${EXACT_LOAD.rest} afterward. They miss what only an overload causes.`,
    );
  }
  return notes;
}
