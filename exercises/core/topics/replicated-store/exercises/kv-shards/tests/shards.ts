/** What can go wrong while a shard moves. The keys "a" to "d" are in four different shards; "e" is with "a", and "f" with "b". */
import type { Grading } from 'dsim/grading';
import { append, get, move, put } from '../../../../../shared-tests/kv/client.ts';
import type { Rehearsed } from '../../../../../shared-tests/kv/recovery.ts';
import { loseReply } from '../../../../../shared-tests/kv/service.ts';
import { askToFill, fill, limitDisks } from '../../../../../shared-tests/kv/snapshots.ts';
import { Story } from '../../../../../shared-tests/kv/story.ts';

const FIRST = [0, 1, 2];
const SECOND = [3, 4, 5];

/** Only one client at a time moves shards, so the tests know where each should be. */
export const OPERATOR = 4;

/**
 * Starts two groups, each with a leader. Group 1 has the shard of "b".
 * @returns the story and the two leaders
 */
function startTwoGroups(t: Grading): [Story, number, number] {
  const story = new Story(t, { groups: 2 });
  const source = story.do(1, append('a', 'a0'));
  return [story, source, story.do(OPERATOR, move('b', 1), append('b', 'b0'))];
}

export function movesAround(t: Grading): void {
  const story = new Story(t, { groups: 3 });
  const keys = ['a', 'b', 'c', 'd', 'e'];
  const moves = [move('a', 1), move('b', 2), move('a', 1), move('e', 2), move('a', 0)];
  story.suspects = {
    missing:
      'The shard has moved, and nothing has failed. Does the handoff carry all of its keys, and does installing it replace that shard and no other?',
    disowned:
      'Does the old owner refuse reads and writes from the moment that it applies the move, even while it still holds the frozen data?',
  };
  story.ask(OPERATOR, ...keys.map((key) => append(key, `${key}0`)));
  for (const [round, each] of moves.entries())
    story.ask(OPERATOR, each, ...['a', 'b', 'e'].map((key) => append(key, `${key}${round + 1}`)));
  story.wait(OPERATOR);
  story.finish(...keys);
}

export function movesUnderLoad(t: Grading): void {
  const story = new Story(t, { groups: 2, sync: [1, 10] });
  story.suspects = {
    missing:
      'The shard moved while clients wrote to it. Is the handoff built from the state at the time the move is applied, and is each epoch installed only once, with that check in apply()?',
    misplaced:
      'A write that got "wrong-group" is retried with the same number. Does that refusal leave the session unchanged?',
  };
  story.pass(400);
  for (let round = 1; round <= 6; round++) {
    for (const client of [1, 2, 3])
      story.ask(client, ...[1, 2, 3].map((write) => append('a', `${client}.${round}.${write}`)), get('a'));
    story.pass(t.random.between(20, 60));
    story.ask(OPERATOR, move('a', round % 2));
    story.pass(300);
  }
  story.finish('a');
}

export function retriesAtNewOwner(t: Grading): void {
  const story = new Story(t, { groups: 2 });
  loseReply(story, 'a');
  story.do(OPERATOR, move('a', 1), get('a'));
  const hint =
    'The shard moved before the retry. Does the handoff carry the sessions with their saved replies, and does the new owner install them?';
  story.suspects = { repeated: hint, misplaced: hint, recomputed: hint };
  story.heal();
  story.finish('a');
}

/** The new owner already has a later session of the same client, from another shard. */
export function keepsNewerSession(t: Grading): void {
  const [story] = startTwoGroups(t);
  loseReply(story, 'b');
  story.do(OPERATOR, move('a', 1), get('a'));
  story.suspects = {
    repeated:
      'Another shard arrived before the retry, with an older session of that client. Keep sessions apart by shard, or keep the higher number when you merge them.',
  };
  story.heal();
  story.finish('a', 'b');
}

/** A copy of a move arrives after the shard has come back. */
export function moveArrivesLate(t: Grading): void {
  const [story, source] = startTwoGroups(t);
  story.suspects = {
    disowned:
      'A late copy of an earlier move request arrived after the shard had come back. Is a move recorded in the session and checked against it, like any write?',
  };
  story.delay([story.nodeOf(OPERATOR)], [source], 1_500);
  story.ask(OPERATOR, { ...move('a', 1), first: source });
  story.pass(20);
  story.delay([story.nodeOf(OPERATOR)], [source], 0);
  story.ask(OPERATOR, move('a', 0));
  story.pass(2_000);
  story.finish('a');
}

/** A copy of a move to the owner itself reaches the next owner. It comes from a client that has written nothing since. */
export function idleMoveArrivesLate(t: Grading): void {
  const [story, , target] = startTwoGroups(t);
  const arrived = story.now + 1_800;
  story.delay([story.nodeOf(3)], [target], 1_500);
  story.ask(3, { ...move('a', 0), first: target });
  story.pass(20);
  story.delay([story.nodeOf(3)], [target], 0);
  story.wait(3);
  story.do(OPERATOR, move('a', 1));
  story.suspects = {
    disowned:
      'A move to the owner itself changed nothing, but a late copy of it reached the next owner. Is such a move recorded in the session, too?',
  };
  story.now = Math.max(story.now, arrived);
  story.do(1, get('a'));
}

const RESUMING = {
  nothing:
    'The first handoffs were lost. Does the old owner keep the frozen shard, and send it again every 100 ms until it is confirmed?',
  'a new leader':
    'The leader that took the move has crashed. Is the unfinished move in the state machine, and does every new leader send its handoff?',
  'a restart from snapshots':
    'The old owner compacted its log and restarted during the move. Does a snapshot keep a frozen shard with its data and destination, and does onRestart() set the handoff timer?',
};

/** The first handoffs are lost, and then something happens to the old owner. */
export function resumes(t: Grading, after: keyof typeof RESUMING): void {
  const [story, source] = startTwoGroups(t);
  story.cut(FIRST, SECOND);
  story.do(OPERATOR, move('a', 1));
  story.pass(200);
  if (after === 'a new leader') story.crash(source);
  if (after === 'a restart from snapshots') {
    fill(story, undefined, 'c');
    story.reboot(...FIRST);
  }
  const hint = RESUMING[after];
  story.suspects = { stalled: hint, disowned: hint, missing: hint };
  story.heal();
  story.finish('a');
}

/** The new owner's leader gets the shard, but can't commit it. */
export function handsToDeposedLeader(t: Grading): void {
  const [story, , target] = startTwoGroups(t);
  story.isolate(target);
  story.do(OPERATOR, move('a', 1));
  story.pass(100);
  story.crash(target);
  story.suspects = {
    stalled:
      "The new owner's leader got the handoff, but couldn't commit it. Does a server confirm a handoff only once the install is committed in its group?",
  };
  story.finish('a');
}

/**
 * The new owner's leader gets the shard, but steps down before it can commit it. No handoff reaches its successor until
 * later.
 */
export function stepsDownDuringInstall(t: Grading): void {
  const [story, , target] = startTwoGroups(t);
  story.isolate(target);
  story.cut(FIRST, story.peersOf(target));
  story.do(OPERATOR, move('a', 1));
  story.pass(600);
  story.rejoin(target);
  story.pass(300);
  story.heal();
  story.suspects = {
    stalled:
      "The new owner's leader proposed the install, and was deposed before the commit. Does it check that the proposal succeeded before it confirms the handoff?",
  };
  story.do(1, get('a'));
}

/** Right after a restart, the old owner's state machine hasn't seen the move yet. */
export function readsAtOldOwner(t: Grading): void {
  const [story] = startTwoGroups(t);
  story.do(OPERATOR, move('a', 1), append('a', 'a1'));
  story.suspects = {
    disowned:
      'The old owner had just restarted, and applied the move again while this read waited. Check ownership after the wait, not before it.',
  };
  story.reboot(...FIRST);
  story.slowDisks(FIRST, 40);
  for (let round = 0; round < 12; round++) {
    for (const client of [1, 2, 3]) story.ask(client, { ...get('a'), first: client - 1 });
    story.pass(40);
  }
  story.wait(1, 2, 3);
}

/** Delays what these servers send each other in the next moments, until everything else is long over. */
function moveWithDelay(story: Story, senders: readonly number[], receivers: readonly number[], delay = 2_000): number {
  story.delay(senders, receivers, delay);
  story.do(OPERATOR, move('a', 1));
  story.pass(150);
  story.delay(senders, receivers, 0);
  return story.now + delay + 200;
}

export function handoffArrivesLate(t: Grading, hasLeftAgain: boolean): void {
  const [story, , target] = startTwoGroups(t);
  const arrived = moveWithDelay(story, FIRST, SECOND);
  story.do(OPERATOR, append('a', 'a1'), ...(hasLeftAgain ? [move('a', 0), append('a', 'a2')] : []));
  const hint = hasLeftAgain
    ? 'An old handoff arrived after the shard had left this group again. Does the group keep the epoch when it deletes a shard, and install only a higher one?'
    : 'A copy of the handoff arrived after the new owner had taken writes. Install a handoff only if its epoch is higher than the one you know, not if it is equal.';
  story.suspects = { missing: hint, disowned: hint };
  story.now = Math.max(story.now, arrived);
  story.do(1, { ...get('a'), first: target });
}

/** The confirmation of the first move arrives while the shard is leaving for the second time. */
export function confirmationArrivesLate(t: Grading): void {
  const [story] = startTwoGroups(t);
  const arrived = moveWithDelay(story, SECOND, FIRST);
  story.do(OPERATOR, move('a', 0), append('a', 'a1'));
  story.cut(FIRST, SECOND);
  story.do(OPERATOR, move('a', 1));
  const hint =
    'The confirmation of an earlier move arrived while the shard was leaving again. Does the old owner compare the epochs before it deletes the shard?';
  story.suspects = { stalled: hint, missing: hint };
  story.now = Math.max(story.now, arrived);
  story.heal();
  story.finish('a');
}

export function servesOtherShards(t: Grading): void {
  const [story] = startTwoGroups(t);
  story.crash(...SECOND);
  story.suspects = {
    stalled:
      "Another group is down, so a move can't finish. Does the old owner reply to the move once it is committed, and freeze only that one shard?",
  };
  story.do(OPERATOR, move('a', 1));
  story.do(2, append('c', 'c1'), get('c'));
  story.suspects = {};
  story.restart(...SECOND);
  story.finish('a', 'b');
}

/** @param isUnconfirmed whether the first confirmations are lost */
export function deletesWhatHasLeft(t: Grading, isUnconfirmed: boolean): void {
  const [story] = startTwoGroups(t);
  story.do(1, put('e', 'x'.repeat(21_000)), append('a', 'a1'));
  if (isUnconfirmed) story.cut(SECOND, FIRST);
  story.do(OPERATOR, move('e', 1), get('a'));
  story.heal();
  story.pass(700);
  story.crash(...SECOND);
  fill(story, undefined, 'c');
  story.pass(200);
  limitDisks(
    t,
    story,
    FIRST,
    isUnconfirmed
      ? 'A shard of 21 KB has moved away, and the first confirmations were lost. Does the new owner confirm a handoff again that it has already installed?'
      : 'A shard of 21 KB has moved away. Does the confirmation go through the log of the old owner, and delete the values and sessions on all of its servers?',
  );
  story.do(1, get('c'));
}

/** A shard moves while a client writes to it, and each group has just a majority. */
export function movesWithBareMajorities(t: Grading): Rehearsed {
  const [story, ...leaders] = startTwoGroups(t);
  const absent = leaders.map((leader) => story.peersOf(leader)[0]);
  story.crash(...absent);
  story.slowDisks(leaders, 20);
  const from = story.now + 1;
  story.ask(1, append('a', 'a1'), append('a', 'a2'));
  story.ask(OPERATOR, move('a', 1), append('a', 'd1'));
  story.pass(300);
  story.wait(1, OPERATOR);
  const hint =
    'A server crashed during a move. Is each handoff and confirmation sent only once its step is committed, and does a restarted leader resume the move?';
  return { story, from, absent, key: 'a', suspects: { state: hint, stalled: hint } };
}

/** Both groups compact their logs and restart, so only their snapshots know of the moves when an old handoff arrives. */
export function remembersMoves(t: Grading, hasLeftAgain: boolean): void {
  const [story] = startTwoGroups(t);
  const arrived = moveWithDelay(story, FIRST, SECOND, 5_000);
  story.do(OPERATOR, append('a', 'a1'), ...(hasLeftAgain ? [move('a', 0), append('a', 'a2')] : []));
  askToFill(story, undefined, 'f');
  fill(story, undefined, 'c');
  const hint =
    'Both groups restarted from snapshots, and then an old handoff arrived. Does a snapshot restore the epoch and the ownership of every shard, even of one that has left?';
  story.suspects = { missing: hint, disowned: hint, stalled: hint };
  story.reboot(...story.servers);
  story.now = Math.max(story.now, arrived);
  story.ask(OPERATOR, ...story.servers.map((first) => ({ ...get('a'), first })));
  story.do(OPERATOR, move('a', hasLeftAgain ? 1 : 0), append('a', 'a3'));
}
