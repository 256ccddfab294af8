/** An attempt at an argument: which steps the learner has made, with what help, and by whose judgment. */
import * as v from 'valibot';

const Step = v.object({
  isMade: v.boolean(),
  /** The most help so far: a hint from the examiner, the step's question, or the step itself. */
  help: v.optional(v.picklist(['hinted', 'asked', 'shown'])),
});
type Step = v.InferOutput<typeof Step>;
export type Help = NonNullable<Step['help']>;

export const ArgumentAttempt = v.object({
  /** Grows with each attempt at a question, because each has its own conversation with the examiner. */
  number: v.number(),
  /** A learner who has written or said the argument sees all of its steps, and ticks those that they made. */
  phase: v.picklist(['explaining', 'ticking', 'finished']),
  steps: v.array(Step),
  /** The step that is asked for now. */
  asking: v.optional(v.number()),
  /** Who has decided last which steps are made. */
  judge: v.optional(v.picklist(['self', 'model'])),
});
export type ArgumentAttempt = v.InferOutput<typeof ArgumentAttempt>;

/** What one reply of the examiner says about the steps, counted from 0. */
export interface ExaminerMarks {
  readonly alone?: readonly number[] | undefined;
  readonly helped?: readonly number[] | undefined;
  /** Steps that are open, and that the learner can no longer make alone. */
  readonly hinted?: readonly number[] | undefined;
  readonly asking?: number | undefined;
}

export type ArgumentMove =
  | { readonly kind: 'ask' | 'show'; readonly step: number }
  | { readonly kind: 'show-all' | 'hand-in' }
  | { readonly kind: 'tick'; readonly made: readonly number[] }
  | ({ readonly kind: 'marks' } & ExaminerMarks);

export function beginAttempt(stepCount: number, number: number): ArgumentAttempt {
  return { number, phase: 'explaining', steps: Array.from({ length: stepCount }, () => ({ isMade: false })) };
}

export type StepStatus = 'alone' | 'helped' | 'remaining';

export function statusOf({ isMade, help }: Step): StepStatus {
  if (isMade) return help ? 'helped' : 'alone';
  return help === 'shown' ? 'helped' : 'remaining';
}

export function isKnown({ steps }: ArgumentAttempt): boolean {
  return steps.every((step) => statusOf(step) === 'alone');
}

/** Returns the same attempt if the move doesn't fit its phase, such as marks that arrive after the end. */
export function advanceAttempt(attempt: ArgumentAttempt, move: ArgumentMove): ArgumentAttempt {
  if (attempt.phase !== (move.kind === 'tick' ? 'ticking' : 'explaining')) return attempt;
  const helpOpen = (help: Help, only?: number): Step[] =>
    attempt.steps.map((step, index) => (index === (only ?? index) && !step.isMade ? withHelp(step, help) : step));
  switch (move.kind) {
    case 'ask':
      return settle({ ...attempt, steps: helpOpen('asked', move.step), asking: move.step });
    case 'show':
      return settle({ ...attempt, steps: helpOpen('shown', move.step) });
    case 'show-all':
      return settle({ ...attempt, steps: helpOpen('shown') });
    case 'hand-in':
      return { ...attempt, phase: 'ticking', asking: undefined };
    case 'tick': {
      const steps = attempt.steps.map((step, index) => ({ ...step, isMade: move.made.includes(index) }));
      return { ...attempt, phase: 'finished', steps, judge: 'self' };
    }
    case 'marks': {
      const steps = attempt.steps.map((step, index) => marked(step, index, move));
      return settle({ ...attempt, steps, asking: move.asking, judge: 'model' });
    }
  }
}

function marked(step: Step, index: number, { alone = [], helped = [], hinted = [], asking }: ExaminerMarks): Step {
  if (step.help === 'shown') return step;
  if (index === asking) return withHelp({ ...step, isMade: false }, 'asked');
  if (helped.includes(index)) return withHelp({ ...step, isMade: true }, 'hinted');
  if (hinted.includes(index)) return withHelp({ ...step, isMade: false }, 'hinted');
  return alone.includes(index) ? { ...step, isMade: true } : step;
}

/** Help is never taken back. */
function withHelp(step: Step, help: Help): Step {
  const { options } = Step.entries.help.wrapped;
  return step.help && options.indexOf(step.help) >= options.indexOf(help) ? step : { ...step, help };
}

/** An attempt ends when no step remains. */
function settle(attempt: ArgumentAttempt): ArgumentAttempt {
  const remaining = attempt.steps.flatMap((step, index) => (statusOf(step) === 'remaining' ? index : []));
  const asking = remaining.find((index) => index === attempt.asking);
  return { ...attempt, asking, phase: remaining.length === 0 ? 'finished' : 'explaining' };
}
