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
  { prevLogIndex: checked, prevLogTerm, term, entries }: AppendEntries,
  moment: Moment,
): Reasoning {
  const [name, leaders] = [follower, leader].map(({ id }) => moment.nameOf(id));
  const own = entryAt(follower, checked);
  const reply = replyOf(moment);
  const retry = reply.message.index;
  const { columns, ofBoth } = sketchOf(leader, follower, checked, moment);
  const failure = own ? LINKS.differs : { ...LINKS.differs, text: 'missing' };
  return {
    title: `${name} runs the consistency check`,
    columns,
    isInPlace: true,
    lines: [
      {
        ...remark(`${leaders} asks ${name} to check entry ${checked}`),
        rule: `${name} takes ${leaders} as its leader, and term ${term} as its own. ${entries.length > 0 ? 'An append' : 'Even a heartbeat'} names the index and term of the last entry that the leader expects it to have.`,
        strips: ofBoth((index) => index === checked && LINKS.check),
      },
      {
        ...remark(
          own ? `${name}’s entry is from term ${own.term}, not term ${prevLogTerm}` : `${name} lacks that entry`,
          'bad',
        ),
        rule: 'The check fails. A follower only appends after an entry that it shares with the leader.',
        strips: ofBoth((index) => index === checked && failure),
      },
      {
        ...remark(`${name} asks for entry ${retry} onward`, 'active'),
        rule: own
          ? `Its other entries from term ${own.term} may be wrong too. Going back a whole term at once saves round trips.`
          : 'Its log ends just before that one.',
        reply: reply.id,
        strips: ofBoth(
          (index) => index === checked && failure,
          (cell, index) => (cell && index >= retry && index <= checked ? { ...cell, isCurrent: true } : cell),
        ),
      },
    ],
  };
}

function replyOf({ trace, step }: Moment): Envelope<AppendEntriesReply> {
  return trace.eventsOf(step).findLast(({ kind }) => kind === 'send')!.payload as Envelope<AppendEntriesReply>;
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
  const { columns, ofBoth } = sketchOf(leader, follower, checked, moment, checked + dropped.length);
  const name = moment.nameOf(follower.id);
  const wasDropped = (index: number): boolean => index > checked && index <= checked + dropped.length;
  const old = (index: number): Cell => {
    const entry = dropped[index - first];
    return { ...remark(entry?.text ?? 'old', 'bad'), isOpen: true, ...(entry && { tag: `T${entry.term}` }) };
  };
  const before = (link: Link, look: Partial<Cell>): Strip[] =>
    ofBoth(
      (index) => (index === checked ? LINKS.match : wasDropped(index) && link),
      (cell, index) => (index < first ? cell : wasDropped(index) ? { ...old(index), ...look } : null),
      // The follower's commit index only moves at the end of the step.
    ).map(({ bar, ...strip }) => (strip.name === name || bar === undefined ? strip : { ...strip, bar }));
  const after = ofBoth(
    (index) => index >= checked && entryAt(follower, index) !== undefined && LINKS.match,
    (cell, index) =>
      cell && index >= first
        ? { ...cell, isCurrent: true, ...(wasDropped(index) && { replaces: old(index).text }) }
        : cell,
  );
  // A flawed leader may well lack a committed entry.
  const isSafe = !raftFlaw(moment.values);
  return {
    title: `${name} repairs its log`,
    columns,
    isInPlace: true,
    lines: [
      {
        ...(checked > 0
          ? remark(`${name} finds a match at entry ${checked}`, 'good')
          : remark('The logs share no entry', 'bad')),
        rule: 'If two logs have an entry with the same index and term, they are identical up to there. The repair begins after that.',
        strips: before(LINKS.differs, {}),
      },
      {
        ...remark(`${name} deletes the rest${isSafe ? ', which was never committed' : ''}`, 'active'),
        rule: `Where logs conflict, the leader’s wins.${isSafe ? ' That is safe, because only a server with every committed entry can be elected.' : ''}`,
        strips: before({ sign: 'lost', ...remark('delete', 'bad') }, { isVoid: true }),
      },
      {
        ...remark(`${name} appends the leader’s entries`, 'active'),
        rule: 'The same message tells it how far the log is committed, and it acknowledges what it now has.',
        strips: after,
      },
    ],
  };
}
