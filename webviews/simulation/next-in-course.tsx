/** Leads from the end of a scene to the next step of the course. */
import { Button } from '../kit/button.tsx';
import type { SimulationModel } from './model.ts';

export function NextInCourse({ model, isPrimary }: { readonly model: SimulationModel; readonly isPrimary: boolean }) {
  const { inCourse } = model.view.value;
  if (inCourse === null) return null;
  const { isDone, next } = inCourse;
  const appearance = isPrimary ? 'primary' : 'secondary';
  if (!isDone)
    return (
      <Button appearance={appearance} onClick={() => model.markDone()}>
        Mark as done
      </Button>
    );
  return next === null ? null : (
    <Button appearance={appearance} onClick={() => model.continueCourse()}>
      Next: {next}
    </Button>
  );
}
