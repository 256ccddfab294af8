/** The drawer with everything for taking a run apart: its events, its nodes, all faults, and the ways to share it. */
import { useComputed } from '@preact/signals';
import { Tabs, type Tab } from '../../kit/tabs.tsx';
import { Branches } from '../branches/branches.tsx';
import { CounterpartsButton } from '../branches/counterparts.tsx';
import { EventList } from '../events/event-list.tsx';
import { FinderBar } from '../events/finder-bar.tsx';
import { ExportButton } from '../export.tsx';
import { Actions } from '../faults/actions.tsx';
import { Inspector } from '../inspector/inspector.tsx';
import { MessageList } from '../inspector/message-list.tsx';
import type { Look } from '../model/look.ts';
import type { SimulationModel } from '../model/model.ts';
import { CheckedAgainst } from '../parameters/checked-against.tsx';
import { LeftOut } from '../parameters/left-out.tsx';
import { Parameters } from '../parameters/parameters.tsx';
import { Cards } from '../player/picture.tsx';
import { lazyView } from '../views/lazy.ts';
import { Lights } from '../violations/lights.tsx';
import { Properties } from '../violations/properties.tsx';
import { Search } from '../violations/search.tsx';
import { MomentTools } from './moment-tools.tsx';
import { OtherPictures } from './picture-choice.tsx';

const Timing = lazyView('Timing');

interface DetailsProps {
  readonly model: SimulationModel;
  readonly onHelp: () => void;
}

export function Details({ model, onHelp }: DetailsProps) {
  const { part } = model.look;
  const { play, branches, branch } = model.view.value;
  const takesActions = useComputed(() => model.view.value.elements.arrangement === null).value && !play?.puzzle;
  const tabs = partsOf(model);
  return (
    <aside class="details" aria-label="Details">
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
      <Tabs
        label="Details"
        tabs={tabs}
        selected={tabs.some(({ id }) => id === part.value) ? part.value : 'events'}
        onSelect={(id) => (part.value = id as Look['part'])}
      />
      <Sharing model={model} onHelp={onHelp} />
    </aside>
  );
}

function partsOf(model: SimulationModel): readonly (Tab & { readonly id: Look['part'] })[] {
  return [
    { id: 'events', label: 'Events', content: () => <EventList model={model} /> },
    { id: 'node', label: 'Node', content: () => <Inspector model={model} /> },
    { id: 'messages', label: 'Messages', content: () => <MessageList model={model} /> },
    ...(model.view.value.hasCards && model.showsMain.value
      ? [{ id: 'cards' as const, label: 'Data', content: () => <Cards model={model} /> }]
      : []),
    { id: 'branches', label: 'Branches', content: () => <Branches model={model} /> },
    {
      id: 'properties',
      label: 'Properties',
      content: () => (
        <>
          <Properties model={model} />
          <CheckedAgainst
            checked={model.view.value.checkedAgainst}
            onShowAll={model.view.value.isPage ? undefined : () => model.sharing.showAccuracy()}
          />
          <LeftOut aspects={model.view.value.leavesOut} />
        </>
      ),
    },
    ...(model.view.value.bounds === null
      ? []
      : [{ id: 'search' as const, label: 'Search', content: () => <Search model={model} /> }]),
    ...(model.view.value.exploration === null
      ? []
      : [
          {
            id: 'timing' as const,
            label: model.view.value.exploration.tab,
            content: () => <Timing timing={model.timing} />,
          },
        ]),
    ...(model.view.value.ownCode
      ? []
      : [{ id: 'parameters' as const, label: 'Parameters', content: () => <Parameters model={model} /> }]),
  ];
}

function Sharing({ model, onHelp }: DetailsProps) {
  const { predicts, isPage, ownCode } = model.view.value;
  const isPredicting = model.predictions.predicting.value;
  return (
    <div class="details-buttons">
      {predicts && (
        <button
          type="button"
          class="chip"
          aria-pressed={isPredicting}
          onClick={() => model.predictions.predictFirst(!isPredicting)}
        >
          Predict first
        </button>
      )}
      {!isPage && (
        <button type="button" class="chip" onClick={() => model.sharing.savePage()}>
          Save as a Page…
        </button>
      )}
      {!ownCode && !isPage && (
        <>
          <ExportButton model={model} />
          <CounterpartsButton model={model} />
        </>
      )}
      <button type="button" class="chip" aria-haspopup="dialog" onClick={onHelp}>
        Keyboard shortcuts and legend
      </button>
    </div>
  );
}
