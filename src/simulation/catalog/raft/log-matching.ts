/** Close-ups of a log repair: the leader's log above the follower's, as they're compared and made equal. */
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  RaftMessage,
  RaftNote,
} from '../../../engine/protocols/raft/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { commitBar, remark } from '../kit/views/network.ts';
import { cellOf, commitIndexOf, entryAt } from './log-table.ts';
import { raftFlaw } from './parameters.ts';
import { repairOf } from './repair.ts';
import { termOn } from './view.ts';

type Moment = PicturedMoment<RaftMessage>;
type Server = Node<RaftMessage>;

const MAX_COLUMNS = 4;
const MAX_NAMES = 3;

const LINKS = {
  match: { sign: 'equal', ...remark('match', 'good') },
  differs: { sign: 'unequal', ...remark('differs', 'bad') },
  check: { sign: 'unknown', ...remark('check', 'active') },
} as const satisfies Record<string, Link>;

/** Draws the last entries of both logs, or those from `checked` on if it lies before them. */
function sketchOf(leader: Server, follower: Server, checked: number, moment: Moment, end = 0) {
  const last = Math.max(leader.disk.log.length, follower.disk.log.length, checked, end);
  const first = Math.max(1, Math.min(checked, last - MAX_COLUMNS + 1));
  const indexes = Array.from({ length: Math.min(MAX_COLUMNS, last - first + 1) }, (_, offset) => first + offset);
  const entryOf = (server: Server, index: number): Cell | null =>
    cellOf(server, index, commitIndexOf(server), leader, moment);
  const strip = (server: Server, cellAt: (cell: Cell | null, index: number) => Cell | null): Strip => ({
    name: `${server === leader ? '★ ' : ''}${moment.nameOf(server.id)}`,
    ...(server === leader && { hue: termOn(leader.disk) }),
    cells: indexes.map((index) => cellAt(entryOf(server, index), index)),
    ...commitBar(commitIndexOf(server), indexes),
  });
  const peers = moment.simulator.nodes.filter(
    (node) =>
      node.kind === 'server' &&
      node !== leader &&
      node !== follower &&
      indexes.every((index) => entryAt(node, index)?.term === entryAt(leader, index)?.term),
  );
  // The servers that have the leader's log share a row, with the commit index of the one that knows least.
  const [least] = peers.toSorted((one, other) => commitIndexOf(one) - commitIndexOf(other));
  const names =
    peers.length > MAX_NAMES ? `${peers.length} others` : peers.map(({ id }) => moment.nameOf(id)).join(' ');
  const others = least ? [{ ...strip(least, (cell) => cell), name: names }] : [];
  const marked = (cell: Cell | null, index: number): Cell | null =>
    cell && index === checked ? { ...cell, isCurrent: true } : cell;
  const isFollowerAbove = follower.id < leader.id;
  return {
    columns: indexes.map((index) => `entry ${index}`),
    ofFollower: (cellAt: (cell: Cell | null, index: number) => Cell | null): Strip => strip(follower, cellAt),
    isFollowerAbove,
    /** The two logs keep the order that they have in the table, with the links between them. */
    ofBoth(linkAt: (index: number) => Link | false, cellAt = (cell: Cell | null, _: number) => cell): Strip[] {
      const links = indexes.map((index) => linkAt(index) || null);
      const [leaders, own] = [
        strip(leader, marked),
        strip(follower, (cell, index) => marked(cellAt(cell, index), index)),
      ];
      return isFollowerAbove ? [own, { ...leaders, links }, ...others] : [...others, leaders, { ...own, links }];
    },
  };
}

export function ofMismatch(
  leader: Server,
  follower: Server,
  { prevLogIndex: checked, prevLogTerm }: AppendEntries,
  moment: Moment,
): Reasoning {
  const [name, leaders] = [follower, leader].map(({ id }) => moment.nameOf(id));
  const own = entryAt(follower, checked);
  const retry = retryOf(moment);
  const { columns, ofBoth } = sketchOf(leader, follower, checked, moment);
  return {
    title: `${name} checks ${leaders}’s entry ${checked}`,
    columns,
    lines: [
      {
        ...remark(
          own ? `Its own entry ${checked} is from T${own.term}, not T${prevLogTerm}` : `It lacks entry ${checked}`,
          'bad',
        ),
        strips: ofBoth((index) => index === checked && (own ? LINKS.differs : { ...LINKS.differs, text: 'missing' })),
      },
      {
        ...remark(`${name} asks for entry ${retry} onward`, 'active'),
        ...(own && {
          rule: `That is its first entry from T${own.term}. Going back a whole term at once saves a round trip for each entry.`,
        }),
      },
    ],
  };
}

/** The index that the follower names in its reply. */
function retryOf({ trace, step }: Moment): number {
  const sent = trace.eventsOf(step).findLast(({ kind }) => kind === 'send')!;
  return (sent.payload as Envelope<AppendEntriesReply>).message.index;
}

/** @param next the first entry that the leader now sends */
export function ofBackUp(leader: Server, follower: Server, next: number, moment: Moment): Reasoning {
  const name = moment.nameOf(follower.id);
  const checked = next - 1;
  const { columns, isFollowerAbove, ofBoth } = sketchOf(leader, follower, checked, moment);
  const send: Link = { sign: isFollowerAbove ? 'up' : 'down', ...remark('send', 'active') };
  const before = entryAt(leader, checked);
  return {
    title: `${moment.nameOf(leader.id)} backs up, and tries again`,
    columns,
    lines: [
      {
        ...remark(checked > 0 ? `It resends its log from entry ${next} on` : 'It resends its whole log', 'active'),
        strips: ofBoth((index) =>
          index === checked ? LINKS.check : index > checked && entryAt(leader, index) !== undefined && send,
        ),
      },
      ...(before
        ? [
            remark(`${name} only takes them if its entry ${checked} is from T${before.term} too`, 'warning'),
            remark('If not, the leader backs up further'),
          ]
        : []),
    ],
  };
}

/** One step of the follower, in its three parts: compare, delete and append. */
export function ofRepair(leader: Server, follower: Server, moment: Moment): Reasoning {
  const { index: first, dropped } = repairOf(follower.id, notesUntil<RaftNote>(moment), moment)!;
  const checked = first - 1;
  const { columns, isFollowerAbove, ofBoth, ofFollower } = sketchOf(
    leader,
    follower,
    checked,
    moment,
    checked + dropped.length,
  );
  const before = (cell: Cell | null, index: number): Cell | null => {
    if (index < first) return cell;
    if (index > checked + dropped.length) return null;
    const entry = dropped[index - first];
    return {
      ...remark(entry?.text ?? 'old', 'bad'),
      isOpen: true,
      ...(entry && { tag: `T${entry.term}` }),
    };
  };
  const name = moment.nameOf(follower.id);
  const compared = ofBoth(
    (index) =>
      index === checked ? LINKS.match : index > checked && index <= checked + dropped.length && LINKS.differs,
    before,
  );
  const emptied = ofFollower((cell, index) => {
    const old = before(cell, index);
    return old && index >= first ? { ...old, isVoid: true } : old;
  });
  const repaired = ofFollower((cell, index) => (cell && index >= first ? { ...cell, isCurrent: true } : cell));
  // The follower's commit index only moves at the end of the step.
  const earlier = ({ bar, ...strip }: Strip): Strip =>
    strip.name === name || bar === undefined ? strip : { ...strip, bar };
  return {
    title: `${name} repairs its log`,
    columns,
    lines: [
      {
        ...(checked > 0
          ? remark(`The logs agree through entry ${checked}`, 'good')
          : remark('The logs share no entry', 'bad')),
        strips: (isFollowerAbove ? compared.slice(0, 2) : compared.slice(-2)).map(earlier),
      },
      {
        // A flawed leader may well lack a committed entry.
        ...remark(`${name} deletes the rest${raftFlaw(moment.values) ? '' : ', which was never committed'}`, 'active'),
        rule: 'A follower drops an entry that conflicts with the leader’s, along with all that follow it.',
        strips: [{ ...earlier(emptied), name: 'then' }],
      },
      {
        ...remark(`${name} appends the leader’s entries`, 'active'),
        rule: 'The same message tells it how far the log is committed, and it acknowledges what it now has.',
        strips: [{ ...repaired, name: 'now' }],
      },
    ],
  };
}
