/**
 * Puts "What breaks first?" together from steps that any thread can take. Results count in a fixed order, so the report
 * depends neither on the number of threads nor on which one is faster.
 */
import type { Breaks, Progress, ReportRow } from './answers.ts';
import type { ReportBudget } from './budget.ts';
import { unchecked, type EstimateClaim } from './confirmation.ts';
import { compareEffects, type Effect } from './effect.ts';
import type { Checkup } from './overview.ts';
import { about, firstOf } from './words.ts';

/** A claim as plain data. The rest is the same on every thread. */
type Claim = Omit<EstimateClaim, 'failure' | 'usual'>;

/** What the runs without a failure have shown. One thread makes them, and the steps bring this to the others. */
export interface Basis extends Pick<Checkup, 'breaches'> {
  /** The load at which failures strike. */
  readonly load: number;
}

/** `failure` is an index into the outline's `causes`. */
export type Step =
  | { readonly kind: 'outline' }
  | { readonly kind: 'basis' }
  | { readonly kind: 'limit'; readonly basis: Basis }
  | { readonly kind: 'estimate'; readonly basis: Basis; readonly failure: number }
  | {
      readonly kind: 'check';
      readonly basis: Basis;
      readonly failure: number;
      readonly row: ReportRow;
      readonly claim: Claim;
      /** The engine's steps that the exact run may take. */
      readonly allowed: number;
    };

export type StepResult =
  | {
      readonly kind: 'outline';
      readonly causes: readonly string[];
      /** The failures, by importance. */
      readonly order: readonly number[];
      readonly sizing: string;
      readonly notes: readonly string[];
    }
  | { readonly kind: 'basis'; readonly basis: Basis }
  | { readonly kind: 'limit'; readonly row: ReportRow; readonly notes: readonly string[]; readonly isExact: boolean }
  | {
      readonly kind: 'estimate';
      readonly failure: number;
      readonly row: ReportRow;
      readonly effect: Effect;
      readonly claim: Claim | undefined;
      /** The work of each run. */
      readonly work: readonly number[];
    }
  | {
      readonly kind: 'check';
      readonly failure: number;
      readonly row: ReportRow;
      readonly allowed: number;
      readonly steps: number;
      readonly work: number;
    };

type ResultOf<Kind> = Extract<StepResult, { readonly kind: Kind }>;

/** Yields the step that it needs, and then those that it will probably need. Takes the result of any step that it has yielded. */
type Asking<Result> = Generator<readonly [Step, ...Step[]], Result, StepResult>;

export function announcer(total: number, onProgress: (progress: Progress) => void): (doing: string) => void {
  let done = 0;
  return (doing) => onProgress({ done: done++, total, doing });
}

export function* assembleBreaks(budget: ReportBudget, onProgress: (progress: Progress) => void): Asking<Breaks> {
  const results: StepResult[] = [];
  function* ask<Kind extends Step['kind']>(
    step: Step & { readonly kind: Kind },
    ahead: readonly Step[],
  ): Asking<ResultOf<Kind>> {
    for (;;) {
      const found = results.find((result) => answers(result, step));
      if (found) return found as ResultOf<Kind>;
      results.push(yield [step, ...ahead]);
    }
  }

  const { causes, order, sizing, notes } = yield* ask({ kind: 'outline' }, []);
  const announce = announcer(2 * causes.length + 1, onProgress);
  announce('Raising the load');
  const { basis } = yield* ask({ kind: 'basis' }, []);
  const estimates = order.map((failure) => ({ kind: 'estimate', basis, failure }) as const);
  const limit = yield* ask({ kind: 'limit', basis }, estimates);

  const tried: ResultOf<'estimate'>[] = [];
  for (const step of estimates) {
    if (!budget.allowsEstimate) break;
    announce(causes[step.failure]!);
    const estimate = yield* ask(step, estimates);
    for (const work of estimate.work) budget.charge({ work });
    tried.push(estimate);
  }
  tried.sort((one, other) => compareEffects(other.effect, one.effect) || one.failure - other.failure);

  const most = budget.forCheck;
  const rows: ReportRow[] = [];
  for (const { failure, row, claim } of tried) {
    const allowed = budget.forCheck;
    if (claim) announce(`Checking: ${row.cause}`);
    if (!claim || claim.steps > allowed) {
      rows.push(claim ? unchecked(row) : row);
      continue;
    }
    const ahead = tried
      .slice(rows.length + 1)
      .flatMap(({ failure, row, claim }): Step[] =>
        claim && claim.steps <= allowed ? [{ kind: 'check', basis, failure, row, claim, allowed: most }] : [],
      );
    const check = yield* ask({ kind: 'check', basis, failure, row, claim, allowed }, ahead);
    budget.charge(check);
    rows.push(check.row);
  }

  const unnoticed = rows.filter(({ harm }) => harm === 'none').map(({ cause }) => cause);
  return {
    sizing,
    limit: limit.row,
    failures: rows.filter(({ harm }) => harm !== 'none'),
    unnoticed: unnoticed.length > 0 ? `Users don't notice: ${firstOf(unnoticed).join('; ')}.` : '',
    untried: causes.length - tried.length,
    notes: [...tellUntried(tried.length, causes.length), ...notes, ...limit.notes, ...tellConfirmed(rows, limit)],
  };
}

function answers(result: StepResult, step: Step): boolean {
  if (result.kind !== step.kind || ('failure' in result && 'failure' in step && result.failure !== step.failure))
    return false;
  if (result.kind !== 'check' || step.kind !== 'check') return true;
  // A run that has stayed below both limits is the same under either.
  return result.allowed === step.allowed || result.steps < Math.min(result.allowed, step.allowed);
}

function tellConfirmed(rows: readonly ReportRow[], { isExact }: ResultOf<'limit'>): readonly string[] {
  const unless = rows.some(({ check }) => check) ? ', unless its row says otherwise' : '';
  return rows.some(({ confirmation }) => confirmation)
    ? [`${isExact ? 'Exact runs' : 'Finer runs'} confirm how each overload and delay begins${unless}.`]
    : [];
}

function tellUntried(tried: number, all: number): readonly string[] {
  return tried < all
    ? [`The design is large, so we tried ${tried} of ${about(all, 3)} failures: those that reach the most requests.`]
    : [];
}
