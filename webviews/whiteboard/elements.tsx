/** Turns the scene into React Flow's nodes and edges. What hasn't changed stays the same object, and isn't drawn again. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { Handle, NodeResizer, Position, type Edge, type EdgeProps, type Node, type NodeProps } from '@xyflow/react';
import type { BoardHop } from './api.ts';
import { ArrowLine, type ArrowArt } from './art.tsx';
import { drop, resize } from './commands.ts';
import { boxTitle } from '../drawing/names.ts';
import { arrowId, arrowsFor, type Connector, type Figure } from './figures.ts';
import { subjectOf } from './import-review.tsx';
import { describeInterior } from './interior.tsx';
import { listEnclosingFrames } from './layout.ts';
import { LiveShape, Traffic } from './live.tsx';
import type { Model } from './model.ts';

export type FigureNode = Node<{ readonly figure: Figure; readonly step: number | undefined; readonly model: Model }>;
export type ArrowEdge = Edge<{ readonly art: ArrowArt; readonly model: Model }>;

const SIDES = [Position.Left, Position.Top, Position.Right, Position.Bottom];

export const nodeTypes = {
  figure({ id, data: { figure, step, model }, width = 0, height = 0, selected }: NodeProps<FigureNode>) {
    return (
      <>
        <svg class="art" width={width} height={height} aria-hidden="true">
          <LiveShape model={model} figure={figure} step={step} width={width} height={height} />
        </svg>
        {figure.type === 'box' && SIDES.map((side) => <Handle key={side} id={side} type="source" position={side} />)}
        {figure.type === 'frame' && selected && (
          <NodeResizer
            minWidth={figure.width}
            minHeight={figure.height}
            onResize={(_, { x, y, ...size }) => resize(model, id, { x, y, width: size.width, height: size.height })}
            onResizeEnd={() => drop(model)}
          />
        )}
      </>
    );
  },
};

export const edgeTypes = {
  arrow({ data }: EdgeProps<ArrowEdge>) {
    const { art, model } = data!;
    return (
      <>
        <path class="arrow-reach" d={art.route.line} />
        <ArrowLine {...art} />
        <Traffic model={model} {...art} />
      </>
    );
  },
};

export function createElements(model: Model, prefix: string) {
  const { scene, selection, props, drawing } = model;
  const domId = (id: string): string => `${prefix}-${encodeURIComponent(id)}`;
  const descriptions = computed(() => new Map(scene.figures.value.map((each) => [each.id, describe(model, each)])));
  /** The frames that the dragged boxes would join. */
  const aimed = computed(() => {
    const dragged = scene.figures.value.filter(({ id, type }) => type === 'box' && scene.moved.value.has(id));
    return new Set(
      dragged.map((box) => scene.frameUnder(box)).filter((id) => id !== null && !scene.moved.value.has(id)),
    );
  });

  const doubtful = computed(() => {
    const { board, boxes } = drawing.value;
    const asked = model.canEdit.value ? boxes.filter(({ product }) => product) : [];
    return new Set([...board.checks.map(subjectOf), ...asked.map(({ id }) => id)]);
  });

  /** The figures' looks hold everything that doesn't change during a drag. */
  const looks = computed(() => {
    const { highlight } = props.value;
    return scene.figures.value.map((figure) => {
      const { id } = figure;
      const index = highlight?.boxes.indexOf(id) ?? -1;
      const step = highlight?.hops && index >= 0 ? index + 1 : undefined;
      const load = model.loads.value.get(id);
      const remark = highlight?.remarks && (highlight.remarks[index] ?? '');
      const selected = selection.value.has(id);
      const ariaLabel = [
        descriptions.value.get(id),
        step && `Step ${step}${remark ? `: ${remark}` : ''}.`,
        doubtful.value.has(id) && 'To check.',
        load?.change && `Now: ${load.change}.`,
        load?.trouble && `Now: ${load.trouble}.`,
        load?.tag && `Marked as ${load.tag}.`,
        // Screen readers read the selected one.
        selected && load?.details,
        selected && load?.interior && `Inside: ${describeInterior(load.interior)}.`,
        index >= 0 && !step && 'Highlighted.',
        selected && selection.value.size > 1 && 'Selected.',
      ]
        .filter(Boolean)
        .join(' ');
      return { figure, isLit: index >= 0 || model.pointedAt.value === id, step, selected, ariaLabel };
    });
  });
  const keptNode = createMemoCache<FigureNode>();
  const nodes = computed(() =>
    looks.value.map(({ figure, isLit, step, selected, ariaLabel }) => {
      const { id, type } = figure;
      const rect = scene.rects.value.get(id)!;
      const className = `figure-${type}${isLit ? ' lit' : ''}${doubtful.value.has(id) ? ' doubtful' : ''}${aimed.value.has(id) ? ' aimed' : ''}`;
      return keptNode(id, [figure, rect, step, selected, className, ariaLabel], () => ({
        id,
        type: 'figure',
        position: { x: rect.x, y: rect.y },
        width: rect.width,
        height: rect.height,
        measured: { width: rect.width, height: rect.height },
        zIndex: type === 'frame' ? listEnclosingFrames(scene.figures.value, id).length - 200 : 2,
        selected,
        // The text stores no place for it.
        ...(figure.type === 'box' && figure.isAssumed && { draggable: false }),
        className,
        ariaRole: 'group',
        ariaLabel,
        domAttributes: {
          id: domId(id),
          title: figure.type === 'box' ? boxTitle(drawing.value, id) : '',
          'aria-roledescription': type,
          [`data-${type}`]: id,
        },
        data: { figure, step, model },
      }));
    }),
  );

  // A request may travel against the direction in which an arrow was drawn.
  const against = ({ from, to }: BoardHop): string => arrowId({ from: to, to: from });
  const litArrows = computed(
    () =>
      new Set(props.value.highlight?.hops?.flatMap((hop) => [...arrowsFor(hop, scene.connectors.value), against(hop)])),
  );
  const cutArrows = computed(() => new Set(props.value.cuts?.flatMap((hop) => [arrowId(hop), against(hop)])));
  const keptEdge = createMemoCache<ArrowEdge>();
  const edges = computed(() => {
    const connectors = scene.connectors.value;
    const [lit, cut] = [litArrows.value, cutArrows.value];
    return connectors.map((connector) => {
      const { id, from, to } = connector;
      const route = scene.routes.value.get(id)!;
      const selected = selection.value.has(id);
      const className = lit.has(id) || model.pointedAt.value === id ? 'lit' : doubtful.value.has(id) ? 'doubtful' : '';
      return keptEdge(id, [connector, route, selected, className, cut.has(id), scene.figures.value], () => ({
        id,
        type: 'arrow',
        source: from,
        target: to,
        selected,
        className,
        ariaLabel: `Arrow from ${nameOf(model, from)} to ${endOf(model, connector)}${cut.has(id) ? ', cut' : ''}`,
        domAttributes: { id: domId(id), 'aria-roledescription': 'arrow' } as NonNullable<ArrowEdge['domAttributes']>,
        data: { art: { connector, route, isCut: cut.has(id) }, model },
      }));
    });
  });
  return { nodes: stabilizeList(nodes), edges: stabilizeList(edges), domId };
}

/** Returns a signal that stays the same list while its items do. */
function stabilizeList<Item>(list: ReadonlySignal<Item[]>): ReadonlySignal<Item[]> {
  let last: Item[] = [];
  const isSame = (next: readonly Item[]): boolean =>
    next.length === last.length && next.every((item, at) => item === last[at]);
  return computed(() => (last = isSame(list.value) ? last : list.value));
}

/** Gives the last value for an id again while its inputs are the same. */
function createMemoCache<Value>() {
  const known = new Map<string, { readonly inputs: readonly unknown[]; readonly value: Value }>();
  return (id: string, inputs: readonly unknown[], make: () => Value): Value => {
    if (!known.get(id)?.inputs.every((input, index) => input === inputs[index]))
      known.set(id, { inputs, value: make() });
    return known.get(id)!.value;
  };
}

const nameOf = ({ scene }: Model, id: string): string => scene.figure(id)?.text ?? id;

function endOf(model: Model, { to, caption, waits }: Connector): string {
  const remarks = [caption, waits ? '' : 'asynchronous'].filter(Boolean).join(', ');
  return nameOf(model, to) + (remarks && ` (${remarks})`);
}

/** Puts everything that the picture shows of a figure into words. */
function describe(model: Model, figure: Figure): string {
  const { scene, drawing } = model;
  const within = figure.home === null ? '' : `, in ${nameOf(model, figure.home)}`;
  if (figure.type === 'note') return figure.text;
  if (figure.type === 'frame') {
    const members = scene.figures.value.filter(({ home }) => home === figure.id).map(({ text }) => text);
    return `${figure.text}, a ${figure.role}${within}. It holds ${members.join(', ') || 'nothing'}.`;
  }
  const title = boxTitle(drawing.value, figure.id);
  const facts = figure.facts.lines
    .join(' ')
    .replace(title, '')
    .trim()
    .replace(/^\?( )?/, (_, more) => (more ? 'a guess, ' : 'a guess'));
  const ends = scene.connectors.value.filter(({ from }) => from === figure.id).map((each) => endOf(model, each));
  return `${[figure.text, title, facts].filter(Boolean).join(', ')}${within}.${ends.length > 0 ? ` Arrows to ${ends.join(', ')}.` : ''}`;
}
