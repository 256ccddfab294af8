/** A close-up of a change of leaders: what the promises report for each open slot, and what the new leader makes of it. */
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
import { listed } from '../../../shared/util/text.ts';
import type { Entry, MultiPaxosMessage, MultiPaxosNote } from '../../../engine/protocols/multi-paxos/messages.ts';
import type { MultiPaxosServer } from '../../../engine/protocols/multi-paxos/server.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { latestDeliveries } from '../kit/deliveries.ts';
import { actorAt } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';
import { abbreviateValue, slotsOf } from './format.ts';
import { entryCell, logOf } from './slots.ts';

type Moment = PicturedMoment<MultiPaxosMessage>;
type Server = Node<MultiPaxosMessage>;
type Promised = Extract<MultiPaxosMessage, { type: 'Promise' }>;
type Takeover = Extract<MultiPaxosNote, { note: 'took-over' }>;

/** A close-up has no room for more, so the table stays. */
const MAX_SERVERS = 5;
const MAX_SLOTS = 3;

export function takeoverOf({ ballot, promises, adopted, holes }: Takeover, moment: Moment): Reasoning {
  const { nameOf, simulator } = moment;
  const leader = actorAt(moment)!;
  const title = `${nameOf(leader.id)} takes over in ballot #${ballot}`;
  const promisers = listed(promises.map(nameOf), 'and');
  const open = [...adopted, ...holes].sort((one, other) => one - other);
  if (open.length === 0)
    return { title, lines: [remark(`${promisers} promised`, 'good'), remark('No slot is left to finish', 'good')] };
  const found = remark(
    adopted.length > 0
      ? `The promises report a value in ${slots(adopted)}`
      : `The promises report nothing in ${slots(holes)}`,
    'good',
  );
  const outcome = remark(
    adopted.length === 0
      ? 'The leader fills the gap with a no-op'
      : holes.length === 0
        ? 'It might be chosen already, so it stays'
        : 'The leader keeps that, and fills the gaps',
    'active',
  );
  const servers = simulator.nodes.filter(({ kind }) => kind === 'server');
  if (servers.length > MAX_SERVERS || open.length > MAX_SLOTS) return { title, lines: [found, outcome] };
  const { leadership, log } = leader.life as MultiPaxosServer;
  const reports = reportsTo(leader, ballot, promises.length - 1, moment);
  // Ballots only matter where the reports of a slot come from different ones.
  const cellOf = (entry: Entry): Cell =>
    [...reports.values()].flat().some((other) => other.slot === entry.slot && other.ballot !== entry.ballot)
      ? entryCell(entry, nameOf)
      : { ...remark(abbreviateValue(entry.value, nameOf)), hue: entry.ballot };
  const stripOf = ({ id }: Server, entries: readonly Entry[]): Strip => ({
    name: nameOf(id),
    cells: open.map((slot) => {
      const entry = entries.findLast((each) => each.slot === slot);
      return entry ? cellOf(entry) : remark('nothing');
    }),
  });
  const proposalIn = (slot: number): [Link, Cell] => {
    // An adopted value moves into the log once the leader has proposed it.
    const value = adopted.includes(slot) ? (leadership.state.adopted.get(slot) ?? log.at(slot)?.value) : undefined;
    return [
      { sign: 'down', ...remark(value ? 'adopts' : 'fills', 'active') },
      { ...remark(value ? abbreviateValue(value, nameOf) : 'no-op'), hue: ballot, isCurrent: true },
    ];
  };
  const proposals = open.map(proposalIn);
  const silent = servers.filter(({ id }) => !promises.includes(id));
  const unseen = {
    ...remark(
      `${nameOf(leader.id)} can’t see the log of ${listed(
        silent.map(({ id }) => nameOf(id)),
        'or',
      )}`,
      'bad',
    ),
    strips: silent.map((server) => stripOf(server, logOf(server)?.from(open[0]!) ?? [])),
  };
  return {
    title,
    columns: open.map((slot) => `slot ${slot}`),
    lines: [
      ...(silent.length > 0 ? [unseen] : []),
      { ...found, strips: promises.map((id) => stripOf(servers[id]!, reports.get(id) ?? [])) },
      {
        ...outcome,
        strips: [
          {
            name: `${nameOf(leader.id)} now`,
            hue: ballot,
            cells: proposals.map(([, cell]) => cell),
            links: proposals.map(([link]) => link),
          },
        ],
      },
    ],
  };
}

/** What each promise reported. The leader has since accepted its own proposals, but its disk has the earlier records. */
function reportsTo(leader: Server, ballot: number, others: number, moment: Moment): Map<number, readonly Entry[]> {
  const { log } = leader.disk;
  const records = Array.from({ length: log.length - log.start }, (_, offset) => log.at(log.start + offset) as Entry);
  const own = records.filter((entry) => entry.ballot < ballot);
  const received = promisesTo(leader.id, ballot, others, moment).map(
    ({ from, message }) => [from, message.entries] as const,
  );
  return new Map([[leader.id, own], ...received]);
}

function promisesTo(leader: number, ballot: number, others: number, moment: Moment): Envelope<Promised>[] {
  const seen = new Set<number>();
  return latestDeliveries(moment, others, (envelope) => {
    const { from, to, message } = envelope;
    if (to !== leader || message.type !== 'Promise' || message.ballot !== ballot || seen.has(from)) return undefined;
    seen.add(from);
    return { ...envelope, message };
  });
}

function slots(numbers: readonly number[]): string {
  return numbers.length > MAX_SLOTS ? `${numbers.length} slots` : slotsOf(numbers);
}
