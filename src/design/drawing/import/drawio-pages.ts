/** The pages of a draw.io file, each with its cells as they are written. */
import { bytesOf, decodeOrThrow, type Unpacker } from './compression.ts';
import type { Point, Rect } from './geometry.ts';
import { walkXml, type Attributes } from './markup.ts';
import { checkElements } from './sketch.ts';

export interface DrawioPage {
  readonly name: string;
  readonly cells: DrawioCell[];
}

export interface DrawioCell {
  /** The cell's attributes, including those of the object around it if it has custom properties. */
  readonly attributes: Attributes;
  /** The cell's bounds. Like its points, they are relative to its parent. */
  bounds: Rect;
  /** Whether `x` and `y` are shares of the parent's size. */
  isRelative: boolean;
  readonly bends: Point[];
  sourcePoint?: Point;
  targetPoint?: Point;
}

const OBJECTS = new Set(['object', 'UserObject']);

/**
 * Parses the pages of a draw.io file, and unpacks the compressed ones.
 * @throws ImportError
 */
export function parsePages(xml: string, unpacker: Unpacker): readonly DrawioPage[] {
  const pages: DrawioPage[] = [];
  let object: Attributes = {};
  let packed = '';
  let count = 0;
  const open = (name: string, attributes: Attributes): void => {
    const cell = pages.at(-1)?.cells.at(-1);
    if (name === 'diagram' || (name === 'mxGraphModel' && pages.length === 0)) {
      pages.push({ name: attributes['name'] ?? '', cells: [] });
      checkElements(++count);
      packed = '';
    } else if (OBJECTS.has(name)) object = { ...attributes, value: attributes['label'] };
    else if (name === 'mxCell') {
      checkElements(++count);
      pages
        .at(-1)
        ?.cells.push({ attributes: { ...attributes, ...object }, bounds: rectOf({}), isRelative: false, bends: [] });
      object = {};
    } else if (cell && name === 'mxGeometry') {
      cell.bounds = rectOf(attributes);
      cell.isRelative = attributes['relative'] === '1';
    } else if (cell && name === 'mxPoint') {
      const role = attributes['as'];
      if (role === undefined) cell.bends.push(rectOf(attributes));
      else if (role === 'sourcePoint' || role === 'targetPoint') cell[role] = rectOf(attributes);
    }
  };
  walkXml(xml, {
    open,
    text: (text) => void (packed += text),
    close: (name) => {
      if (name !== 'diagram' || pages.at(-1)!.cells.length > 0 || packed.trim() === '') return;
      const inflated = unpacker.inflate(bytesOf(decodeOrThrow(atob, packed)));
      walkXml(inflated.startsWith('<') ? inflated : decodeOrThrow(decodeURIComponent, inflated), { open });
    },
  });
  return pages;
}

function rectOf(attributes: Attributes): Rect {
  const pixels = (name: string): number => (Number.isFinite(Number(attributes[name])) ? Number(attributes[name]) : 0);
  return { x: pixels('x'), y: pixels('y'), width: pixels('width'), height: pixels('height') };
}
