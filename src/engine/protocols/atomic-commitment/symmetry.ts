/**
 * Interchangeable participants, as in two-phase commit. Those of three-phase commit aren't interchangeable, because
 * they take turns by number.
 */
import type { Symmetry } from '../../check/search/model.ts';
import type { NodeId } from '../../sim/process.ts';

/**
 * The symmetry of interchangeable participants, for protocols in which every number in messages, states and records is
 * a node, and every list of numbers a set.
 */
export function participantsAlike<Message>(participants: readonly NodeId[]): Symmetry<Message> {
  return {
    nodes: participants,
    renameState: renamed,
    renameMessage: (message, rename) => renamed(message, rename) as Message,
  };
}

function renamed(value: unknown, rename: (node: NodeId) => NodeId): unknown {
  if (typeof value === 'number') return rename(value);
  if (Array.isArray(value)) return value.map((item) => renamed(item, rename)).sort(byNumber);
  if (value instanceof Map)
    return new Map([...value].map(([key, item]) => [renamed(key, rename), renamed(item, rename)]));
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, renamed(item, rename)]));
  return value;
}

function byNumber(one: unknown, other: unknown): number {
  return typeof one === 'number' && typeof other === 'number' ? one - other : 0;
}
