/** "What breaks first?": runs a design as it is drawn past its first limit, and lets each part fail in turn. */
import type { Design } from '../run/design.ts';
import type { Part } from '../run/part.ts';
import { planOf } from '../run/plan.ts';
import { listed } from '../../shared/util/text.ts';
import { applyAutoscaling, countsFor } from './capacity/sizing.ts';
import { about, firstOf, requestRate, withPlainLabels } from './words.ts';
import type { Breaks, Progress, ReportRow } from './answers.ts';
import { ReportBudget } from './budget.ts';
import { findClaim, confirmRow, dependsOnScale, type EstimateClaim } from './confirmation.ts';
import { compareEffects, assessEffect, type Effect } from './effect.ts';
import { byImportance, listFailures, usedParts, type Failure } from './failures.ts';
import { findFirstLimit } from './first-limit.ts';
import { measureBaseline, EXACT_LOAD, runIncident, type UsualMetrics, type Incident } from './incident.ts';
import { ownLoad, PACE, tellScale } from './load.ts';
import { checkUp, type Checkup } from './overview.ts';
import { traceSpread } from './spread.ts';
import { requestGoalsOf } from './trial.ts';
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
  const design = applyAutoscaling(withPlainLabels(drawn));
  const plan = planOf(design);
  const used = usedParts(plan);
  const twins = findTwins(plan).filter(([first]) => used.includes(first!));
  const repeats = new Set(twins.flatMap((group) => group.slice(1)));
  const failures = listFailures(plan).filter(({ blows }) => !blows.every(({ part }) => repeats.has(part)));
  const announce = announcer(2 * failures.length + 1, onProgress);
  announce('Raising the load');
  const checkup = checkUp(design, ownLoad(design));
  const limit = findFirstLimit(checkup);
  const usual = measureBaseline(design, bearableLoad(checkup, limit.load));

  const outcomes: (FailureOutcome & { readonly claim: EstimateClaim | undefined })[] = [];
  for (const failure of byImportance(failures, plan)) {
    if (!budget.allowsEstimate) break;
    announce(failure.cause);
    const incident = runIncident(usual, failure);
    for (const trial of new Set([incident.trial, ...incident.exactRuns])) budget.charge(trial);
    const outcome = tellIncident(checkup, incident);
    outcomes.push({
      ...outcome,
      claim: dependsOnScale(incident, outcome.effect) ? findClaim(incident, outcome.effect) : undefined,
    });
  }
  const indexOf = ({ failure }: FailureOutcome): number => failures.indexOf(failure);
  const rows = outcomes
    .toSorted((one, other) => compareEffects(other.effect, one.effect) || indexOf(one) - indexOf(other))
    .map(({ row, claim }) => {
      if (!claim) return row;
      announce(`Checking: ${row.cause}`);
      return confirmRow(row, claim, budget);
    });
  const unnoticed = rows.filter(({ harm }) => harm === 'none').map(({ cause }) => cause);
  return {
    sizing: tellShortage(design),
    limit: limit.row,
    failures: rows.filter(({ harm }) => harm !== 'none'),
    unnoticed: unnoticed.length > 0 ? `Users don't notice: ${firstOf(unnoticed).join('; ')}.` : '',
    untried: failures.length - outcomes.length,
    notes: [
      ...tellUntried(outcomes.length, failures.length),
      ...twins.map(tellTwins),
      ...notesOn(checkup, usual),
      ...tellConfirmed(rows, usual),
    ],
  };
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

function tellConfirmed(rows: readonly ReportRow[], { load }: UsualMetrics): readonly string[] {
  const runs = load > PACE.exact ? 'Finer runs' : 'Exact runs';
  const unless = rows.some(({ check }) => check) ? ', unless its row says otherwise' : '';
  return rows.some(({ confirmation }) => confirmation)
    ? [`${runs} confirm how each overload and delay begins${unless}.`]
    : [];
}

function tellUntried(tried: number, all: number): readonly string[] {
  return tried < all
    ? [`The design is large, so we tried ${tried} of ${about(all, 3)} failures: those that reach the most requests.`]
    : [];
}

export function announcer(total: number, onProgress: OnProgress): (doing: string) => void {
  let done = 0;
  return (doing) => onProgress({ done: done++, total, doing });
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

export function tellIncident(checkup: Checkup, whole: Incident): FailureOutcome {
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
