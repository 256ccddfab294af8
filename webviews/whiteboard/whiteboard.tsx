/** The whiteboard: tools above the canvas, and the settings of the selection below it. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { LiveRegion } from '../kit/accessibility/live-region.tsx';
import { Menu } from '../kit/controls/menu.tsx';
import { isChord } from '../kit/accessibility/modifier.ts';
import { Canvas } from './canvas.tsx';
import { edit, tidyUp } from './commands.ts';
import { ImportReview } from './import-review.tsx';
import { Inspector } from './inspector.tsx';
import { SHORTCUTS } from './keys.ts';
import type { Model, NewBoxPrompt } from './model.ts';
import { ProductQuestion } from './product-question.tsx';
import { QuickAdd } from './quick-add.tsx';
import { Tools, Zoom } from './toolbar.tsx';

export function Whiteboard({ model }: { readonly model: Model }) {
  const { isMaximized, showsHelp, prompt, failure } = model;
  const canEdit = model.canEdit.value;
  const words = useSignal('');
  const field = useRef<HTMLInputElement>(null);
  const beginTyping = (letter: string): void => {
    model.view.uncover();
    field.current!.focus({ preventScroll: true });
    // The field is set at once, since the next letter may come before the next rendering.
    words.value = field.current!.value = letter;
  };
  // A new panel has its focus on the heading, and a blank board invites people to type right away.
  const invitesTyping = canEdit && model.drawing.value.isBlank;
  useLayoutEffect(() => {
    if (!invitesTyping) return undefined;
    const onKeyDown = (event: KeyboardEvent): void => {
      const isLetter = /^[\p{L}\d]$/u.test(event.key) && !isChord(event);
      if (!isLetter || !document.activeElement?.matches('body, h1, h2, [role=tab]')) return;
      event.preventDefault();
      beginTyping(event.key);
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [invitesTyping]);
  return (
    <div
      class={isMaximized.value ? 'board maximized' : 'board'}
      aria-busy={model.isBusy}
      onKeyDown={({ key }) => {
        if (key !== 'Escape') return;
        if (showsHelp.value || failure.value !== null) [showsHelp.value, failure.value] = [false, null];
        else isMaximized.value = false;
      }}
    >
      {canEdit && (
        <div class="board-bar">
          <QuickAdd model={model} words={words} field={field} />
          <Tools model={model} />
        </div>
      )}
      {canEdit && <ImportReview model={model} />}
      {canEdit && <ProductQuestion model={model} />}
      <div class="board-area">
        <Canvas model={model} beginTyping={beginTyping} />
        {canEdit && model.drawing.value.isBlank && !prompt.value && !model.typing.value && <Welcome model={model} />}
        <Zoom model={model} />
        {canEdit && <TidyOffer model={model} />}
        {showsHelp.value && <Help />}
        <p class="board-failure" role="alert" onClick={() => (failure.value = null)}>
          {failure.value}
        </p>
      </div>
      {canEdit && <Inspector model={model} />}
      {prompt.value && <PromptField model={model} prompt={prompt.value} />}
      <MenuLayer model={model} />
      <LiveRegion text={model.announcement.value} />
    </div>
  );
}

function Welcome({ model }: { readonly model: Model }) {
  const begin = (): void => {
    edit(model, { action: 'begin' });
    model.attempt(async () => model.select(['api']));
    model.view.focus();
  };
  return (
    <div class="board-welcome">
      <p>
        Type a name and press <kbd>Enter</kbd>: Users, LB, API, Redis, Postgres.
      </p>
      <p class="muted">Each new box is connected from the selected one.</p>
      <button type="button" class="board-button" onClick={begin}>
        Start with users, an API and a database
      </button>
    </div>
  );
}

/** We move no box that somebody has placed, so we only offer it. An edit would end a playback. */
function TidyOffer({ model }: { readonly model: Model }) {
  const { isCompact, playing, onPick } = model.props.value;
  if (!isCompact || playing || onPick || !model.scene.isSprawling.value) return null;
  const accept = (): void => {
    tidyUp(model);
    model.view.focus();
  };
  return (
    <button type="button" class="board-button board-offer" onClick={accept}>
      Tidy up to enlarge
    </button>
  );
}

function Help() {
  return (
    <section class="board-popup board-help" aria-label="Keyboard shortcuts" tabIndex={0}>
      <table>
        {SHORTCUTS.map(([keys, effect]) => (
          <tr key={keys}>
            <th scope="row">{keys}</th>
            <td>{effect}</td>
          </tr>
        ))}
      </table>
      <p class="muted">Escape closes this list.</p>
    </section>
  );
}

function PromptField({ model, prompt }: { readonly model: Model; readonly prompt: NewBoxPrompt }) {
  const words = useSignal('');
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current!.focus({ preventScroll: true }), []);
  const { x, y } = model.view.inWindow(prompt.at);
  const left = Math.max(0, Math.min(x - 20, innerWidth - 300));
  return (
    <div class={y > innerHeight / 2 ? 'board-prompt opens-upward' : 'board-prompt'} style={{ left, top: y - 13 }}>
      <QuickAdd model={model} words={words} field={field} prompt={prompt} />
    </div>
  );
}

function MenuLayer({ model }: { readonly model: Model }) {
  const menu = model.menu.value;
  return (
    menu && (
      <div class="board-menus">
        <Menu
          {...menu}
          onClose={(how) => {
            model.menu.value = null;
            if (how !== 'left') model.view.focus();
          }}
        />
      </div>
    )
  );
}
