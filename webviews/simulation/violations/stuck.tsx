/** Says that the run is stuck, why, and what would help. */
import { WarningIcon } from '../../kit/controls/icons.tsx';
import type { SimulationModel } from '../model/model.ts';
import { PreventButton } from './violation-ways.tsx';

/**
 * The banner for a run that makes no progress. The region stays on the page while it is empty, so screen readers
 * announce its content when it appears.
 */
export function Stuck({ model }: { readonly model: SimulationModel }) {
  const { stuck } = model.view.value;
  // A simulator's picture already shows who waits, and needs the room.
  const isBrief = model.isLive.value && !model.look.tools.value;
  // The remedy would contradict the task of an experiment that is under way.
  const isTask = model.experiment.value?.finding === null;
  return (
    <div class="stuck" role="status">
      {stuck && isBrief && !isTask && (
        <p class="stuck-brief">
          <strong>No progress.</strong> To continue: {stuck.remedy}
        </p>
      )}
      {stuck && !isBrief && (
        <div class="banner banner-stuck">
          <WarningIcon />
          <span class="banner-text">
            <strong>No progress: {stuck.what}</strong> {stuck.why} <strong>To continue:</strong> {stuck.remedy}
          </span>
          <PreventButton model={model} property={null} />
        </div>
      )}
    </div>
  );
}
