interface StepBarsProps {
  readonly done: number;
  readonly total: number;
  /** Whether the learner is working on the step after those that are done. */
  readonly isBegun: boolean;
}

/** Draws one short bar for each step of an exercise. */
export function StepBars({ done, total, isBegun }: StepBarsProps) {
  return (
    <span class="step-bars" role="img" aria-label={`${done} of ${total} steps done`}>
      {Array.from({ length: total }, (_, index) => (
        <span key={index} data-state={index < done ? 'done' : index === done && isBegun ? 'current' : 'later'} />
      ))}
    </span>
  );
}
