/** The keys of the focused diagram. */
import { isChord, shortcutKey } from '../../kit/accessibility/modifier.ts';
import type { Diagram } from './diagram.ts';
import { plotOf } from './viewport.ts';

/** How far an arrow key and a page key pan, as a share of the plot. */
const STEP = 0.12;
const PAGE = 0.9;
const ZOOM = 1.3;

/** The diagram's keyboard shortcuts, for the panel's help. */
export const DIAGRAM_KEYS: readonly (readonly [keys: readonly string[], meaning: string])[] = [
  [['arrow keys', 'Page ↑', 'Page ↓'], 'In the diagram: move through time'],
  [['+', '−', '0'], 'In the diagram: zoom in, zoom out, show the whole run'],
  [['Home', 'End'], 'In the diagram: go to the start or end'],
  [['N', 'P'], 'In the diagram: go to the next or previous event'],
  [['Shift and arrow keys'], 'In the diagram: move along the node’s line, or to the line beside it'],
  [['M'], 'In the diagram: go to the other end of the message'],
];

/**
 * Runs the diagram's command for a key.
 * @returns false if the key has no function here
 */
export function pressKey(event: KeyboardEvent, diagram: Diagram): boolean {
  if (isChord(event)) return false;
  const key = shortcutKey(event);
  const run = (event.shiftKey ? commandWithShift(key, diagram) : undefined) ?? commandOf(key, diagram);
  run?.();
  return run !== undefined;
}

function commandOf(key: string, diagram: Diagram): (() => void) | undefined {
  const { length } = plotOf(diagram.view.value);
  switch (key) {
    // Both pairs of arrow keys move along time, whatever its direction, because there is nothing to move to across it.
    case 'ArrowRight':
    case 'ArrowDown':
      return () => diagram.pan(length * STEP);
    case 'ArrowLeft':
    case 'ArrowUp':
      return () => diagram.pan(-length * STEP);
    case 'PageDown':
      return () => diagram.pan(length * PAGE);
    case 'PageUp':
      return () => diagram.pan(-length * PAGE);
    case '+':
    case '=':
      return () => diagram.zoom(ZOOM);
    case '-':
    case '_':
      return () => diagram.zoom(1 / ZOOM);
    case '0':
      return () => diagram.fit();
    case 'Home':
      return () => diagram.toStart();
    case 'End':
      return () => diagram.toEnd();
    case 'n':
    case 'N':
      return () => diagram.step('next');
    case 'p':
    case 'P':
      return () => diagram.step('previous');
    case 'm':
    case 'M':
    case 'Enter':
      return () => diagram.step('other-end');
    default:
      return undefined;
  }
}

function commandWithShift(key: string, diagram: Diagram): (() => void) | undefined {
  const isDown = diagram.view.value.orientation === 'down';
  switch (key) {
    case 'ArrowDown':
      return () => diagram.step(isDown ? 'later' : 'line-after');
    case 'ArrowUp':
      return () => diagram.step(isDown ? 'earlier' : 'line-before');
    case 'ArrowRight':
      return () => diagram.step(isDown ? 'line-after' : 'later');
    case 'ArrowLeft':
      return () => diagram.step(isDown ? 'line-before' : 'earlier');
    default:
      return undefined;
  }
}
