/** Tells how the nodes stand at moments of a what-if, so that its captions can be checked against them. */
import { namesOf } from '#engine/sim/names.ts';
import type { Node } from '#engine/sim/node.ts';
import type { Run } from '#engine/sim/run.ts';
import { counted } from '#shared/util/numbers.ts';
import type { Setting } from '../scenario/setting.ts';
import { getMoment } from '../sessions/picture.ts';
import { tellLog } from '../sessions/tell-log.ts';

const MAX_NODES = 16;

/**
 * Returns a function that tells the nodes after a step. It leaves out those that are as they were at its last call,
 * unless it's asked for the whole state, which also has the fields that conditions can test.
 */
export function describeStates(
  { definition, values, system, vocabulary }: Setting,
  run: Run<unknown>,
): (step: number, isWhole?: boolean) => string[] {
  const nameOf = namesOf(system);
  const { logWords } = definition;
  const tellNode = (node: Node<unknown>): string => {
    const { role, summary, log } = definition.describeNode(node, nameOf);
    const entries = logWords && log.length > 0 ? ` · log: ${tellLog(log, logWords)}` : '';
    return `${nameOf(node.id)} (${node.status === 'up' ? role : `${role}, ${node.status}`}): ${summary}${entries}`;
  };
  const tellFields = (node: Node<unknown>): string => {
    const known = vocabulary.fields.flatMap(({ name }) => tellField(name, vocabulary.valueOf(node, name)));
    return known.length === 0 ? '' : ` [${known.join(', ')}]`;
  };
  let before: readonly string[] = [];
  return (step, isWhole = false) => {
    const { nodes } = run.at(step);
    const now = nodes.map(tellNode);
    const told = isWhole
      ? nodes.map((node, id) => now[id]! + tellFields(node))
      : now.filter((line, id) => line !== before[id]);
    before = now;
    const situation = definition.situation?.(getMoment(definition, { values, system, run }, step));
    return [
      ...told.slice(0, MAX_NODES),
      ...(told.length > MAX_NODES ? [`and ${counted(told.length - MAX_NODES, 'more node')}`] : []),
      ...(situation?.explanation ? [`The player says: ${situation.explanation}`] : []),
    ];
  };
}

/** Tells a field, unless it has no simple value. Models of load count in fractions, so numbers are rounded. */
export function tellField(name: string, value: unknown): string[] {
  if (typeof value === 'number') return [`${name} = ${Number(value.toFixed(Math.abs(value) < 10 ? 4 : 0))}`];
  return typeof value === 'string' || typeof value === 'boolean' ? [`${name} = ${value}`] : [];
}
