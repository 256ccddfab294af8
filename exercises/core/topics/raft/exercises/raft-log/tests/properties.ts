/** Checks what has to be committed by a deadline. */
import type { Grading } from 'dsim/grading';
import { becomes, change, failWith, input, type Clues } from './clues.ts';
import { isLeader, type Check, type Entry, type Moment, type Server } from './cluster.ts';
import { sayLog } from './logs.ts';
import { failAtCause } from './missteps.ts';
import { explainSilence, explainStall, latestLeader, SHORTEST_TIMEOUT } from './stalls.ts';
import type { Trace, Turn } from './trace.ts';

export function all(...checks: readonly Check[]): Check {
  return (moment) => checks.forEach((check) => check(moment));
}

/** The task gives a leader this many milliseconds to commit a command everywhere. */
const COMMIT_TIME = 300;
/** A deadline waits this many milliseconds for a state that a mutex hides. */
const UNLOCK_TIME = 40;

function isDue({ now, isPostponed }: Moment, deadline: number): boolean {
  return now >= deadline + (isPostponed ? UNLOCK_TIME : 0);
}

/** Checks that at the deadline, every server that is up has committed all that the leader has. */
export function committedBy(t: Grading, deadline: number): Check {
  let isOver = false;
  return (moment) => {
    if (isOver || !isDue(moment, deadline)) return;
    const { up, trace } = moment;
    isOver = true;
    const leader = latestLeader(up);
    if (!leader) return;
    const last = leader.log.at(-1);
    if (!last) {
      const { node } = leader;
      const asked = trace.of(node).find(({ cause, after }) => cause === 'command' && after && isLeader(after));
      if (!asked) return;
      return failWith(t, `Server ${node} leads and was given commands, but its log is empty.`, {
        clues: citeIgnoredCommand(asked, trace),
        expected: 'an entry for each command',
        actual: sayLog(leader.log),
        hint: 'In onCommand(), a leader appends an entry with its term and the command, and sends it to the followers.',
      });
    }
    // Entries of earlier terms have to wait for one of the leader's own.
    if (last.term !== leader.term) return;
    // A server that rejoins may cause an election, and the winner has had less time.
    const win = trace.of(leader.node).find(({ settled }) => settled?.term === leader.term && isLeader(settled));
    if (win!.now > deadline - COMMIT_TIME) return;
    const behind = up.find(({ commitIndex }) => commitIndex < leader.log.length);
    if (behind)
      failAtCause(t, trace, "The leader's entries aren't committed everywhere in time.", {
        expected: sayCommands(leader.log),
        actual: sayCommands(behind.log.slice(0, behind.commitIndex)),
        ...explainStall(up, trace),
      });
  };
}

/** Checks that no election begins because a leader has sent nothing for a whole election timeout. */
export function keepsBeating(t: Grading): Check {
  /** When each leader won its term, or last sent something. */
  const silentSince = new Map<number, number>();
  return ({ now, turns, trace }) => {
    for (const { node, before, after, sent } of turns) {
      if (!after || !isLeader(after)) silentSince.delete(node);
      else if (sent.length > 0 || !silentSince.has(node)) silentSince.set(node, now);
      if (before?.role !== 'follower' || after?.role !== 'candidate') continue;
      const [leader] = [...silentSince].find(([, since]) => now - since >= SHORTEST_TIMEOUT) ?? [];
      if (leader === undefined) continue;
      const { seen = `Server ${leader} leads, but sends no heartbeats.`, ...details } = explainSilence(trace) ?? {};
      failWith(t, seen, details);
    }
  };
}

/** Checks that what a leader has appended by `from` is committed everywhere by the deadline, unless it was replaced. */
export function settlesBetween(t: Grading, from: number, deadline: number): Check {
  const isCommitted = committedBy(t, deadline);
  let leader: Server | null | undefined;
  return (moment) => {
    if (moment.now < from) return;
    const latest = latestLeader(moment.up) ?? null;
    if (leader === undefined) leader = latest;
    if (latest && latest.term === leader?.term && latest.log.length === leader.log.length) isCommitted(moment);
  };
}

/** Whether every server is in the leader's term, and has committed the leader's whole log, which isn't empty. */
export function hasSettled({ up, trace }: Moment): boolean {
  const leader = latestLeader(up);
  if (!leader?.log.length || up.length < trace.servers) return false;
  return up.every(({ term, commitIndex }) => term === leader.term && commitIndex === leader.log.length);
}

/** Checks that at the deadline, every server that is up has committed exactly these commands. */
export function allCommittedBy(t: Grading, deadline: number, commands: readonly string[]): Check {
  let isOver = false;
  return (moment) => {
    const { up, trace, openCommands } = moment;
    if (isOver || !isDue(moment, deadline) || openCommands > 0) return;
    isOver = true;
    for (const { log, commitIndex } of up) {
      const own = log.slice(0, commitIndex).filter(({ command }) => command !== '');
      if (own.length === commands.length && own.every(({ command }, index) => command === commands[index])) continue;
      const ignored = trace.turns.find(
        ({ cause, before, after }) =>
          cause === 'command' && before && isLeader(before) && after?.log.length === before.log.length,
      );
      const isCaughtUp = commitIndex === latestLeader(up)?.log.length;
      const finding = isCaughtUp
        ? {
            hint: commandHint(ignored, trace),
            clues: ignored ? citeIgnoredCommand(ignored, trace) : [],
          }
        : explainStall(up, trace);
      const message = isCaughtUp
        ? "The leader's log differs from the commands that clients sent."
        : "The clients' commands aren't committed everywhere in time.";
      failAtCause(t, trace, message, {
        expected: sayCommands(commands.map((command) => ({ command }))),
        actual: sayCommands(own),
        ...finding,
      });
    }
  };
}

/** @param ignored the first turn in which a leader got a command, and appended nothing */
function commandHint(ignored: Turn | undefined, trace: Trace): string {
  return ignored && trace.hasLedBefore(ignored.after!, ignored.step)
    ? `Server ${ignored.node} drops a command only after it was deposed and reelected. Does anything from its earlier term keep it from appending?`
    : 'A leader appends every command once and in order, even if it equals an earlier one or arrives during a sync.';
}

function citeIgnoredCommand(turn: Turn, trace: Trace): Clues {
  return [
    becomes(
      trace,
      turn,
      trace.hasLedBefore(turn.after!, turn.step) ? 'leads for a second time' : 'has to take commands',
    ),
    input(turn, 'gets a command', 'as the leader'),
    change(turn, 'appends nothing', 'the command is dropped', 'failure'),
  ];
}

function sayCommands(log: readonly Pick<Entry, 'command'>[]): string {
  if (log.length === 0) return 'nothing committed';
  const commands = log.map(({ command }) => command);
  return commands.length > 12
    ? `${commands.length} commands, from ${commands[0]} to ${commands.at(-1)}`
    : commands.join(', ');
}
