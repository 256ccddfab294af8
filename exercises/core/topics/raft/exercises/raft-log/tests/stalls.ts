/** Explains where replication is stuck: at the election, the copying, the leader's commit, or a follower's. */
import { appends, becomes, change, gets, sends } from './clues.ts';
import { isLeader, type Server } from './cluster.ts';
import { commonLength } from './logs.ts';
import { appendEntriesOf, confirmedBy, isRefusal, sayMessage } from './messages.ts';
import type { Finding, Sending, Trace, Turn } from './trace.ts';

/** An event counts as recent for this many milliseconds, which is several heartbeats. */
const RECENT = 200;
export const SHORTEST_TIMEOUT = 150;

export function latestLeader(up: readonly Server[]): Server | undefined {
  return up.filter(isLeader).sort((one, other) => other.term - one.term)[0];
}

export function explainStall(up: readonly Server[], trace: Trace): Finding {
  const leader = latestLeader(up);
  const disruption = explainSilence(trace) ?? explainEarlyElection(leader, trace) ?? explainIdleRestart(up, trace);
  if (disruption) return disruption;
  if (!leader || up.filter(({ term }) => term > leader.term).length > 1)
    return {
      seen: 'The latest election has no winner.',
      hint: '',
    };
  const { node, log, commitIndex } = leader;
  const end = trace.turns.at(-1)!.now;
  const isReached = (server: Server): boolean =>
    trace.between(node, server.node).some(({ turn }) => turn.now > end - RECENT);
  const followers = up.filter((server) => server !== leader);
  const lagging = followers.find((server) => isReached(server) && commonLength(server.log, log) < log.length);
  if (lagging) return explainLag(leader, lagging, trace);
  const holders = followers.filter((server) => commonLength(server.log, log) === log.length);
  if (commitIndex < log.length) {
    // Without an entry of its own term on a majority, the leader is right to wait, and no hint may urge it to commit.
    if (log.at(-1)!.term < leader.term)
      return {
        seen: `Server ${node} leads term ${leader.term} and has no entry of that term, so it may not commit the earlier ones.`,
        hint: '',
        clues: [
          appends(trace, leader, log.length, 'its last entry'),
          becomes(trace, leader, 'appends nothing afterward', 'failure'),
        ],
      };
    if (!holders[0] || 2 * (holders.length + 1) <= trace.servers)
      return {
        seen: `The leader's whole log is on only ${holders.length + 1} of ${trace.servers} servers, which isn't a majority.`,
        hint: '',
        clues: [appends(trace, leader, log.length, 'its last entry', 'failure')],
      };
    const seen = `${holders.length + 1} servers have all of the leader's log through index ${log.length}, but its commitIndex stays at ${commitIndex}.`;
    const answer = trace.between(holders[0].node, node).findLast(({ sender }) => sender.log.length >= log.length);
    const answered = trace.arrivalOf(answer);
    const clues = [
      appends(trace, leader, log.length, 'its last entry'),
      appends(
        trace,
        holders[0],
        log.length,
        answer ? `${holders.length + 1} servers have it` : 'never confirmed',
        answer ? 'context' : 'failure',
      ),
      gets(answered, 'its latest answer'),
      answered &&
        change(answered, `has commitIndex ${answered.after!.commitIndex}`, `should reach ${log.length}`, 'failure'),
    ];
    if (!answer)
      return {
        seen,
        hint: `Server ${holders[0].node} hasn't answered. A follower confirms each AppendEntries that fits.`,
        clues,
      };
    if ((confirmedBy(answer) ?? log.length) < log.length)
      return {
        seen: `${seen} The last answer is ${sayMessage(answer)}.`,
        hint: 'A follower confirms prevLogIndex plus the number of entries in the message, including those that it already had.',
        clues,
      };
    return { seen, hint: commitHint(leader, holders.length + 1, trace), clues };
  }
  const behind = followers.find((server) => server.commitIndex < commitIndex);
  if (!behind)
    return {
      hint: '',
    };
  const seen = `The leader has committed through index ${commitIndex}, but server ${behind.node} only through index ${behind.commitIndex}.`;
  const last = trace.between(node, behind.node).at(-1);
  const heard = trace.arrivalOf(last);
  const stuck =
    heard && change(heard, `has commitIndex ${heard.after!.commitIndex}`, `the leader has ${commitIndex}`, 'failure');
  if (!isReached(behind))
    return {
      seen,
      hint: 'It no longer hears from the leader. Does the leader send every follower an AppendEntries with each heartbeat, even without new entries or an answer to the last one?',
      clues: [sends(last, 'the last one to arrive', 'cause'), stuck],
    };
  return {
    seen: `${seen} It has the entries, and last got ${sayMessage(last!)}.`,
    hint: followerCommitHint(last!, commitIndex),
    clues: [sends(last, 'its latest message'), stuck],
  };
}

/** Explains a cluster whose servers have all restarted, and have sent nothing since. */
function explainIdleRestart(up: readonly Server[], trace: Trace): Finding | undefined {
  const isIdle = ({ node }: Server): boolean =>
    trace.of(node).findLast(({ cause, sent }) => cause === 'restart' || sent.length > 0)?.sent.length === 0;
  if (!up[0] || !up.every(isIdle)) return undefined;
  return {
    seen: 'No server has sent a message since its restart.',
    hint: 'Timers are lost in a crash. Does onRestart() set the election timer, and does that timer start an election?',
    clues: [becomes(trace, up[0], 'sends nothing afterward', 'failure')],
  };
}

/** @param holders how many servers have the leader's whole log, which is a majority */
function commitHint({ node, term, log, commitIndex }: Server, holders: number, trace: Trace): string {
  const majority = Math.floor(trace.servers / 2) + 1;
  const rule = `A leader commits an entry of its term as soon as ${majority} servers have it, including itself.`;
  const isInherited = log[commitIndex]!.term < term;
  const inherited = `Index ${commitIndex + 1} is of an earlier term, but index ${log.length} is of the leader's own, and commits everything before it.`;
  if (holders === trace.servers)
    return isInherited
      ? `${inherited} Does the leader look that far?`
      : `${rule} Every server has this one. Follow the last answer through onMessage() of server ${node}.`;
  const lacking = `${trace.servers - holders} of ${trace.servers} logs`;
  if (isInherited) return `${rule} It needn't wait for the other ${lacking}. ${inherited}`;
  const hasCommitted = trace.turns.some(({ after }) => after && after.commitIndex > 0);
  if (holders === majority)
    return `That is the smallest possible majority. ${rule} It needs neither another copy nor another answer.`;
  return hasCommitted
    ? `Earlier entries were committed, and this one has more copies than it needs, but is missing from ${lacking}. Does the leader wait for a server that is down or cut off? ${rule}`
    : `Nothing is committed in this whole run. ${rule} It needn't wait for the other ${lacking}.`;
}

/** @param last the leader's latest message to a follower that has the entries, but hasn't committed them */
function followerCommitHint(last: Sending, commitIndex: number): string {
  const rule =
    "Even without new entries, a follower commits up to the smaller of the leader's commitIndex and the last index that the message covers.";
  const request = appendEntriesOf(last);
  if (request?.leaderCommit === undefined) return `Every AppendEntries carries the leader's commitIndex. ${rule}`;
  if (request.leaderCommit < commitIndex)
    return `That message announces commit index ${request.leaderCommit}. Every AppendEntries has to carry the leader's present commitIndex.`;
  const end = request.prevLogIndex + request.entries.length;
  return end < commitIndex
    ? `That message covers the log only through index ${end}, so the follower can't commit more. It has to reach the end of the leader's log.`
    : `That message allows commitIndex ${commitIndex}. ${rule}`;
}

function findLatestElection({ turns }: Trace): Turn | undefined {
  return turns.findLast(({ before, after }) => before?.role === 'follower' && after?.role === 'candidate');
}

/** The latest election began although its candidate had just heard from the leader, and the cluster hasn't recovered. */
function explainEarlyElection(leader: Server | undefined, trace: Trace): Finding | undefined {
  const turn = findLatestElection(trace);
  if (turn?.cause !== 'timer') return undefined;
  const { node, step, now, before } = turn;
  const hasRecovered = leader && leader.log.at(-1)?.term === leader.term && trace.turns.at(-1)!.now - now > RECENT;
  const heard = trace
    .of(node)
    .findLast(
      ({ got, ...each }) =>
        each.step < step && got && appendEntriesOf(got) && isLeader(got.sender) && got.sender.term === before!.term,
    );
  if (hasRecovered || !heard || now - heard.now >= SHORTEST_TIMEOUT) return undefined;
  const waited = Math.round(now - heard.now);
  return {
    seen: `The term rises to ${turn.after!.term} although the leader is healthy: server ${node} starts an election only ${waited} ms after an AppendEntries.`,
    hint: `Does every AppendEntries from the current leader restart the election timeout, with at least ${SHORTEST_TIMEOUT} ms?`,
    clues: [gets(heard, 'hears from its leader'), becomes(trace, turn, `only ${waited} ms later`, 'failure')],
  };
}

/** The latest election began because a leader that was up had sent nothing for a whole timeout. */
export function explainSilence(trace: Trace): Finding | undefined {
  const turn = findLatestElection(trace);
  if (!turn) return undefined;
  const past = trace.turns.slice(0, turn.step);
  const last = past.flatMap(({ sent }) => sent).findLast(({ sender }) => isLeader(sender));
  const leader = last && past.findLast(({ node }) => node === last.sender.node)?.after;
  if (!leader || !isLeader(leader) || turn.now - last.turn.now < SHORTEST_TIMEOUT) return undefined;
  return {
    seen: `Server ${leader.node} sends no heartbeats in term ${leader.term}, so server ${turn.node} deposes it.`,
    hint: heartbeatHint(
      leader,
      last,
      past.filter(({ node }) => node === leader.node),
      trace,
    ),
    clues: [
      becomes(
        trace,
        last.turn,
        trace.hasLedBefore(leader, turn.step) ? 'leads for a second time' : 'has to send heartbeats',
      ),
      sends(last, 'its last message', 'cause'),
      becomes(trace, turn, `${Math.round(turn.now - last.turn.now)} ms later`, 'failure'),
    ],
  };
}

/** @param turns the leader's turns until it is deposed */
function heartbeatHint(leader: Server, last: Sending, turns: readonly Turn[], trace: Trace): string {
  const rule = 'A leader sends every follower an AppendEntries every 50 ms, whether or not the last one was answered.';
  const later = turns.filter(({ step }) => step > last.turn.step);
  if (later.some(({ cause }) => cause === 'timer'))
    return `${rule} A timer of this one has fired, but sent nothing. If it's the heartbeat's, follow it through onTimer(). If it's another, set the heartbeat's again, because a timer fires only once.`;
  const beats = turns.filter(
    ({ cause, after, sent }) => cause === 'timer' && after && isLeader(after) && sent.length > 0,
  );
  if (beats.length > 0 && trace.hasLedBefore(leader, last.turn.step) && beats.at(-1)!.after!.term < leader.term)
    return 'Its heartbeat timer fired in an earlier term, but never in this one. Does it start after every election that a server wins?';
  const silent = last.turn.sent.find(({ message }) => later.every(({ got }) => got?.sender.node !== message.to));
  const unanswered = silent ? `, which server ${silent.message.to} never answers` : '';
  return `${rule} None of this one's timers fires after its last message${unanswered}. A timer fires only once.`;
}

function explainLag(leader: Server, { node, log }: Server, trace: Trace): Finding {
  const common = commonLength(log, leader.log);
  const lag = `The log of server ${node} matches the leader's only through index ${common} of ${leader.log.length}.`;
  const sendings = trace.between(leader.node, node).filter(({ sender }) => sender.term === leader.term);
  const answer = trace.between(node, leader.node).findLast(({ sender }) => sender.term === leader.term);
  const seen = `${lag} It last got ${sendings.slice(-1).map(sayMessage).join('')}, and its last answer is ${answer ? sayMessage(answer) : 'missing'}.`;
  const requests = sendings.flatMap((each) => appendEntriesOf(each) ?? []);
  const clues = [
    appends(trace, leader, common + 1, `server ${node} lacks it`),
    sends(answer, 'its latest answer'),
    sends(sendings.at(-1), `sent this, with a match through ${common}`, 'failure'),
  ];
  const last = requests.at(-1);
  if (!last)
    return {
      seen,
      hint: '',
      clues,
    };
  const tried = [...new Set(requests.map(({ prevLogIndex }) => prevLogIndex))].slice(-4);
  if (tried.length > 3 && tried.every((index, attempt) => index === tried[0]! - attempt))
    return {
      seen: `${lag} The leader goes back one entry at a time: prevLogIndex ${tried.join(', ')}.`,
      hint: "That is too slow. Let a refusal say where the follower's conflicting term begins, or where its log ends, and set nextIndex from that.",
      clues: tried.slice(1).map((index) =>
        sends(
          sendings.find((each) => appendEntriesOf(each)?.prevLogIndex === index),
          `one back, to index ${index}`,
          index === tried.at(-1) ? 'failure' : 'cause',
        ),
      ),
    };
  if (last.prevLogIndex > common)
    return {
      seen,
      hint:
        answer && isRefusal(answer)
          ? 'The leader never gets back to where the logs match. Does the refusal name an index before the mismatch, and does the leader lower nextIndex to it?'
          : "That message doesn't fit its log. Does the follower answer it with a refusal, so that the leader lowers nextIndex?",
      clues,
    };
  if (last.entries.length === 0)
    return {
      seen,
      hint: 'The leader sends none of the missing entries. Every heartbeat has to carry those from nextIndex through the end of the log.',
      clues,
    };
  return {
    seen,
    hint:
      last.prevLogIndex + last.entries.length <= common
        ? 'The leader sends only a part of what is missing. Does an answer raise nextIndex, and does the leader then send the rest at once?'
        : "That message fits, but the follower hasn't taken its entries. Does it replace conflicting entries, and append all that it lacks?",
    clues,
  };
}
