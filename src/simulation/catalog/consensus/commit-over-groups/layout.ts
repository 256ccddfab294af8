/** Reads the groups off the nodes. A search builds a smaller system than the settings describe. */
import { groupName, type Layout } from './model/layout.ts';
import type { TracedMoment } from '../../kit/definition.ts';

export function layoutOf({ simulator: { nodes } }: TracedMoment<unknown>): Layout {
  const members = nodes.filter(({ name }) => name.startsWith(groupName(0))).length;
  return { groups: nodes.length / members, members };
}
