/** Spreads the steps of "What breaks first?" over the threads of a pool. */
import type { Breaks, ReportRow } from '#design/report/answers.ts';
import { assembleBreaks, type Step, type StepResult } from '#design/report/breaks-steps.ts';
import { ReportBudget } from '#design/report/budget.ts';
import type { OnProgress } from './tasks.ts';

interface Listeners {
  readonly onProgress?: OnProgress | undefined;
  readonly onFound?: ((row: ReportRow) => void) | undefined;
}

/** @param take gives undefined if the pool was stopped, and then so does this function */
export async function spreadBreaks(
  take: (step: Step) => Promise<StepResult | undefined>,
  threads: number,
  { onProgress = () => undefined, onFound }: Listeners,
  budget = new ReportBudget(),
): Promise<Breaks | undefined> {
  const assembly = assembleBreaks(budget, onProgress);
  const started = new Set<string>();
  const running = new Map<string, Promise<readonly [string, StepResult | undefined]>>();
  let next = assembly.next();
  while (!next.done) {
    for (const step of next.value) {
      const subject = [step.kind, 'failure' in step && step.failure].join();
      const key = [subject, 'allowed' in step && step.allowed].join();
      // A check that runs with a larger allowance usually stays within the smaller one, too.
      if (started.has(key) || running.has(subject) || running.size >= threads) continue;
      started.add(key);
      running.set(
        subject,
        take(step).then((result) => [subject, result]),
      );
    }
    const [subject, result] = await Promise.race(running.values());
    running.delete(subject);
    if (!result) return undefined;
    if (result.kind === 'limit' || (result.kind === 'estimate' && result.row.harm !== 'none')) onFound?.(result.row);
    next = assembly.next(result);
  }
  return next.value;
}
