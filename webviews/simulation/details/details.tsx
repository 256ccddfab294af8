/** The drawer with everything for taking a run apart: its events, its nodes, all faults, and the ways to share it. */
import { useComputed } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { lazyComponent } from '../../kit/panel/lazy-component.tsx';
import { FinderBar } from '../events/finder-bar.tsx';
import { Actions } from '../faults/actions.tsx';
import type { SimulationModel } from '../model/model.ts';
import { Cards } from '../player/picture.tsx';
import { lazyView } from '../views/lazy.ts';
import { Lights } from '../violations/lights.tsx';
import { MomentTools } from './moment-tools.tsx';
import { OtherPictures } from './picture-choice.tsx';

const DetailTabs = lazyComponent('details', () => globalThis.LazyDetailTabs);
const Timing = lazyView('Timing');

interface DetailsProps {
  readonly model: SimulationModel;
  readonly onHelp: () => void;
}

export function Details({ model, onHelp }: DetailsProps) {
  const { play, branches, branch, isPage } = model.view.value;
  const takesActions = useComputed(() => model.view.value.elements.arrangement === null).value && !play?.puzzle;
  const drawer = useRef<HTMLElement>(null);
  // In a narrow page, the drawer opens below the fold. `scrollIntoView` would also scroll the page around a frame.
  useEffect(() => {
    const { top } = drawer.current!.getBoundingClientRect();
    if (isPage && top > innerHeight / 2) scrollBy(0, top - innerHeight / 3);
  }, []);
  return (
    <aside ref={drawer} class="details" aria-label="Details">
      <OtherPictures model={model} />
      {takesActions && <Actions model={model} />}
      <MomentTools model={model} />
      <FinderBar model={model} />
      {branches.length > 1 && (
        <button type="button" class="chip chip-branch" onClick={() => model.openPart('branches')}>
          Branch: {model.branchLabel(branch)}
        </button>
      )}
      <Lights model={model} />
      <DetailTabs
        model={model}
        cards={<Cards model={model} />}
        timing={<Timing timing={model.timing} />}
        onHelp={onHelp}
      />
    </aside>
  );
}
