/** Sums up the faults in force in a service with zones, where one click can fail a dozen nodes. */
import { counted } from '../../../shared/util/numbers.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from './definition.ts';
import { inWords } from './format.ts';
import { OUTAGE_KINDS, type Outage } from './outages.ts';
import { faultOf } from './views/log.ts';

type Moment = PicturedMoment<unknown>;

/** More parts are counted instead of named. */
const MAX_NAMED = 3;

function findCondition(moment: Moment, id: NodeId): Outage['kind'] | undefined {
  const node = moment.simulator.nodes[id];
  if (!node || !faultOf(moment, node)) return undefined;
  return OUTAGE_KINDS[node.status];
}

/** Counts those of the nodes that are down, paused, or cut off from most of the others. */
export function countFaulty(moment: Moment, nodes: readonly NodeId[]): number {
  return nodes.filter((node) => findCondition(moment, node)).length;
}

/** Sums up the faults, such as "Zone A is down, and Worker B is paused"; undefined without a fault. */
export function describeFaults(moment: Moment): string | undefined {
  const { simulator, elements, nameOf } = moment;
  const clauses = Object.values(OUTAGE_KINDS).flatMap((condition) => {
    const struck = [...simulator.nodes.keys()].filter((node) => findCondition(moment, node) === condition);
    const zones = elements.groups.filter(
      ({ kind, nodes }) => kind === 'zone' && nodes.every((node) => struck.includes(node)),
    );
    const names = [
      ...new Set(struck.map((node) => zones.find(({ nodes }) => nodes.includes(node))?.name ?? nameOf(node))),
    ];
    if (names.length === 0) return [];
    const subject = names.length > MAX_NAMED ? counted(struck.length, 'node') : inWords(names, 'and');
    return `${subject} ${names.length > 1 ? 'are' : 'is'} ${condition}`;
  });
  if (clauses.length > 0) return clauses.join(clauses.length > 2 ? '; ' : ', and ');
  const ends = [...new Set(simulator.network.cuts().flatMap(({ from, to }) => [from, to]))];
  if (ends.length === 0) return undefined;
  return ends.length > 2 ? 'Several links are cut' : `The link between ${inWords(ends.map(nameOf), 'and')} is cut`;
}
