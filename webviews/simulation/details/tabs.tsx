/** The tabs of the drawer, and the buttons below them. */
import type { VNode } from 'preact';
import { Tabs, type Tab } from '../../kit/controls/tabs.tsx';
import { Branches } from '../branches/branches.tsx';
import { CounterpartsButton } from '../branches/counterparts.tsx';
import { EventList } from '../events/event-list.tsx';
import { ExportButton } from '../export.tsx';
import { Inspector } from '../inspector/inspector.tsx';
import { MessageList } from '../inspector/message-list.tsx';
import type { Look } from '../model/look.ts';
import type { SimulationModel } from '../model/model.ts';
import { CheckedAgainst } from '../parameters/checked-against.tsx';
import { LeftOut } from '../parameters/left-out.tsx';
import { Parameters } from '../parameters/parameters.tsx';
import { Properties } from '../violations/properties.tsx';
import { Search } from '../violations/search.tsx';

export interface DetailTabsProps {
  readonly model: SimulationModel;
  /** The panel passes the pictures of these two tabs in, so that this bundle needs no copy of their code. */
  readonly cards: VNode;
  readonly timing: VNode;
  readonly onHelp: () => void;
}

export function DetailTabs(props: DetailTabsProps) {
  const { model, onHelp } = props;
  const { part } = model.look;
  const tabs = listTabs(props);
  return (
    <>
      <Tabs
        label="Details"
        tabs={tabs}
        selected={tabs.some(({ id }) => id === part.value) ? part.value : 'events'}
        onSelect={(id) => (part.value = id as Look['part'])}
      />
      <Sharing model={model} onHelp={onHelp} />
    </>
  );
}

function listTabs({ model, cards, timing }: DetailTabsProps): readonly (Tab & { readonly id: Look['part'] })[] {
  return [
    { id: 'events', label: 'Events', content: () => <EventList model={model} /> },
    { id: 'node', label: 'Node', content: () => <Inspector model={model} /> },
    { id: 'messages', label: 'Messages', content: () => <MessageList model={model} /> },
    ...(model.view.value.hasCards && model.showsMain.value
      ? [{ id: 'cards' as const, label: 'Data', content: () => cards }]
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
            content: () => timing,
          },
        ]),
    ...(model.view.value.ownCode
      ? []
      : [{ id: 'parameters' as const, label: 'Parameters', content: () => <Parameters model={model} /> }]),
  ];
}

function Sharing({ model, onHelp }: Pick<DetailTabsProps, 'model' | 'onHelp'>) {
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
