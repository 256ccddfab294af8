import type {
  Cell,
  NetworkNode,
  NetworkTable,
  NetworkView,
  Reasoning,
} from '../../../../src/shared/contract/views/network.ts';
import { groupBy } from '../../../../src/shared/util/group-by.ts';
import { regionsOf } from './regions.ts';

/** Before the lines of a reasoning. */
export const SIGNS = { good: '✓', bad: '✗', active: '→', warning: '!', plain: '•' };

/** The network view in words. Routine messages are left out. */
export function describeNetwork(view: NetworkView): readonly string[] {
  const nameOf = (id: number): string => view.nodes.find(({ node }) => node === id)!.name;
  const regions = regionsOf(view).filter(({ heading }) => heading?.text);
  const flights = groupBy(
    view.flights.filter(({ weight }) => weight !== 'routine'),
    ({ label, from, fate, isDelayed }) => `${isDelayed ? 'held up' : fate}: ${label} from ${nameOf(from)}`,
  );
  return [
    ...regions.map(
      ({ group, nodes, heading }) => `${group ?? `side of ${nodes.map(nameOf).join(', ')}`}: ${heading!.text}`,
    ),
    ...view.nodes.map(describeNode),
    ...[...flights].map(([what, same]) => `${what} to ${same.map(({ to }) => nameOf(to)).join(', ')}`),
    ...(view.table ? describeTable(view.table) : []),
    ...(view.reasoning ? [describeReasoning(view.reasoning)] : []),
  ];
}

function describeNode({ name, status, detail, caption, tally, fields = [] }: NetworkNode): string {
  const stored = fields.map(({ label, cell }) => `${label} ${cell ? describeCell(cell) : 'none'}`.trim());
  const parts = [status !== 'up' && status, caption?.text, detail, ...stored, status !== 'crashed' && tally?.text];
  return `${name}: ${parts.filter(Boolean).join('; ') || 'idle'}`;
}

function describeTable({ title, columns, rows }: NetworkTable): string[] {
  return rows.flatMap(({ name, cells, verdict }) => {
    if (cells.length === 0) return verdict?.text ?? [];
    const filled = cells.flatMap((cell, column) => (cell ? `${columns[column]}: ${describeCell(cell)}` : []));
    return filled.length > 0 || verdict
      ? `${title}, ${name}: ${[...filled, ...(verdict ? [verdict.text] : [])].join('; ')}`
      : [];
  });
}

function describeReasoning({ title, cases = [], lines }: Reasoning): string {
  const parts = [
    ...cases.map(({ events, consequence }) => `${events.map(({ text }) => text).join(' → ')}: ${consequence}`),
    ...lines.map(({ text, tone }) => `${SIGNS[tone]} ${text}`),
  ];
  return `${title}: ${parts.join('; ')}`;
}

function describeCell({ tag, text, replaces, footnote, isOpen }: Cell): string {
  const remarks = [replaces && `instead of ${replaces}`, footnote, tag && isOpen && 'not final'].filter(Boolean);
  return `${tag ? `${tag} ` : ''}${text}${remarks.length > 0 ? ` (${remarks.join(', ')})` : ''}`;
}
