/**
 * The things that a simulation panel shows and a text can mention: nodes and their groups, tables, charts and
 * ranges.
 */
import * as v from 'valibot';
import type { SimulationView } from './simulation.ts';

export const Thing = v.object({
  names: v.pipe(v.array(v.string()), v.readonly()),
  /** The CSS selector of the thing in the panel's page. */
  selector: v.string(),
});
export type Thing = v.InferOutput<typeof Thing>;

/**
 * Lists the things that a text can mention.
 *
 * @param hasStage whether the nodes are drawn with their network
 */
export function thingsIn(
  { nodes, elements }: Pick<SimulationView, 'nodes' | 'elements'>,
  hasStage = true,
): readonly Thing[] {
  const { groups, series, tables, ranges, arrangement, design } = elements;
  const charts = series.filter(({ points }) => points.length > 0);
  const isDrawn = hasStage && arrangement === null;
  const drawn = (node: number): string =>
    design ? `[data-box=${JSON.stringify(design.nodes[node]!.box)}]` : `[data-node="${node}"]`;
  return [
    ...(isDrawn ? nodes.map(({ id, name }) => ({ names: [name], selector: drawn(id) })) : []),
    ...(isDrawn ? groups.map(({ name }) => ({ names: [name], selector: selectorFor(name) })) : []),
    ...tables.map(({ name }) => ({ names: [name], selector: selectorFor(name) })),
    // A line for each node has the node's name, which means the node.
    ...charts.map(({ name, chart }) => ({
      names: [chart, name].filter((each) => each !== '' && nodes.every((node) => node.name !== each)),
      selector: selectorFor(chart || name),
    })),
    ...ranges.map(({ name }) => ({ names: [name], selector: selectorFor(name) })),
    ...(charts.length > 0 ? [{ names: ['chart', 'charts'], selector: '.charts' }] : []),
  ];
}

function selectorFor(name: string): string {
  return `[data-shows=${JSON.stringify(name)}]`;
}
