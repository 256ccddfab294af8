/** A parsed flowchart, with what we add to it. Readers and writers work from this, so the text is parsed only once. */
import { parseComments, type Comment } from './comments.ts';
import type { Edge, Flowchart, FlowNode, FlowchartLink } from './flowchart.ts';
import { unwrapName } from './line-breaks.ts';
import { parseFlowchart } from './parser.ts';

export interface DrawingSource {
  readonly text: string;
  readonly chart: Flowchart;
  readonly comments: readonly Comment[];
  /** The users that we added, who are in the chart, but not in the text. */
  readonly addedUsers?: AddedUsers;
  /** The ids of the boxes that we take for users, whatever their labels say. */
  readonly loadSources: readonly string[];
}

export interface AddedUsers {
  readonly id: string;
  /** The ids of the boxes that they call. */
  readonly entries: readonly string[];
}

/**
 * Parses the text of a design.
 * @throws FlowchartError
 */
export function parseSource(text: string): DrawingSource {
  const drawn = parseFlowchart(text);
  const nodes = [...drawn.nodes.values()].map((node) => ({
    ...node,
    label: unwrapName(node.label),
    drawnLabel: node.label,
  }));
  const chart = { ...drawn, nodes: new Map(nodes.map((node) => [node.id, node])) };
  return { text, chart, comments: parseComments(text, chart), loadSources: [] };
}

export function withAddedUsers(source: DrawingSource, addedUsers: AddedUsers): DrawingSource {
  const { id, entries } = addedUsers;
  const chart = chartWithBox(
    source,
    { id, label: 'Users' },
    entries.map((to) => ({ from: id, to })),
  );
  // A comment may already be about the users.
  return { ...source, chart, comments: parseComments(source.text, chart), addedUsers };
}

/** The text with a line for the added users, if there are any. */
export function textWithUsers({ text, addedUsers }: DrawingSource): string {
  if (!addedUsers) return text;
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  return `${text.trimEnd()}${lineEnd}  ${addedUsers.id}[Users] --> ${addedUsers.entries.join(' & ')}${lineEnd}`;
}

/** The chart with one more box and its arrows, which aren't in the text. */
export function chartWithBox(
  { text, chart }: DrawingSource,
  { id, label, shape = 'other' }: Pick<FlowNode, 'id' | 'label'> & Partial<Pick<FlowNode, 'shape'>>,
  arrows: readonly Pick<Edge, 'from' | 'to'>[],
): Flowchart {
  const atEnd = { start: text.length, end: text.length };
  const node: FlowNode = { id, label, shape, icons: '', classes: [], mentions: [{ id, ...atEnd }] };
  const link: FlowchartLink = { ...atEnd, stroke: 'solid', heads: 'one', label: '' };
  return {
    ...chart,
    nodes: new Map([...chart.nodes, [id, node]]),
    edges: [...chart.edges, ...arrows.map((ends) => ({ ...ends, link }))],
  };
}
