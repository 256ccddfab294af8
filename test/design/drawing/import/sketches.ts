/** The parts of a sketch from short descriptions, and tables of cases for the steps that work on them. */
import assert from 'node:assert/strict';
import { inspect } from 'node:util';

/** Parses a rectangle such as `10,20 100x60`. */
export function rect(place: string) {
  const [x, y, width, height] = place.split(/[, x]/).map(Number);
  return { x, y, width, height };
}

/** Parses a list of points such as `0,0 100,0 100,50`. */
export function points(path: string) {
  return path.split(' ').map((point) => {
    const [x, y] = point.split(',').map(Number);
    return { x, y };
  });
}

/** Creates a shape. Its id is its label, or `place` if it has no label. */
export function shape(place: string, label = '', more = {}) {
  return { ids: [label || place], shape: 'other', bounds: rect(place), label, groups: [], ...more };
}

export const text = (place: string, label: string, more = {}) => shape(place, label, { shape: 'note', ...more });
export const frame = (place: string, label = '', more = {}) => shape(place, label, { isFrame: true, ...more });

/** Creates a line whose id is its path. `from` and `to` are the ids that it is bound to. */
export function line(path: string, { from, to, ...more }: Record<string, unknown> = {}) {
  const all = points(path);
  const ends = { from: { point: all[0], id: from }, to: { point: all.at(-1), id: to } };
  return { id: path, ...ends, bends: all.slice(1, -1), heads: 'none', isDashed: false, label: '', groups: [], ...more };
}

export const arrow = (path: string, more = {}) => line(path, { heads: 'one', ...more });

export function sketch(...parts) {
  const figures = parts.filter((part) => 'bounds' in part);
  return { title: '', figures, connectors: parts.filter((part) => 'bends' in part), doubts: [] };
}

/** An arrow between two figures, once its ends are known. */
export function link(from, to, more = {}) {
  return { from, to, heads: 'one', isDashed: false, label: '', isGuess: false, ...more };
}

export function graph(parts) {
  const lists = { boxes: [], containers: [], notes: [], arrows: [], ties: [], missing: [], doubts: [] };
  return { title: '', guesses: new Set(), ...lists, ...parts };
}

export const labels = (parts) => parts.map(({ label }) => label);
export const joins = (arrows) => arrows.map(({ from, to }) => `${from.label} > ${to.label}`);

export const PROSE = 'one two three four five six seven eight nine ten eleven twelve thirteen';

/** Declares a test from pairs of an input and the result that `observe` should return for it. */
export function cases(title: string, observe, ...pairs): void {
  it(title, () => {
    for (const [input, expected] of pairs) assert.deepEqual({ input, is: observe(input) }, { input, is: expected });
  });
}

/** Declares a test that `holds` is true for the values in `yes`, and false for those in `no`. */
export function onlyFor(title: string, holds, yes, no): void {
  it(title, () => {
    for (const value of yes) if (!holds(value)) assert.fail(`It should hold for ${inspect(value, { depth: 4 })}.`);
    for (const value of no) if (holds(value)) assert.fail(`It shouldn't hold for ${inspect(value, { depth: 4 })}.`);
  });
}
