/** Lists all runs of a few steps, for steps with few variants. */
import { Misuse } from '../../realm/grading-error.ts';
import type { StepsOptions } from '../api.ts';
import { RecordedChoices } from './choices.ts';
import type { DrawnChoices, StepPlan } from './plan.ts';

const MAX_RUNS = 100_000;

/**
 * Lists every run of up to `longest` steps, short ones first.
 * @throws Misuse if there are too many
 */
export function listAllPlans<Step, Setting>(
  { step, setting }: StepsOptions<Step, Setting>,
  longest: number,
): readonly StepPlan[] {
  const settings = setting ? listVariants(setting) : [[]];
  const variants = listVariants(step);
  const plans: StepPlan[] = [];
  let runs: readonly StepPlan['steps'][] = [[]];
  for (let length = 1; length <= longest; length++) {
    if (runs.length * variants.length * settings.length > MAX_RUNS) throw tooMany(length);
    runs = runs.flatMap((run) => variants.map((variant) => [...run, variant]));
    plans.push(...settings.flatMap((drawn) => runs.map((steps) => ({ setting: drawn, steps }))));
  }
  return plans;
}

/** Lists every possible result of a draw. */
function listVariants(draw: (random: RecordedChoices) => unknown): readonly DrawnChoices[] {
  const variants: DrawnChoices[] = [];
  for (let next: DrawnChoices | undefined = []; next;) {
    const choices = new RecordedChoices(next);
    draw(choices);
    variants.push(choices.made);
    if (variants.length > MAX_RUNS) throw tooMany(1);
    next = choices.following();
  }
  return variants;
}

function tooMany(length: number): Misuse {
  return new Misuse(
    `There are more than ${MAX_RUNS} runs of ${length} step${length === 1 ? '' : 's'}.`,
    'Draw from fewer values, or take fewer steps.',
  );
}
