/**
 * Where things are on the whiteboard, as comments at the end of the text: `%% at 120,40 api`, and for a frame
 * `%% at 0,0 400x300 zone_a`. They have no colon, so nothing takes them for settings.
 */
import type { Place } from '../../../shared/contract/board.ts';
import type { Flowchart } from '../reading/flowchart.ts';
import { parseFlowchart } from '../reading/parser.ts';
import { applied, breakBeforeStatement, removal, withLines } from '../text-edits.ts';
import { notesIn } from './notes.ts';

const PLACE = /^%% at (-?\d{1,6}),(-?\d{1,6})(?: (\d{1,6})x(\d{1,6}))? (.+)$/;

/** The last place of everything that the drawing still has. */
export function placesIn(text: string, chart: Flowchart): readonly Place[] {
  const places = chart.comments.flatMap(({ start, end }): Place[] => {
    const [, x, y, width, height, id] = PLACE.exec(text.slice(start, end).trimEnd()) ?? [];
    const size = width && { size: { width: Number(width), height: Number(height) } };
    return id === undefined ? [] : [{ id, x: Number(x), y: Number(y), ...size }];
  });
  return ofDrawn(places, text, chart);
}

/** Replaces all places. */
export function withPlaces(text: string, places: readonly Place[]): string {
  const chart = parseFlowchart(text);
  const old = chart.comments.filter(({ start, end }) => PLACE.test(text.slice(start, end).trimEnd()));
  const rest = applied(
    text,
    old.map((comment) => removal(text, comment)),
  );
  return withLines(rest, ofDrawn(places, text, chart).map(commentOf), breakBeforeStatement(text, chart));
}

/** Adds or replaces some places, and drops those of things that are gone. */
export function withMorePlaces(text: string, places: readonly Place[]): string {
  return withPlaces(text, [...placesIn(text, parseFlowchart(text)), ...places]);
}

function ofDrawn(places: readonly Place[], text: string, chart: Flowchart): readonly Place[] {
  const drawn = new Set([
    ...chart.nodes.keys(),
    ...chart.subgraphs.keys(),
    ...notesIn(text, chart).map(({ id }) => id),
  ]);
  return [...new Map(places.map((place) => [place.id, place])).values()].filter(({ id }) => drawn.has(id));
}

function commentOf({ id, x, y, size }: Place): string {
  const extent = size ? ` ${Math.round(Math.abs(size.width))}x${Math.round(Math.abs(size.height))}` : '';
  return `%% at ${Math.round(x)},${Math.round(y)}${extent} ${id}`;
}
