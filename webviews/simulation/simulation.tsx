/** The simulation panel: the picture with its actions on one side, texts and lists on the other. */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { drawnAmong } from '../../src/shared/contract/insets.ts';
import { Button } from '../kit/button.tsx';
import { CloseIcon } from '../kit/icons.tsx';
import { Tabs, type Tab } from '../kit/tabs.tsx';
import { Actions } from './actions.tsx';
import { Announcements } from './announcements.tsx';
import { Branches } from './branches.tsx';
import { CheckedAgainst } from './checked-against.tsx';
import { Companions } from './companions.tsx';
import { CounterpartsButton } from './counterparts.tsx';
import { CutShort } from './cut-short.tsx';
import { DesignStage } from './design-stage.tsx';
import { Elements } from './elements/elements.tsx';
import { EventList } from './event-list.tsx';
import { ExportButton } from './export.tsx';
import { Intro } from './intro.tsx';
import { Help } from './help.tsx';
import { Insets } from './insets/insets.tsx';
import { Inspector } from './inspector.tsx';
import { JobStatus } from './job.tsx';
import { LeftOut } from './left-out.tsx';
import { Lights } from './lights.tsx';
import type { Look } from './look.ts';
import { MessageList } from './message-list.tsx';
import type { SimulationModel } from './model.ts';
import { usePointing } from './mentioning.tsx';
import { placeIn } from './moments.ts';
import { NodeFaults } from './node-faults.tsx';
import { DelayMessage } from './delay-message.tsx';
import { Now } from './now.tsx';
import { Parameters } from './parameters.tsx';
import { Prediction } from './prediction.tsx';
import { Prevention } from './prevention.tsx';
import { Properties } from './properties.tsx';
import { Scene } from './scene.tsx';
import { Search } from './search.tsx';
import { listenForShortcuts } from './shortcuts.ts';
import { LazySpaceTime } from './space-time/lazy.tsx';
import { Stage } from './stage/stage.tsx';
import { Stuck } from './stuck.tsx';
import { TextEquivalent } from './text-equivalent.tsx';
import { Timing } from './timing/timing.tsx';
import { Transport } from './transport.tsx';
import { MainStage } from './views/main-stage.tsx';
import { Violation } from './violation.tsx';

export function Simulation({ model }: { readonly model: SimulationModel }) {
  const [drawing, setDrawing] = useState(false);
  const [help, setHelp] = useState(false);
  const { look } = model;
  const [asText, tools, showsMain] = [look.asText.value, look.tools.value, model.showsMain.value];
  // The scene's view takes the network's place in the layout.
  const picture = look.picture.value === 'main' ? 'network' : look.picture.value;
  // If learners arrange the operations, there is no network to show.
  const isArranged = !showsMain && model.view.value.elements.arrangement !== null;
  const { design } = model.view.value.elements;
  const comesFirst = !showsMain && model.view.value.elements.comesFirst === true;
  // Two nodes say little without their charts, and leave the room for them.
  const isPair = !comesFirst && !isArranged && design === undefined && model.members.value.length <= 2;
  const arePictured = comesFirst || (isPair && !showsMain && model.view.value.hasCards === true);
  // A scenario explains itself, and the learner watches. So its actions come last.
  const isWatched = model.view.value.scene !== null && !tools;
  // The story of a failing run explains itself, and is followed in the picture.
  const isTold = model.view.value.violations.some(({ story }) => story);
  const isGuided = isTold && !tools && !isArranged;
  // Texts differ in length, so they are never above the picture. A design's drawing needs the whole width.
  const isTextBelow = !isArranged && (!model.isWide.value || (design !== undefined && !tools));
  // The picture stays in sight, and what is below it scrolls (pinned.css).
  const isPinned = !tools && !isArranged && !asText && picture === 'network';
  // The cards matter more to a scene or a design than its single steps.
  const isStepLast = (isWatched && isTextBelow) || (design !== undefined && !tools);
  const insets = showsMain ? null : <Insets insets={drawnAmong(model.view.value.insets)} />;
  // Without room, they scroll with the texts. A story's text and the step that it speaks of come before them.
  const doInsetsScroll = isPinned && model.isCramped.value && !arePictured;
  const besideNetwork = doInsetsScroll ? null : insets;
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    for (const pane of root.current!.querySelectorAll('.below, .telling')) pane.scrollTop = 0;
  }, [placeIn(model.view.value).at]);
  useEffect(() => listenForShortcuts(model, () => setHelp(true)), [model]);
  usePointing(model);
  useLayoutEffect(() => {
    if (!drawing) return undefined;
    // After a click, nothing in the panel has the focus.
    const listening = new AbortController();
    document.addEventListener('keydown', ({ key }) => (key === 'Escape' ? setDrawing(false) : undefined), listening);
    return () => listening.abort();
  }, [drawing]);

  const actions = (
    <Actions
      model={model}
      drawing={drawing}
      onDraw={(draws) => {
        // Cuts are drawn on the stage, so it must be visible.
        if (draws && picture === 'space-time') look.picture.value = 'both';
        setDrawing(draws);
      }}
    />
  );

  // One slim toolbar leaves the room to the picture.
  const isSlim = !tools && !isWatched && !isArranged;
  const notices = (
    <div class="notices">
      <Notice model={model} />
      <CutShort model={model} />
      <JobStatus model={model} />
    </div>
  );
  const telling = (
    <section class="telling" aria-label="Explanation">
      <Intro model={model} />
      <Scene model={model} />
      <Prediction model={model} />
      <Stuck model={model} />
      <Violation model={model} isBrief={isGuided && design === undefined} />
      <Prevention model={model} />
      {isStepLast || (isArranged && !tools) ? null : <Now model={model} />}
    </section>
  );
  const classes = ['simulation'];
  if (!tools) classes.push('simulation-simple');
  if (isPinned) classes.push('simulation-pinned');
  if (isWatched || model.view.value.hasCards) classes.push('simulation-with-cards');
  if (showsMain) classes.push('simulation-with-view');
  return (
    <div ref={root} class={classes.join(' ')}>
      <Header model={model} onHelp={() => setHelp(true)} actions={isSlim ? actions : null} />
      {isPinned ? null : notices}
      {isTextBelow ? null : telling}
      <main class="picture" aria-label="Nodes and network">
        {isArranged ? null : (
          <>
            {tools ? actions : null}
            <div class={`pictures pictures-${picture} ${arePictured ? 'pictures-with-cards' : ''}`}>
              {comesFirst ? <Elements model={model} /> : null}
              {picture === 'space-time' ? null : showsMain && !drawing ? (
                <MainStage model={model} />
              ) : design ? (
                <DesignStage model={model} design={design} insets={besideNetwork} />
              ) : (
                <Stage model={model} drawing={drawing} onDrawn={() => setDrawing(false)} insets={besideNetwork} />
              )}
              {picture === 'network' ? null : <LazySpaceTime model={model} asText={asText} />}
              {arePictured && !comesFirst ? <Elements model={model} /> : null}
            </div>
          </>
        )}
        {isPinned ? notices : null}
        <div class="below">
          {doInsetsScroll && !isGuided ? insets : null}
          {isTextBelow ? telling : null}
          <div class="cards">
            {doInsetsScroll && isGuided ? insets : null}
            {arePictured || (showsMain && !tools) ? null : <Elements model={model} />}
            {isWatched && !isArranged ? actions : null}
            {isStepLast && !isArranged ? <Now model={model} /> : null}
            {tools ? <Lights model={model} /> : null}
          </div>
        </div>
        <div class="going">
          <Companions model={model} />
          <Transport model={model} />
        </div>
        <TextEquivalent model={model} shown={asText} />
      </main>
      {tools ? (
        <aside class="details" aria-label="Details">
          <Tabs
            label="Details"
            tabs={partsOf(model)}
            selected={look.part.value}
            onSelect={(part) => (look.part.value = part as Look['part'])}
          />
        </aside>
      ) : null}
      <NodeFaults model={model} />
      <DelayMessage model={model} />
      {help ? <Help logWords={model.view.value.logWords} onClose={() => setHelp(false)} /> : null}
      <Announcements model={model} />
    </div>
  );
}

interface HeaderProps {
  readonly model: SimulationModel;
  readonly onHelp: () => void;
}

function Header({ model, onHelp, actions }: HeaderProps & { readonly actions: ComponentChildren }) {
  const { title, branches, branch } = model.view.value;
  const shown = branches.find((each) => each.id === branch);
  const { tools } = model.look;
  return (
    <header class={actions === null ? 'head' : 'head head-slim'}>
      <h1>{title}</h1>
      {branches.length > 1 && shown !== undefined ? (
        <button type="button" class="chip chip-branch" onClick={() => model.openPart('branches')}>
          Branch: {shown.label}
        </button>
      ) : null}
      {actions}
      <span class="head-tools">
        {tools.value ? <HeadTools model={model} onHelp={onHelp} /> : null}
        <button
          type="button"
          class="chip chip-tools"
          aria-expanded={tools.value}
          onClick={() => (tools.value = !tools.value)}
        >
          Tools
        </button>
      </span>
    </header>
  );
}

function HeadTools({ model, onHelp }: HeaderProps) {
  const { asText } = model.look;
  return (
    <>
      {model.view.value.elements.arrangement === null ? <PictureChoice model={model} /> : null}
      {model.view.value.predicts ? (
        <button
          type="button"
          class="chip"
          aria-pressed={model.predicting.value}
          onClick={() => model.predictFirst(!model.predicting.value)}
        >
          Predict first
        </button>
      ) : null}
      {model.view.value.isPage ? null : (
        <button type="button" class="chip" onClick={() => model.savePage()}>
          Save as a Page…
        </button>
      )}
      {model.view.value.ownCode || model.view.value.isPage ? null : (
        <>
          <ExportButton model={model} />
          <CounterpartsButton model={model} />
        </>
      )}
      <button type="button" class="chip" aria-pressed={asText.value} onClick={() => (asText.value = !asText.value)}>
        As text
      </button>
      <button type="button" class="chip" aria-haspopup="dialog" onClick={onHelp}>
        Keyboard shortcuts and legend
      </button>
    </>
  );
}

const PICTURES: readonly (readonly [Look['picture'], string, string])[] = [
  ['main', 'Scene', 'The picture that the scene has picked'],
  ['network', 'Network', 'The nodes and their messages at one moment'],
  ['space-time', 'Space-time', 'The run over time: a line for each node, an arrow for each message'],
  ['both', 'Both', 'The network and the run over time'],
];

function PictureChoice({ model }: { readonly model: SimulationModel }) {
  const { picture } = model.look;
  return (
    <span class="picture-choice" role="group" aria-label="Picture">
      {PICTURES.filter(([id]) => id !== 'main' || model.view.value.main).map(([id, label, title]) => (
        <button
          key={id}
          type="button"
          class="chip"
          title={title}
          aria-pressed={picture.value === id}
          onClick={() => (picture.value = id)}
        >
          {label}
        </button>
      ))}
    </span>
  );
}

function partsOf(model: SimulationModel): readonly (Tab & { readonly id: Look['part'] })[] {
  return [
    { id: 'events', label: 'Events', content: () => <EventList model={model} /> },
    { id: 'node', label: 'Node', content: () => <Inspector model={model} /> },
    { id: 'messages', label: 'Messages', content: () => <MessageList model={model} /> },
    { id: 'branches', label: 'Branches', content: () => <Branches model={model} /> },
    {
      id: 'properties',
      label: 'Properties',
      content: () => (
        <>
          <Properties model={model} />
          <CheckedAgainst checked={model.view.value.checkedAgainst} />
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

function Notice({ model }: { readonly model: SimulationModel }) {
  const notice = model.notice.value;
  if (notice === null) return null;
  return (
    <div class="banner banner-notice">
      <span class="banner-text">{notice}</span>
      <Button appearance="icon" aria-label="Dismiss the notice" onClick={() => (model.notice.value = null)}>
        <CloseIcon />
      </Button>
    </div>
  );
}
