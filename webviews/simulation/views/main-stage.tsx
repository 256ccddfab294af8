import type { SimulationModel } from '../model.ts';
import { nodeMenu } from '../stage/menus.ts';
import { MainPicture } from './main-picture.tsx';

/** The scene's view in the simulation panel. Its nodes have the same menus as in the network. */
export function MainStage({ model }: { readonly model: SimulationModel }) {
  const { main, nodes } = model.view.value;
  return (
    <div class="stage-area">
      <div class="stage stage-main">
        {main && (
          <MainPicture
            view={main}
            time={model.clock}
            actionsAt={(id) => (nodes[id] ? nodeMenu(model, nodes[id]) : [])}
          />
        )}
      </div>
    </div>
  );
}
