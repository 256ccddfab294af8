/**
 * Crashes a server around its syncs and messages. With three healthy servers, two disks would cover for what the third
 * has lost. So one server is down in these stories, and everything that is confirmed has to be on both other disks.
 */
import type { Grading } from 'dsim/grading';
import { append, get } from './client.ts';
import type { Suspects } from './diagnosis.ts';
import { CLIENTS, Story } from './story.ts';
import { SLOW_SYNC } from './trace.ts';

/**
 * `LAST_WORDS` is enough time for the other servers to act on a server's last message. `SECOND_LIFE` is enough for an
 * election and a few writes.
 */
const LAST_WORDS = 50;
const SECOND_LIFE = 450;

const LEFTOVERS =
  'This server restarted with entries that were never committed. Does it apply its log at a restart? It has to wait until a leader says what is committed.';
const LOG_ON_DISK: Suspects = {
  state:
    'A server crashed, and its disk held the only copy left. Is every entry that it appends or replaces synced before it counts or confirms it?',
};

export interface Rehearsed {
  readonly story: Story;
  /** When the crashes begin. */
  readonly from: number;
  /** The server of each group that is already down when the crashes begin. */
  readonly absent: readonly number[];
  /** The key that clients append to. */
  readonly key: string;
  /** The hints to give if a crash causes a failure. */
  readonly suspects?: Suspects;
}

/**
 * Reruns a story with a crash at different points. In the end, the crashed server and the absent one are the majority,
 * so clients get what is on the crashed server's disk. In a second set of runs, that server first restarts and runs for
 * a while, which shows what its recovery does to the disk.
 */
export function crashEverywhere(t: Grading, runs: number, rehearse: (t: Grading) => Rehearsed): void {
  for (const crashesTwice of [false, true])
    t.crashPoints({
      runs,
      rehearse,
      run(t, point, { story: whole, absent, key, suspects = LOG_ON_DISK }) {
        const { node } = point;
        const story = whole.crashAt(t, point);
        story.suspects = suspects;
        story.slowDisks(story.servers, 0);
        if (crashesTwice) {
          story.restart(node);
          story.pass(SECOND_LIFE);
          story.crash(node);
        }
        story.pass(LAST_WORDS);
        const peers = story.peersOf(node);
        story.crash(...peers);
        story.heal();
        story.restart(node, ...peers.filter((peer) => absent.includes(peer)));
        story.do(3, { ...get(key), first: node }, append(key, 'z'));
      },
    });
}

/** Starts a story in which only a leader and one follower are up, and returns it with those two servers. */
export function bareMajority(t: Grading): Rehearsed & { readonly leader: number; readonly follower: number } {
  const story = new Story(t);
  const leader = story.do(1, append('cart', 'a0'));
  const [follower, third] = story.peersOf(leader);
  story.crash(third);
  return { story, from: story.now + 1, absent: [third], key: 'cart', leader, follower };
}

/** Writes overlap on a slow disk, and a reader sees each of them as soon as it's committed. */
function writes(t: Grading, slow: 'leader' | 'follower'): Rehearsed {
  const rehearsed = bareMajority(t);
  const { story, leader: first } = rehearsed;
  story.slowDisks([rehearsed[slow]], SLOW_SYNC);
  story.ask(4, ...Array.from({ length: 6 }, () => ({ ...get('cart'), first })));
  story.ask(1, append('cart', 'a1'), append('cart', 'a2'));
  story.pass(SLOW_SYNC / 2);
  story.ask(2, { ...append('cart', 'b1'), first });
  story.pass(100);
  story.slowDisks([rehearsed[slow]], 0);
  story.wait(1, 2, 4);
  return rehearsed;
}

/** A deposed leader replaces the end of its log with entries that can't be committed without it. */
function replacesEntries(t: Grading, restarts = false): Rehearsed & { readonly leader: number } {
  const story = new Story(t);
  const old = story.do(1, append('cart', 'a1'));
  story.isolate(old);
  for (const client of [1, 2, 3]) story.ask(client, { ...append('cart', `x${client}`), first: old, timeout: 800 });
  const leader = story.do(4, { ...append('cart', 'd1'), first: story.peersOf(old)[0], avoid: old });
  const absent = story.peersOf(old).filter((server) => server !== leader);
  story.crash(...absent);
  if (restarts) story.reboot(old);
  story.ask(4, append('cart', 'd2'));
  story.pass(20);
  story.heal();
  const from = story.now;
  story.slowDisks([old], SLOW_SYNC);
  story.pass(2 * SLOW_SYNC);
  story.slowDisks([old], 0);
  story.wait(...CLIENTS);
  return { story, from, absent, key: 'cart', leader };
}

/** A server restarts with entries that were never committed. Later it leads, with the state that it has built since. */
function restartsWithLeftovers(t: Grading): void {
  const { story, leader, absent } = replacesEntries(t, true);
  story.suspects = { state: LEFTOVERS, misplaced: LEFTOVERS, recomputed: LEFTOVERS };
  story.crash(leader);
  story.restart(...absent);
  story.finish('cart');
}

/** A follower learns of a term without voting in it. After a restart, it gets an AppendEntries of the term before. */
function restartsBeforeAnOldMessage(t: Grading): void {
  const delay = 1_500;
  const {
    story,
    leader: old,
    follower,
    absent: [late = 0],
  } = bareMajority(t);
  story.slowDisks([old], SLOW_SYNC);
  story.cut([old], [follower]);
  story.delay([old], [late], delay);
  const arrival = story.now + delay;
  story.ask(2, { ...append('cart', 'b1'), first: old });
  story.pass(20);
  story.reboot(old);
  story.slowDisks([old], 0);
  story.delay([old], [late], 0);
  story.heal();
  const leader = story.wait(2);
  const other = leader === old ? follower : old;
  story.restart(late);
  story.crash(other);
  story.do(1, append('cart', 'a1'));
  story.suspects = {
    missing:
      'A follower restarted, and then got an AppendEntries of an earlier term. Does it save a term that it learns without voting, so that it still refuses the old leader?',
  };
  story.now = Math.max(story.now, arrival - 40);
  story.crash(leader, late);
  story.pass(20);
  story.restart(late, other);
  story.do(1, get('cart'));
}

/** Servers 0 and 1 run in the same term. Server 0 wins, and the requests of server 1 arrive after the crash. */
function crashInAnElection(t: Grading): void {
  t.crashPoints({
    runs: 16,
    rehearse(t) {
      const story = new Story(t, { sync: [5, 5], network: { latency: [1, 1] } });
      story.add({ kind: 'pause', node: 0 }, { kind: 'pause', node: 1 });
      story.crash(2);
      story.cut([0], [1]);
      story.delay([1], [0, 2], 25);
      story.pass(400);
      story.add({ kind: 'resume', node: 0 }, { kind: 'resume', node: 1 });
      story.restart(2);
      const from = story.now;
      story.pass(25);
      story.wait();
      return { story, from };
    },
    run(t, point, rehearsed) {
      const { node } = point;
      const story = rehearsed.story.crashAt(t, point);
      story.restart(node);
      if (node === 0) story.heal();
      story.pass(100);
      story.heal();
      story.do(1, append('cart', 'a1'));
    },
  });
}

/** @param runs the number of runs for each story */
export function logSurvives(t: Grading, runs: number): void {
  t.seeds(1, restartsWithLeftovers);
  crashEverywhere(t, runs, (t) => writes(t, 'leader'));
  crashEverywhere(t, runs, (t) => writes(t, 'follower'));
  crashEverywhere(t, runs, replacesEntries);
  crashInAnElection(t);
  t.seeds(2, restartsBeforeAnOldMessage);
}
