/**
 * Turns connectors into arrows between figures. Connectors that meet form a net, like wires on a circuit board, and a
 * net leads from each of its tails to each of its heads. That covers forks, waypoints, buses and chains of lines.
 */
import { Ends, hasHeadAt, type Contact, type ArrowSide } from './ends.ts';
import { distance, nearest, type Point } from './geometry.ts';
import { connectedGroups } from './partition.ts';
import type { SketchArrow, Connector, SketchFigure, Sketch } from './sketch.ts';

/** An arrow with one end at a figure, and the other in the open. */
export interface Stray {
  readonly figure: SketchFigure;
  /** The side that is in the open. */
  readonly side: ArrowSide;
  readonly point: Point;
}

/** Where a net ends at a figure. */
interface Terminal {
  readonly connector: Connector;
  readonly side: ArrowSide;
  readonly figure: SketchFigure;
  readonly isGuess: boolean;
}

const SIDES = ['from', 'to'] as const;

export function findArrows({ figures, connectors }: Sketch): {
  arrows: readonly SketchArrow[];
  strays: readonly Stray[];
} {
  const ends = new Ends(figures, connectors);
  const contacts = new Map(connectors.map((connector) => [connector, ends.of(connector)]));
  const contactAt = (connector: Connector, side: ArrowSide): Contact => contacts.get(connector)![side];
  const meetings = connectors.flatMap((connector) =>
    SIDES.map((side) => contactAt(connector, side)).flatMap((contact) =>
      contact.figure ? [] : contact.joins.map((other) => [connector, other] as const),
    ),
  );
  const nets = connectedGroups(connectors, meetings).map((net) => ({
    net,
    terminals: net.flatMap((connector) =>
      SIDES.flatMap((side) => {
        const contact = contactAt(connector, side);
        return contact.figure ? [{ connector, side, ...contact }] : [];
      }),
    ),
  }));
  return {
    arrows: nets.flatMap(({ net, terminals }) => arrowsIn(net, terminals)),
    strays: nets.flatMap(({ terminals: [only, another] }) => {
      if (!only || another || only.connector.heads === 'none') return [];
      const side = only.side === 'from' ? 'to' : 'from';
      return [{ figure: only.figure, side, point: only.connector[side].point }];
    }),
  };
}

function arrowsIn(net: readonly Connector[], terminals: readonly Terminal[]): readonly SketchArrow[] {
  const sources = findSources(terminals);
  const sinks = terminals.filter((terminal) => !sources.includes(terminal));
  const isDirected = net.some(({ heads }) => heads !== 'none');
  const labeled = net.filter((line) => line.label !== '' && !terminals.some(({ connector }) => connector === line));
  return sources
    .flatMap((source) =>
      sinks.map((sink): SketchArrow => {
        const lines = [sink.connector, source.connector, ...labeled];
        const { label, isLabelGuessed } = lines.find((line) => line.label !== '') ?? sink.connector;
        return {
          from: source.figure,
          to: sink.figure,
          heads: hasHeadAt(source.connector, source.side) ? 'both' : isDirected ? 'one' : 'none',
          isDashed: lines.some(({ isDashed }) => isDashed),
          isRelation: net.some(({ isRelation }) => isRelation),
          label,
          isLabelGuessed,
          isGuess:
            source.isGuess ||
            sink.isGuess ||
            (sources.length > 1 && sinks.length > 1) ||
            (!isDirected && net.length > 1),
        };
      }),
    )
    .filter(({ from, to }) => from !== to);
}

function findSources(terminals: readonly Terminal[]): readonly Terminal[] {
  const isHead = ({ connector, side }: Terminal): boolean => hasHeadAt(connector, side);
  const isTail = ({ connector, side }: Terminal): boolean => connector.heads !== 'none' && side === 'from';
  const candidates = terminals.some(isHead)
    ? [terminals.filter((each) => !isHead(each)), terminals.filter(isTail)]
    : [terminals.filter(isTail)];
  return candidates.find((sources) => sources.length > 0) ?? findHub(terminals);
}

/** Finds the hub of lines without heads, as in an org chart. It is the end that stands apart from the others. */
function findHub(terminals: readonly Terminal[]): readonly Terminal[] {
  const pointOf = ({ connector, side }: Terminal): Point => connector[side].point;
  const isInLine = (one: Point, other: Point, axis: 'x' | 'y'): boolean => Math.abs(one[axis] - other[axis]) < 20;
  const isAcross = (hub: Terminal): boolean => {
    const [first, ...others] = terminals.filter((each) => each !== hub).map(pointOf);
    return (['x', 'y'] as const).some((axis) => others.every((point) => isInLine(point, first!, axis)));
  };
  const spread = (hub: Terminal): number =>
    terminals.reduce((sum, each) => sum + distance(pointOf(hub), pointOf(each)), 0);
  const hub = terminals.find(isAcross) ?? nearest(terminals, (each) => -spread(each));
  return hub ? [hub] : [];
}
