/** Finds what each loose text belongs to: a shape, a container or an arrow. The others stay figures of their own. */
import {
  boundingBoxOf,
  gapBetween,
  gapToOutline,
  gapToPath,
  centerOf,
  nearest,
  rectAt,
  shareWithin,
} from './geometry.ts';
import { isSchema } from './roles.ts';
import { extentOf, isText, pathOf, normalizeLabel, type Connector, type SketchFigure, type Sketch } from './sketch.ts';
import { beginsWithName, isNoteTitle, isProse, isRequest, isSectionTitle, isVersionTitle, meaningOf } from './texts.ts';

/**
 * How far a text may be from what it labels, in pixels. A name that we know may stand farther off than another text.
 */
const REACH = { name: 40, knownName: 70, title: 30, arrow: 25, farArrow: 70, detail: 15, arrowEnd: 25 };
/** How much larger a heading is than the names on its canvas. */
const HEADING = 1.3;

export function withCaptions(sketch: Sketch): Sketch {
  const shapes = sketch.figures.filter((figure) => !isText(figure));
  const loose = new Set(textsOf(sketch.figures));
  const captions = new Map<SketchFigure | Connector, SketchFigure>();

  /** Gives each owner one text, the closest pairs first. @returns the owners that got one */
  const assign = <T extends SketchFigure | Connector>(
    owners: readonly T[],
    fits: (text: SketchFigure) => boolean,
    gap: (text: SketchFigure, owner: T) => number,
    reach: number,
  ): readonly T[] => {
    const free = owners.filter((owner) => !captions.has(owner));
    const pairs = [...loose].filter(fits).flatMap((text) => {
      const owner = nearest(free, (each) => gap(text, each), reach);
      return owner ? { text, owner, gap: gap(text, owner) } : [];
    });
    for (const { text, owner } of pairs.toSorted((one, other) => one.gap - other.gap)) {
      if (captions.has(owner)) continue;
      captions.set(owner, text);
      loose.delete(text);
    }
    return free.filter((owner) => captions.has(owner));
  };

  const boxes = shapes.filter(({ isFrame }) => !isFrame);
  const unnamed = ({ label }: SketchFigure | Connector): boolean => label === '';
  const between = (text: SketchFigure, box: SketchFigure): number => gapBetween(text.bounds, box.bounds);
  // A name stands above, below or beside the middle of its shape, and the label of an arrow seldom does.
  const toName = (text: SketchFigure, box: SketchFigure): number => between(text, box) + offCenter(text, box) / 2;
  assign(boxes.filter(unnamed), (text) => isKnownName(text) && !text.isHeading, toName, REACH.name);
  assign(boxes.filter(unnamed), (text) => isLabel(text) && !isRequest(text.label), toName, REACH.name);
  assign(boxes.filter(unnamed), isKnownName, toName, REACH.knownName);

  const pointedAt = textsPointedAt([...loose], boxes, sketch.connectors);
  for (const text of pointedAt) loose.delete(text);

  const routes = new Map(sketch.connectors.map((each) => [each, { path: pathOf(each), extent: extentOf(each) }]));
  const toArrow = ({ bounds }: SketchFigure, arrow: Connector): number => {
    const { path, extent } = routes.get(arrow)!;
    return gapBetween(bounds, extent) > REACH.farArrow ? Infinity : gapToPath(bounds, path);
  };
  const arrows = sketch.connectors.filter(unnamed);
  assign(arrows, isLabel, toArrow, 0);
  const toTitle = (text: SketchFigure, container: SketchFigure): number => {
    const gap = gapToTitle(text, container);
    return gap <= REACH.title && boxes.some((box) => between(text, box) < Math.min(gap, REACH.detail)) ? Infinity : gap;
  };
  const containers = shapes.filter((each) => each.isFrame && unnamed(each));
  assign(containers, ({ label }) => !isProse(label), toTitle, REACH.title);
  assign(arrows, isLabel, toArrow, REACH.arrow);
  assign(boxes, (text) => isLabel(text) && beginsWithName(text.label), between, REACH.detail);
  // Farther off, a text that is closer to a box is more likely a remark on that box.
  const toFarArrow = (text: SketchFigure, arrow: Connector): number => {
    const gap = toArrow(text, arrow);
    return gap <= REACH.farArrow && !isRequest(text.label) && boxes.some((box) => between(text, box) < gap)
      ? Infinity
      : gap;
  };
  const guessed = new Set(assign(arrows, isLabel, toFarArrow, REACH.farArrow));

  // One arrow can carry several endpoints.
  for (const text of [...loose].filter((each) => isLabel(each) && isRequest(each.label))) {
    const arrow = nearest(arrows, (each) => toArrow(text, each), REACH.farArrow);
    const first = arrow && captions.get(arrow);
    if (!first || !isRequest(first.label)) continue;
    captions.set(arrow, { ...first, label: `${first.label}\n${text.label}` });
    loose.delete(text);
  }

  return {
    ...sketch,
    figures: [...shapes.map((shape) => attachCaption(shape, captions.get(shape))), ...pointedAt, ...loose],
    connectors: sketch.connectors.map((each) => ({
      ...each,
      label: captions.get(each)?.label ?? each.label,
      isLabelGuessed: guessed.has(each),
    })),
  };
}

/** The loose texts, with the headings among them marked. */
function textsOf(figures: readonly SketchFigure[]): readonly SketchFigure[] {
  const names = figures.filter(({ label, fontSize }) => fontSize !== undefined && meaningOf(label) !== undefined);
  const sizes = names.map(({ fontSize }) => fontSize!).toSorted((one, other) => one - other);
  const usual = sizes[Math.floor(sizes.length / 2)] ?? Infinity;
  return figures
    .filter((figure) => isText(figure) && figure.label !== '')
    .map((text) => ({ ...text, isHeading: (text.fontSize ?? 0) >= HEADING * usual }));
}

const isKnownName = (text: SketchFigure): boolean => meaningOf(text.label) !== undefined && !isSchema(text);

function isLabel(text: SketchFigure): boolean {
  const { label, isHeading } = text;
  const isTitle = isHeading || isSectionTitle(label) || isVersionTitle(label);
  const isList = label.split('\n').length > 3 || (label.includes('\n') && isSchema(text));
  // "key" is a label as well as the title of a legend.
  return !isProse(label) && !isList && (!isTitle || (isNoteTitle(label) && /^[a-z]+$/.test(label)));
}

/** What an arrow points at may be a box, even without an outline. */
function textsPointedAt(
  texts: readonly SketchFigure[],
  boxes: readonly SketchFigure[],
  connectors: readonly Connector[],
) {
  const ends = connectors.flatMap(({ from, to }) => [from, to]);
  const bound = new Set(ends.map(({ id }) => id));
  const freeEnds = ends.filter(({ id }) => id === undefined).map(({ point }) => rectAt(point));
  const reaches = freeEnds.map((end) => {
    const toBox = Math.min(...boxes.map(({ bounds }) => gapBetween(end, bounds)));
    return { end, reach: toBox > REACH.name ? REACH.arrowEnd : toBox / 3 - 1 };
  });
  return texts.filter(
    ({ ids, bounds, label }) =>
      ids.some((id) => bound.has(id)) ||
      (!isRequest(label) && reaches.some(({ end, reach }) => gapBetween(end, bounds) <= reach)),
  );
}

function attachCaption(shape: SketchFigure, caption: SketchFigure | undefined): SketchFigure {
  if (!caption) return shape;
  return {
    ...shape,
    ids: [...shape.ids, ...caption.ids],
    label: normalizeLabel(`${shape.label}\n${caption.label}`),
    isNameGuessed: shape.label === '',
    bounds: shape.isFrame ? shape.bounds : boundingBoxOf([shape.bounds, caption.bounds]),
  };
}

function offCenter(text: SketchFigure, box: SketchFigure): number {
  const [one, other] = [centerOf(text.bounds), centerOf(box.bounds)];
  return Math.min(Math.abs(one.x - other.x), Math.abs(one.y - other.y));
}

/** A title stands along the outline, on either side. One inside comes first. */
function gapToTitle({ bounds }: SketchFigure, container: SketchFigure): number {
  if (shareWithin(bounds, container.bounds) < 1) return 10 + gapBetween(bounds, container.bounds);
  return gapToOutline(centerOf(bounds), container.bounds) - bounds.height / 2;
}
