/** Removes what would otherwise catch the ends of arrows or the names of shapes. */
import { areaOf, gapBetween, gapToPath, expandRect, lengthOf, rectAt, shareWithin } from './geometry.ts';
import {
  extentOf,
  isStroke,
  isText,
  pathOf,
  type Connector,
  type End,
  type SketchFigure,
  type Sketch,
} from './sketch.ts';
import { isStep } from './texts.ts';

/** The size limits for each kind of decoration, in pixels. */
const LARGEST = { dot: 20, step: 60, handwriting: 60, distanceOfUnderline: 12 };
const LOOSE_END = 25;

export function withoutDecoration(sketch: Sketch): Sketch {
  const fits = ({ bounds }: SketchFigure, size: number): boolean => Math.max(bounds.width, bounds.height) <= size;
  // Connectors that are bound to a dot still meet there.
  const isDot = (figure: SketchFigure): boolean =>
    figure.label === '' && !figure.icon && !figure.isFrame && (figure.outline === 'dot' || fits(figure, LARGEST.dot));
  const figures = sketch.figures.filter((each) => !isDot(each) && !(isStep(each.label) && fits(each, LARGEST.step)));
  const solid = figures.filter(({ isFrame, bounds }) => !isFrame && areaOf(bounds) > 0);
  const isRule = (line: Connector): boolean => {
    const extent = expandRect(extentOf(line), 1);
    return solid.some(
      (each) => shareWithin(extent, expandRect(each.bounds, isText(each) ? LARGEST.distanceOfUnderline : 4)) === 1,
    );
  };
  const isHandwriting = (line: Connector): boolean =>
    line.isFreehand === true && lengthOf(pathOf(line)) < LARGEST.handwriting;
  const shapes = solid.filter((figure) => !isText(figure)).map(({ bounds }) => bounds);
  const isInTheOpen = ({ point }: End): boolean =>
    shapes.every((shape) => gapBetween(rectAt(point), shape) > LOOSE_END);
  const crossesOut = (line: Connector): boolean =>
    line.isFreehand === true &&
    [line.from, line.to].every(isInTheOpen) &&
    shapes.some((shape) => gapToPath(shape, pathOf(line)) === 0);
  const connectors = sketch.connectors.filter(
    (line) => !isStroke(line) || !(isHandwriting(line) || isRule(line) || crossesOut(line)),
  );
  return { ...sketch, figures, connectors };
}
