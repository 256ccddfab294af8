/** The shapes from which a simulation composes its insets. */
import type { RangesView } from '../../../shared/contract/elements.ts';
import type { Bar, Cell, CellRow, InsetView, Tone } from '../../../shared/contract/insets.ts';
import type { Node } from '../../../engine/sim/node.ts';
import { whole } from './format.ts';

/** The most rows that fit beside the network. */
export const MAX_ROWS = 12;
const MAX_UPRIGHT = 12;

export function cell(text: string | number, tone: Tone = 'plain', meaning?: string): Cell {
  return { text: String(text), tone, ...(meaning !== undefined && { meaning }) };
}

export function repeated(count: number, each: Cell): Cell[] {
  return Array.from({ length: Math.max(0, count) }, () => each);
}

/** All states of a state machine, with the present one lit. */
export function states<State extends string>(tones: Readonly<Record<State, Tone>>, present: State | undefined): Cell[] {
  return Object.entries<Tone>(tones).map(([state, tone]) =>
    state === present ? cell(`● ${state}`, tone, state) : cell(state, 'open', ''),
  );
}

export function rowOf({ name, status, lives }: Node<unknown>, cells: CellRow['cells']): CellRow {
  return { name: status === 'crashed' && lives > 0 ? `${name} (down)` : name, cells };
}

export function grid(title: string, columns: readonly string[], rows: readonly CellRow[], note = ''): InsetView {
  return { kind: 'cells', title, note, columns: [...columns], rows: [...rows] };
}

export function strips(title: string, rows: readonly CellRow[], note = ''): InsetView {
  return grid(title, [], rows, note);
}

/**
 * One bar of an inset.
 * @param full the value that fills the track
 */
export function bar(name: string, value: number, full: number, text = whole(value), tone: Tone = 'active'): Bar {
  const length = full > 0 ? Math.min(1, Math.max(0, value / full)) : 0;
  return { name, text, tone, length, limit: null };
}

/**
 * A bar that shows a value against its limit. The limit is in the middle of the track, so the lines of several gauges
 * align and an excess has room.
 */
export function gauge(name: string, value: number, limit: number, text: string): Bar {
  return { ...bar(name, value, 2 * limit, text), limit: 0.5 };
}

export function bars(title: string, all: readonly Bar[], note = ''): InsetView {
  return { kind: 'bars', title, note, isUpright: false, bars: [...all] };
}

export function uprightBars(title: string, all: readonly Bar[], note = ''): InsetView {
  return { kind: 'bars', title, note, isUpright: true, bars: [...all] };
}

export const percent = (share: number): string => `${whole(100 * share)}%`;

type Part = Pick<RangesView['ranges'][number], 'label' | 'heat'>;

/** The load on each part of a key space. Of many parts, it shows the hottest. */
export function loadPer(noun: string, parts: readonly Part[] = []): InsetView {
  const hottest = parts.toSorted((one, other) => other.heat - one.heat).slice(0, MAX_UPRIGHT);
  return uprightBars(
    `Load per ${noun}${hottest.length < parts.length ? ` (top ${hottest.length} of ${parts.length})` : ''}`,
    parts.filter((part) => hottest.includes(part)).map(({ label, heat }) => gauge(label, heat, 1, percent(heat))),
    `The line is the limit. Hottest: ${percent(hottest[0]?.heat ?? 0)}.`,
  );
}

export function card(name: 'operations' | 'lanes' | `chart:${string}`): InsetView {
  return { kind: 'card', card: name };
}
