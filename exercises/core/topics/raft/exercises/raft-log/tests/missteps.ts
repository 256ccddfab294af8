/** A broken promise often goes back to one AppendEntries that was built or handled wrongly. This finds the first. */
import type { Details, Grading } from 'dsim/grading';
import { appends, becomes, commits, failWith, gets, holds, justBefore, sends } from './clues.ts';
import { isLeader } from './cluster.ts';
import { commonLength, isEqual, say } from './logs.ts';
import { appendEntriesOf, confirmedBy, isRefusal, termOf, type AppendEntries } from './messages.ts';
import type { Finding, Sending, Trace, Turn } from './trace.ts';

/**
 * Fails with the first misstep of the run if there is one, and otherwise with what the check itself has found. It never
 * reports both, because they may concern different servers at different times.
 */
export function failAtCause(t: Grading, trace: Trace, message: string, { seen, ...details }: Details & Finding): never {
  for (const turn of countsFromOne(trace) ? trace.turns : []) {
    const found =
      findHandlingMisstep(turn, trace) ??
      turn.sent.map((each) => findRequestMisstep(each, trace) ?? findAnswerMisstep(each, trace)).find(Boolean);
    if (found) failWith(t, found.seen, { hint: found.hint, clues: found.clues });
  }
  return failWith(t, seen ? `${message} ${seen}` : message, { ...details });
}

/** Messages may count from 0, and then their indexes would be misread. Those about the start of the log show it. */
function countsFromOne({ turns }: Trace): boolean {
  const requests = turns
    .flatMap(({ sent }) => sent)
    .filter(({ sender }) => sender.log.length <= 1)
    .flatMap((each) => appendEntriesOf(each) ?? []);
  return requests.length > 0 && requests.every(({ prevLogIndex }) => prevLogIndex >= 0);
}

type Misstep = Required<Finding> | undefined;

function findRequestMisstep(sending: Sending, trace: Trace): Misstep {
  const request = appendEntriesOf(sending);
  if (!request) return undefined;
  const {
    prevLogIndex,
    prevLogTerm,
    entries: [first],
    leaderCommit = 0,
  } = request;
  const { node, log, term, role, commitIndex } = sending.sender;
  const { turn } = sending;
  if (role !== 'leader')
    return first && termOf(sending) === term
      ? {
          seen: `Server ${node} sends entries in term ${term}, although it is a ${role}.`,
          hint: 'A leader can be deposed during a wait. Check the role again before you send AppendEntries.',
          clues: [becomes(trace, turn, 'no longer leads', 'cause'), sends(sending, `sent by a ${role}`, 'failure')],
        }
      : undefined;
  const wrong = (field: string): string => `Server ${node} sends a wrong ${field}. It sends`;
  const entryIndex = first ? log.findIndex((entry) => isEqual(entry, first)) : -1;
  if (first && entryIndex >= 0 && !isEqual(first, log[prevLogIndex]))
    return {
      seen: `${wrong('prevLogIndex')} ${prevLogIndex}, but its entries begin at index ${entryIndex + 1}.`,
      hint: 'The entries begin at nextIndex, and prevLogIndex is one less. Indexes count from 1.',
      clues: [
        appends(trace, turn, entryIndex + 1, 'the first entry to send'),
        sends(sending, `sent prevLogIndex ${prevLogIndex}`, 'failure'),
      ],
    };
  if (prevLogIndex > log.length)
    return {
      seen: `${wrong('prevLogIndex')} ${prevLogIndex}, but its own log ends at index ${log.length}.`,
      hint: 'How did nextIndex get so high? Reset it at each election, and set it from the index in an answer instead of adding to it.',
      clues: [
        becomes(trace, turn, 'has to reset nextIndex'),
        sends(sending, `sent prevLogIndex ${prevLogIndex}`, 'failure'),
      ],
    };
  const previous = log[prevLogIndex - 1];
  if (previous && prevLogTerm !== undefined && prevLogTerm !== previous.term)
    return {
      seen: `${wrong('prevLogTerm')} ${prevLogTerm}, but its entry at prevLogIndex ${prevLogIndex} is of term ${previous.term}.`,
      hint: 'prevLogTerm is the term of the entry right before those that you send. Indexes count from 1.',
      clues: [
        appends(trace, turn, prevLogIndex, 'the previous entry'),
        sends(sending, `sent prevLogTerm ${prevLogTerm}`, 'failure'),
      ],
    };
  if (leaderCommit > commitIndex)
    return {
      seen: `${wrong('commit index')} ${leaderCommit}, but its own commitIndex is ${commitIndex}.`,
      hint: 'A leader announces only what it has committed itself.',
      clues: [sends(sending, `sent commit index ${leaderCommit}`, 'failure')],
    };
  return undefined;
}

function findHandlingMisstep(turn: Turn, trace: Trace): Misstep {
  const { node, before, after, got, sent } = turn;
  const request = got && isLeader(got.sender) && appendEntriesOf(got);
  if (!request || !before || !after) return undefined;
  const { prevLogIndex, entries, leaderCommit = Infinity } = request;
  const hasWritten = commonLength(before.log, after.log) < after.log.length;
  const hasCut = after.log.length < before.log.length;
  const hasCommitted = after.commitIndex > before.commitIndex;
  if (termOf(got) < before.term)
    return hasWritten || hasCut
      ? {
          seen: `Server ${node} obeys a deposed leader. It is in term ${before.term}, and changes its log for an AppendEntries of term ${termOf(got)}.`,
          hint: 'Check the term first. A message of an earlier term comes from a deposed leader, and changes nothing.',
          clues: [
            becomes(trace, turn, 'the later term'),
            gets(turn, 'of an earlier term', 'cause'),
            holds(turn, commonLength(before.log, after.log) + 1, 'changes its log', 'failure'),
          ],
        }
      : undefined;
  const [own, wanted] = [before.log[prevLogIndex - 1], got.sender.log[prevLogIndex - 1]];
  const commitsLeftovers = hasCommitted && after.commitIndex > commonLength(after.log, got.sender.log);
  if (own?.term !== wanted?.term) {
    if (!hasWritten && !commitsLeftovers) return undefined;
    const mismatch = own
      ? `the follower's entry there is of term ${own.term}, and the leader's of term ${wanted?.term}`
      : `the follower's log ends at index ${before.log.length}`;
    return {
      seen: `Server ${node} ${hasWritten ? 'takes entries' : 'advances its commitIndex'} although the logs don't match. The AppendEntries has prevLogIndex ${prevLogIndex}, but ${mismatch}.`,
      hint: `A follower refuses unless it has an entry of prevLogTerm at prevLogIndex.${hasWritten ? '' : ' That check comes before the commit, and applies to heartbeats too.'}`,
      clues: [
        appends(
          trace,
          justBefore(turn),
          Math.min(prevLogIndex, before.log.length),
          own ? 'not the leader’s entry' : 'its last entry',
        ),
        gets(turn, `needs term ${wanted?.term} at index ${prevLogIndex}`, 'cause'),
        hasWritten
          ? holds(turn, after.log.length, 'had to refuse', 'failure')
          : commits(turn, 'had to refuse', 'failure'),
      ],
    };
  }
  if (sent.some(isRefusal) && !hasWritten)
    return {
      seen: `Server ${node} refuses an AppendEntries that fits. Its log matches the leader's at prevLogIndex ${prevLogIndex}.`,
      hint: 'Look at the boundaries of your check. Indexes count from 1, prevLogIndex 0 always matches, and the log may be longer than prevLogIndex.',
      clues: [
        appends(trace, turn, prevLogIndex, 'same as the leader’s'),
        gets(turn, 'fits its log'),
        sends(sent.find(isRefusal), 'sent this refusal', 'failure'),
      ],
    };
  const merged = hasWritten || hasCut || commitsLeftovers ? findMergeMisstep(request, turn, trace) : undefined;
  if (merged) return merged;
  const end = prevLogIndex + entries.length;
  if (!commitsLeftovers && !(hasCommitted && after.commitIndex > leaderCommit)) return undefined;
  return {
    seen: `Server ${node} commits too far. It sets its commitIndex to ${after.commitIndex}, although ${after.commitIndex > leaderCommit ? `the leader has committed only through index ${leaderCommit}` : `the message shows a match only through index ${end}`}.`,
    hint: "A follower commits up to the smaller of the leader's commitIndex and the last index that this message covers. Its own log may go on with stale entries from an earlier term.",
    clues: [
      appends(trace, turn, after.commitIndex, commitsLeftovers ? 'not in the leader’s log' : 'not committed yet'),
      gets(turn, `allows commitIndex ${Math.min(end, leaderCommit)}`, 'cause'),
      commits(turn, 'too far', 'failure'),
    ],
  };
}

function findMergeMisstep({ prevLogIndex, entries }: AppendEntries, turn: Turn, trace: Trace): Misstep {
  const [before, { node, log }] = [turn.before!, turn.after!];
  const end = prevLogIndex + entries.length;
  const known = prevLogIndex + commonLength(entries, before.log.slice(prevLogIndex));
  const right = known === end ? before.log : [...before.log.slice(0, prevLogIndex), ...entries];
  const index = commonLength(log, right);
  const [actual, expected] = [log[index], right[index]];
  // Leftovers of an earlier term may be dropped early.
  if (!actual && (!expected || (index >= end && right.at(-1)!.term < before.term))) return undefined;
  if (!actual && index >= end)
    return {
      seen: `Server ${node} truncates its log without a conflict. It deletes ${say(expected!)} from index ${index + 1} for an AppendEntries that ends at index ${end}.`,
      hint: 'An old message may hold fewer entries than have arrived since. Truncate the log only where an entry has a different term.',
      clues: [
        appends(trace, justBefore(turn), index + 1, 'a valid entry'),
        gets(turn, `ends at index ${end}`, 'cause'),
        holds(turn, index + 1, 'truncated without a conflict', 'failure'),
      ],
    };
  if (actual && isEqual(actual, before.log[index]))
    return {
      seen: `Server ${node} keeps a stale entry. It gets one that conflicts with its own at index ${known + 1}, but keeps ${say(actual)} at index ${index + 1}.`,
      hint: 'Compare the term of each entry that the follower already has. At the first conflict, it deletes that entry and everything after it.',
      clues: [
        appends(trace, justBefore(turn), index + 1, 'not in the leader’s log'),
        gets(turn, `conflicts at index ${known + 1}`, 'cause'),
        holds(turn, index + 1, 'had to be deleted', 'failure'),
      ],
    };
  return {
    seen: `Server ${node} misplaces entries. Its log has ${before.log.length} ${before.log.length === 1 ? 'entry' : 'entries'} when it gets those for indexes ${prevLogIndex + 1} through ${end}. Afterward, it has ${actual ? say(actual) : 'nothing'} at index ${index + 1}, where ${expected ? say(expected) : 'nothing'} belongs.`,
    hint: 'Look at how the follower turns an entry’s index into a position in its log. The first entry has index prevLogIndex + 1, and indexes count from 1. That position decides whether an entry is skipped, appended or in conflict.',
    clues: [
      appends(trace, justBefore(turn), before.log.length, 'its last entry'),
      gets(turn, `indexes ${prevLogIndex + 1} through ${end}`, 'cause'),
      holds(turn, index + 1, 'not the leader’s log', 'failure'),
    ],
  };
}

/** Detects a follower that confirms more than it has in common with the leader. */
function findAnswerMisstep(answer: Sending, trace: Trace): Misstep {
  const {
    sender: { node, log, term },
    message: { to },
    turn,
  } = answer;
  const confirmed = confirmedBy(answer);
  if (!confirmed || termOf(answer) !== term || log[confirmed - 1]?.term === term) return undefined;
  const leader = trace.of(to).findLast(({ step, after }) => step < turn.step && after)?.after;
  if (!leader || !isLeader(leader) || leader.term !== term) return undefined;
  const common = commonLength(log, leader.log);
  if (confirmed <= common) return undefined;
  const seen = `Server ${node} confirms entries that it doesn't have. It confirms index ${confirmed} to the leader of term ${term}, but their logs match only through index ${common}.`;
  const asked = trace.between(to, node).findLast((each) => {
    const request = appendEntriesOf(each);
    return each.turn.step < turn.step && request && request.prevLogIndex + request.entries.length === confirmed;
  });
  const leftover = appends(trace, turn, confirmed, 'not in the leader’s log');
  const confirmation = sends(answer, `acknowledged index ${confirmed}`, 'failure');
  const latest = trace.of(node).findLast(({ step, got }) => step <= turn.step && got?.sender.node === to);
  if (!asked)
    return {
      seen,
      hint: 'A follower confirms prevLogIndex plus the number of entries in the message, not the length of its log, which may end with stale entries.',
      clues: [leftover, gets(latest, `doesn’t cover index ${confirmed}`, 'cause'), confirmation],
    };
  if (termOf(asked) < term)
    return {
      seen: `${seen} It got those entries in term ${termOf(asked)}.`,
      hint: 'The term can change during a sync. Does the answer carry the term of the request, or the one after the wait?',
      clues: [
        gets(trace.arrivalOf(asked), `asked in term ${termOf(asked)}`),
        becomes(trace, turn, 'during the wait', 'cause'),
        sends(answer, `answers in term ${term}`, 'failure'),
      ],
    };
  return {
    seen,
    hint:
      appendEntriesOf(asked)!.prevLogIndex > common
        ? 'The logs differ at prevLogIndex, so it had to refuse. Does it compare the term of that entry with prevLogTerm, even for a heartbeat?'
        : "It hasn't taken the entries of the message. Does it compare the terms of those that it already has, and replace them at a conflict?",
    clues: [leftover, gets(trace.arrivalOf(asked), 'differs from its log', 'cause'), confirmation],
  };
}
