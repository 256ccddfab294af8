/**
 * The cards of a simulation panel: all that it shows besides the nodes, their messages and the title of the step. A
 * scene may name those that belong to its point. The others wait among the tools.
 */
import * as v from 'valibot';
import type { NodeView, SimulationView } from './simulation.ts';

const KINDS = [
  'operations',
  'verdict',
  'violations',
  'charts',
  'tables',
  'ranges',
  'notes',
  'clocks',
  'explanations',
  'sources',
] as const;

/** All cards of a kind, one chart by its title, or the violation of one property. */
export const Card = v.pipe(
  v.string(),
  v.regex(
    new RegExp(`^(?:${KINDS.join('|')}|(?:chart|violation):\\S.*)$`),
    `Write one of ${KINDS.join(', ')}, or chart:<title>, or violation:<property>.`,
  ),
);

export function withOwnCards(view: SimulationView): SimulationView {
  const { cards, elements, now, properties, violations } = view;
  if (cards === undefined) return view;
  const shows = (kind: (typeof KINDS)[number]): boolean => cards.includes(kind);
  const showsViolation = (property: string): boolean => shows('violations') || cards.includes(`violation:${property}`);
  return {
    ...view,
    nodes: shows('clocks') ? view.nodes : view.nodes.map(withoutClock),
    elements: {
      ...elements,
      groups: shows('notes') ? elements.groups : elements.groups.map((group) => ({ ...group, note: '' })),
      operations: shows('operations') || shows('verdict') ? elements.operations : [],
      verdict: shows('verdict') ? elements.verdict : null,
      series: elements.series.filter(({ chart, name }) => shows('charts') || cards.includes(`chart:${chart || name}`)),
      tables: shows('tables') ? elements.tables : [],
      ranges: shows('ranges') ? elements.ranges : [],
    },
    now: now.map((event) => ({
      ...event,
      explanation: shows('explanations') ? event.explanation : '',
      reference: shows('sources') ? event.reference : null,
    })),
    properties: properties.filter(({ id }) => showsViolation(id)),
    violations: violations.filter(({ property }) => showsViolation(property)),
  };
}

function withoutClock(node: NodeView): NodeView {
  const { timekeeping, ...rest } = node;
  return timekeeping === undefined ? node : rest;
}
