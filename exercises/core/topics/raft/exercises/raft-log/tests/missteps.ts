/** A broken promise often goes back to one AppendEntries that was built or handled wrongly. This finds the first. */
import type { Details, Grading } from 'dsim/grading';
import { isLeader, type Server } from './cluster.ts';
import { commonLength, isEqual, say, sayLog } from './logs.ts';
import { appendEntriesOf, confirmedBy, isRefusal, sayMessage, termOf, type AppendEntries } from './messages.ts';
import type { Finding, Sending, Trace, Turn } from './trace.ts';

const at = 'RaftServer.onMessage';

/** Fails with the first misstep of the run if there is one, and otherwise with what the check itself has found. */
export function failAtCause(t: Grading, trace: Trace, message: string, { seen, ...details }: Details & Finding): never {
  for (const turn of countsFromOne(trace) ? trace.turns : []) {
    const found = inHandling(turn) ?? turn.sent.map((each) => inRequest(each) ?? inAnswer(each, trace)).find(Boolean);
    if (!found) continue;
    const { node, now, got, before, sent } = turn;
    const moment = { node, at: now, isFailure: true };
    if (got && before)
      t.note(
        `Server ${node} has ${sayLog(before.log)}, and gets ${sayMessage(got)} from server ${got.sender.node}.`,
        moment,
      );
    if (sent[0]) t.note(`Server ${node} sends ${sayMessage(sent[0])}.`, moment);
    t.expect.fail(found.seen, { actual: message, hint: found.hint, at });
  }
  return t.expect.fail(seen ? `${message} ${seen}` : message, { at, ...details });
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

function inRequest(sending: Sending): Misstep {
  const request = appendEntriesOf(sending);
  if (!request) return undefined;
  const {
    prevLogIndex,
    prevLogTerm,
    entries: [first],
    leaderCommit = 0,
  } = request;
  const { node, log, term, role, commitIndex } = sending.sender;
  if (role !== 'leader')
    return first && termOf(sending) === term
      ? {
          seen: `Server ${node} sends entries in term ${term}, although it is a ${role}.`,
          hint: 'A leader can be deposed during a wait. Check the role again before you send AppendEntries.',
        }
      : undefined;
  const sends = `Server ${node} sends AppendEntries with`;
  const place = first ? log.findIndex((entry) => isEqual(entry, first)) : -1;
  if (first && place >= 0 && !isEqual(first, log[prevLogIndex]))
    return {
      seen: `${sends} prevLogIndex ${prevLogIndex}, but its entries begin at index ${place + 1}.`,
      hint: 'The entries begin at nextIndex, and prevLogIndex is one less. Indexes count from 1.',
    };
  if (prevLogIndex > log.length)
    return {
      seen: `${sends} prevLogIndex ${prevLogIndex}, but its own log ends at index ${log.length}.`,
      hint: 'How did nextIndex get so high? Reset it at each election, and set it from the index in an answer instead of adding to it.',
    };
  const previous = log[prevLogIndex - 1];
  if (previous && prevLogTerm !== undefined && prevLogTerm !== previous.term)
    return {
      seen: `${sends} prevLogTerm ${prevLogTerm}, but its entry at prevLogIndex ${prevLogIndex} is of term ${previous.term}.`,
      hint: 'prevLogTerm is the term of the entry right before those that you send. Indexes count from 1.',
    };
  if (leaderCommit > commitIndex)
    return {
      seen: `${sends} the commit index ${leaderCommit}, but its own commitIndex is ${commitIndex}.`,
      hint: 'A leader announces only what it has committed itself.',
    };
  return undefined;
}

function inHandling({ node, before, after, got, sent }: Turn): Misstep {
  const request = got && isLeader(got.sender) && appendEntriesOf(got);
  if (!request || !before || !after) return undefined;
  const { prevLogIndex, entries, leaderCommit = Infinity } = request;
  const hasWritten = commonLength(before.log, after.log) < after.log.length;
  const hasCut = after.log.length < before.log.length;
  const hasCommitted = after.commitIndex > before.commitIndex;
  if (termOf(got) < before.term)
    return hasWritten || hasCut
      ? {
          seen: `Server ${node} is in term ${before.term}, and changes its log for an AppendEntries of term ${termOf(got)}.`,
          hint: 'Check the term first. A message of an earlier term comes from a deposed leader, and changes nothing.',
        }
      : undefined;
  const [own, wanted] = [before.log[prevLogIndex - 1], got.sender.log[prevLogIndex - 1]];
  const commitsLeftovers = hasCommitted && after.commitIndex > commonLength(after.log, got.sender.log);
  if (own?.term !== wanted?.term) {
    if (!hasWritten && !commitsLeftovers) return undefined;
    const mismatch = own
      ? `its entry there is of term ${own.term}, and the leader's of term ${wanted?.term}`
      : `its log ends at index ${before.log.length}`;
    return {
      seen: `Server ${node} ${hasWritten ? 'takes entries' : 'advances its commitIndex'} from an AppendEntries with prevLogIndex ${prevLogIndex}, although ${mismatch}.`,
      hint: `A follower refuses unless it has an entry of prevLogTerm at prevLogIndex.${hasWritten ? '' : ' That check comes before the commit, and applies to heartbeats too.'}`,
    };
  }
  if (sent.some(isRefusal) && !hasWritten)
    return {
      seen: `Server ${node} refuses an AppendEntries with prevLogIndex ${prevLogIndex}, although its log matches the leader's there.`,
      hint: 'Look at the boundaries of your check. Indexes count from 1, prevLogIndex 0 always matches, and the log may be longer than prevLogIndex.',
    };
  const merged = hasWritten || hasCut || commitsLeftovers ? inMerging(request, before, after) : undefined;
  if (merged) return merged;
  const end = prevLogIndex + entries.length;
  if (!commitsLeftovers && !(hasCommitted && after.commitIndex > leaderCommit)) return undefined;
  return {
    seen: `Server ${node} sets its commitIndex to ${after.commitIndex}, although ${after.commitIndex > leaderCommit ? `the leader has committed only through index ${leaderCommit}` : `the message shows a match only through index ${end}`}.`,
    hint: "A follower commits up to the smaller of the leader's commitIndex and the last index that this message covers. Its own log may go on with leftovers of an earlier term.",
  };
}

function inMerging({ prevLogIndex, entries }: AppendEntries, before: Server, { node, log }: Server): Misstep {
  const end = prevLogIndex + entries.length;
  const known = prevLogIndex + commonLength(entries, before.log.slice(prevLogIndex));
  const right = known === end ? before.log : [...before.log.slice(0, prevLogIndex), ...entries];
  const index = commonLength(log, right);
  const [actual, expected] = [log[index], right[index]];
  // Leftovers of an earlier term may be dropped early.
  if (!actual && (!expected || (index >= end && right.at(-1)!.term < before.term))) return undefined;
  if (!actual && index >= end)
    return {
      seen: `Server ${node} deletes ${say(expected!)} from index ${index + 1} for an AppendEntries that ends at index ${end} and has no conflict with its log.`,
      hint: 'An old message may hold fewer entries than have arrived since. Cut the log only where an entry has a different term.',
    };
  if (actual && isEqual(actual, before.log[index]))
    return {
      seen: `Server ${node} gets an entry that conflicts with its own at index ${known + 1}, but keeps ${say(actual)} at index ${index + 1}.`,
      hint: 'Compare the term of each entry that the follower already has. At the first conflict, it deletes that entry and everything after it.',
    };
  return {
    seen: `Server ${node} has ${before.log.length} entries, and gets those for indexes ${prevLogIndex + 1} through ${end}. Afterward, it has ${actual ? say(actual) : 'nothing'} at index ${index + 1}, where ${expected ? say(expected) : 'nothing'} belongs.`,
    hint: 'Place each entry by its index, counting from prevLogIndex + 1. Skip those that the follower already has, and cut the log exactly at the first conflict.',
  };
}

/** A follower confirms more than it has in common with the leader. */
function inAnswer(answer: Sending, trace: Trace): Misstep {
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
  const seen = `Server ${node} confirms index ${confirmed} to the leader of term ${term}, but their logs match only through index ${common}.`;
  const asked = trace.between(to, node).findLast((each) => {
    const request = appendEntriesOf(each);
    return each.turn.step < turn.step && request && request.prevLogIndex + request.entries.length === confirmed;
  });
  if (!asked)
    return {
      seen,
      hint: 'A follower confirms prevLogIndex plus the number of entries in the message, not the length of its log, which may end with leftovers.',
    };
  if (termOf(asked) < term)
    return {
      seen: `${seen} It got those entries in term ${termOf(asked)}.`,
      hint: 'The term can change during a sync. Does the answer carry the term of the request, or the one after the wait?',
    };
  return {
    seen,
    hint:
      appendEntriesOf(asked)!.prevLogIndex > common
        ? 'The logs differ at prevLogIndex, so it had to refuse. Does it compare the term of that entry with prevLogTerm, even for a heartbeat?'
        : "It hasn't taken the entries of the message. Does it compare the terms of those that it already has, and replace them at a conflict?",
  };
}
