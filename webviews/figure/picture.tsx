/** What a figure draws of a run. */
import { DesignStage } from '../simulation/design-stage.tsx';
import { Elements } from '../simulation/elements/elements.tsx';
import { leastHeight } from '../simulation/layout.ts';
import type { SimulationModel } from '../simulation/model.ts';
import { isViolationWithheld } from '../simulation/moments.ts';
import { Stage } from '../simulation/stage/stage.tsx';
import { MainPicture } from '../simulation/views/main-picture.tsx';
import { Featured } from './featured.tsx';

/** About the room that the stage has, in pixels. A picture that needs more is scaled down. */
const STAGE_HEIGHT = 350;

const LABEL = 'The scene’s nodes and messages. “As text” describes them.';

/**
 * The picture of a figure, without the simulator's faults and menus. Cards that matter more than the nodes replace
 * them.
 */
export function Picture({ model }: { readonly model: SimulationModel }) {
  const { main, elements, insets = [] } = model.view.value;
  if (main)
    return (
      <div class="figure-pane">
        <MainPicture view={main} time={model.clock} />
        <div class="figure-violations">
          <Broken model={model} />
        </div>
      </div>
    );
  const { design, comesFirst, arrangement } = elements;
  if (comesFirst || arrangement !== null)
    return (
      <div class="figure-cards" tabIndex={0} role="img" aria-label={LABEL}>
        <div inert>
          <Elements model={model} />
        </div>
        <Broken model={model} />
      </div>
    );
  const zoom = Math.min(1, STAGE_HEIGHT / leastHeight(model.members.value, model.groups.value));
  return (
    <div class="figure-picture" style={{ '--zoom': zoom }}>
      <div class="figure-network" role="img" aria-label={LABEL}>
        <div inert>
          {design ? (
            <DesignStage model={model} design={design} />
          ) : (
            <Stage model={model} drawing={false} onDrawn={() => undefined} />
          )}
        </div>
        <Broken model={model} />
      </div>
      {insets.length > 0 && (
        <div class="insets" tabIndex={0} role="img" aria-label="The scene’s state. “As text” describes it.">
          {insets.map((inset, place) => (
            <Featured key={place} model={model} inset={inset} />
          ))}
        </div>
      )}
    </div>
  );
}

/** The guarantee that broke last. A lost order or a second charge shows nowhere else in the picture. */
function Broken({ model }: { readonly model: SimulationModel }) {
  const view = model.view.value;
  const violation = view.violations.findLast(({ step }) => step <= view.cursor.step);
  return violation && !isViolationWithheld(view) ? <span class="figure-violation">✗ {violation.title}</span> : null;
}
