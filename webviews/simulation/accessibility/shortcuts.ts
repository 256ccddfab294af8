/** Keyboard shortcuts that work anywhere in the panel, unless the focused element needs the key itself. */
import { afterRender } from '../../kit/panel/after-render.ts';
import { isChord, shortcutKey } from '../../kit/accessibility/modifier.ts';
import { addBookmark } from '../branches/bookmarks.ts';
import type { SimulationModel } from '../model/model.ts';

const TYPES_TEXT = 'input:not([type=range]), textarea, select, dialog';
const USES_SPACE = 'button, vscode-button, input[type=checkbox], summary, a, [role=button], [role=menuitem]';
const MOVES_SLIDER = /^(Arrow|Page|Home|End)/;

/** Controls that don't need the keyboard after a click. */
const DONE_ONCE_CLICKED = ['button', 'vscode-button', 'input[type=checkbox]', 'summary', 'select']
  .map((control) => `${control}:not(dialog *)`)
  .join();

/**
 * Handles the panel's keyboard shortcuts.
 * @returns stops listening
 */
export function listenForShortcuts(model: SimulationModel, openHelp: () => void): () => void {
  const listening = new AbortController();
  releaseClicked(listening);
  const listener = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || isChord(event)) return;
    const [target] = event.composedPath();
    // For a control in a shadow root, the element around it counts, too.
    const within = (selector: string): boolean =>
      event.composedPath().some((element) => element instanceof Element && element.matches(selector));
    if (!(target instanceof Element) || within(TYPES_TEXT)) return;
    const run = commandOf(shortcutKey(event), model, openHelp);
    if (run === null) return;
    if (event.key === ' ' && within(USES_SPACE)) return;
    if (MOVES_SLIDER.test(event.key) && within('.setting input')) return;
    event.preventDefault();
    run();
  };
  document.addEventListener('keydown', listener, listening);
  return () => listening.abort();
}

/** A clicked control loses the focus, so the next key goes to the panel. Keyboard users keep their focus. */
function releaseClicked({ signal }: AbortController): void {
  let byPointer = false;
  const release = (event: Event): void => {
    const focused = document.activeElement;
    if (
      byPointer &&
      focused instanceof HTMLElement &&
      focused.matches(DONE_ONCE_CLICKED) &&
      event.composedPath().includes(focused)
    )
      focused.blur();
  };
  document.addEventListener('pointerdown', () => (byPointer = true), { capture: true, signal });
  document.addEventListener('keydown', () => (byPointer = false), { capture: true, signal });
  // The first click on a list only opens it.
  document.addEventListener('click', (event) => event.target instanceof HTMLSelectElement || release(event), {
    signal,
  });
  document.addEventListener('change', release, { signal });
}

function writeCommand({ look }: SimulationModel): void {
  look.tools.value = true;
  afterRender(() => {
    const field = document.querySelector<HTMLInputElement>('.command input');
    field?.focus();
    field?.select();
  });
}

function commandOf(key: string, model: SimulationModel, openHelp: () => void): (() => void) | null {
  switch (key) {
    case ' ':
    case 'k':
      return () => model.togglePlaying();
    case 'ArrowRight':
    case '.':
      return () => model.stepForward();
    case 'ArrowLeft':
    case ',':
      return () => model.stepBack();
    case 'Home':
      return () => model.goTo({ step: 0 });
    case 'End':
      return () => model.goToHead();
    case 'b':
      return () => addBookmark(model);
    case 'e':
      return () => void model.finder.find('on');
    case 'E':
      return () => void model.finder.find('back');
    case 'n':
      return () => void (model.view.value.scene && model.narrator.forward());
    case 'p':
      return () => void (model.view.value.scene && model.narrator.back());
    case 'u':
      return () => model.choices.undo();
    case 'c':
      return () => model.dialogs.openCut('partition');
    case 'h':
      return () => model.heal();
    case 's':
      return () => writeCommand(model);
    case 't':
      return () => model.dialogs.chooseTime();
    case '[':
      return () => model.playback.slower();
    case ']':
      return () => model.playback.faster();
    case '?':
      return openHelp;
    default:
      return null;
  }
}
