/** Buttons for a violation: shrink the run, or find out how to prevent it. Only one job runs at a time. */
import { useId } from 'preact/hooks';
import { Button } from '../../kit/controls/button.tsx';
import type { SimulationModel } from '../model/model.ts';
import { findReport } from './prevention.tsx';

interface WayProps {
  readonly model: SimulationModel;
  readonly property: string;
}

export function ShrinkButton({ model, property }: WayProps) {
  // The run was already shrunk before it was shown.
  if (model.view.value.ownCode) return null;
  return (
    <JobButton
      model={model}
      hint="Removes faults, commands, nodes and time while the property is still violated. The smaller run opens as a branch."
      onClick={() => model.investigations.shrink(property)}
    >
      Shrink this failure
    </JobButton>
  );
}

/**
 * The button that looks for rules and settings that would have prevented a failure.
 * @param property null for a run that is stuck
 */
export function PreventButton({
  model,
  property,
}: {
  readonly model: SimulationModel;
  readonly property: string | null;
}) {
  if (model.view.value.ownCode) return null;
  const isKnown = findReport(model.view.value, property) !== undefined;
  return (
    <JobButton
      model={model}
      hint="Repeats the run with other rules and settings, and shows which one prevents the problem."
      onClick={() => model.investigations.prevent(property, isKnown)}
    >
      What would have prevented it?
    </JobButton>
  );
}

interface JobButtonProps {
  readonly model: SimulationModel;
  readonly hint: string;
  readonly children: string;
  readonly onClick: () => void;
}

function JobButton({ model, hint, children, onClick }: JobButtonProps) {
  const hintId = useId();
  // If the button were disabled, it would lose the focus.
  const isBusy = model.view.value.job?.state === 'running';
  return (
    <>
      <Button
        appearance="secondary"
        title={hint}
        aria-disabled={isBusy}
        aria-describedby={hintId}
        onClick={() => (isBusy ? undefined : onClick())}
      >
        {children}
      </Button>
      <span id={hintId} class="visually-hidden">
        {hint}
      </span>
    </>
  );
}
