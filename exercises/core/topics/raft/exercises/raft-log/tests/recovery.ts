/** Crashes a server around its syncs and messages, while just a majority is up. So no third disk covers for a loss. */
import type { Grading } from 'dsim/grading';
import { isLeader } from './cluster.ts';
import { safety } from './safety.ts';
import { restart } from './storms.ts';
import { Story } from './story.ts';

const THREE = [0, 1, 2];
const ALL_APART = { groups: THREE.map((node) => [node]) };
/** A sync of this many milliseconds is so slow that a heartbeat repeats an entry before it is saved. */
const SLOW_SYNC = 80;

const othersOf = (server: number): readonly number[] => THREE.filter((node) => node !== server);

interface Rehearsed {
  readonly story: Story;
  readonly from: number;
}

export function crashEverywhere(t: Grading): void {
  // The log gets shorter, keeps its length, or gets longer.
  const replacements = [3, 2, 1].map((stale) => (t: Grading) => replacesEntries(t, stale));
  for (const begin of [appends, ...replacements, replacesAcknowledged, inheritsAnEntry, rivals])
    t.crashPoints({
      runs: 20,
      rehearse(t) {
        const rehearsed = begin(t);
        rehearsed.story.tell(safety(t, 3), 0);
        return rehearsed;
      },
      run(t, { node, at }, rehearsed) {
        const story = rehearsed.story.copy(t);
        story.add(restart(node, at));
        // A second crash shows what the recovery has done to the disk.
        const end = story.now + 60;
        story.add(THREE.flatMap((each) => restart(each, end)));
        story.tell(safety(t, 3), 1);
      },
    });
}

/** Syncs overlap with each other, and with heartbeats that repeat their entries. */
function appends(t: Grading): Rehearsed {
  const story = new Story(t, 3);
  const leader = story.until('A leader is elected', isLeader).node;
  const from = story.now + 20;
  story.add([{ at: from, kind: 'crash', node: (leader + 2) % 3 }]);
  for (const node of [leader, (leader + 1) % 3]) {
    story.add([{ at: story.now, kind: 'slow-disk', node, perSync: SLOW_SYNC }]);
    story.then({ command: `x${node}`, to: [leader] });
    story.now += 20;
    story.then({ command: `y${node}`, to: [leader] });
    story.add([{ at: story.now + 110, kind: 'slow-disk', node, perSync: 0 }]);
  }
  return { story, from };
}

/** A deposed leader with a slow disk replaces its stale entries with two that can't be committed without it. */
function replacesEntries(t: Grading, stale: number): Rehearsed {
  const story = new Story(t, 3, [5, 5]);
  const old = story.until('A leader is elected', isLeader).node;
  story.then({ groups: [[old], othersOf(old)] });
  for (let entry = 1; entry <= stale; entry++) story.then({ command: `x${entry}`, to: [old] });
  return overwrite(story, old);
}

/** A follower replaces stale entries that it has acknowledged. Their leader crashed before it had synced them. */
function replacesAcknowledged(t: Grading): Rehearsed {
  const story = new Story(t, 3, [5, 5]);
  const { node } = story.until('A leader is elected', isLeader);
  const [follower = 0, third = 0] = othersOf(node);
  story.add([{ at: story.now + 30, kind: 'slow-disk', node, perSync: SLOW_SYNC }]);
  story.then({ groups: [[node, follower], [third]] });
  for (const command of ['x1', 'x2', 'x3']) story.then({ command, to: [node] });
  const at = story.now + 30;
  story.add([{ at, kind: 'slow-disk', node, perSync: 0 }, { at, kind: 'pause', node: follower }, ...restart(node, at)]);
  story.then({ groups: [[follower], [node, third]] });
  return overwrite(story, follower);
}

/** @param old the server that is cut off with stale entries, and may be paused */
function overwrite(story: Story, old: number): Rehearsed {
  const next = story.until('The others elect a leader', (server) => isLeader(server) && server.node !== old).node;
  story.then(ALL_APART, { command: 'y1', to: [next] }, { command: 'y2', to: [next] });
  story.now += 15;
  story.then({ groups: [[old, next], othersOf(old).filter((node) => node !== next)] });
  const from = story.now;
  story.add([
    { at: from, kind: 'slow-disk', node: old, perSync: SLOW_SYNC },
    { at: from, kind: 'resume', node: old },
  ]);
  story.now += 3 * SLOW_SYNC;
  return { story, from };
}

/** A new leader is cut off with uncommitted entries of two terms. A restart must not take any of them for committed. */
function inheritsAnEntry(t: Grading): Rehearsed {
  const story = new Story(t, 3);
  const { node, term } = story.until('A leader is elected', isLeader);
  story.then(ALL_APART, { command: 'x', to: [node] });
  story.add([{ at: story.now, kind: 'crash', node: (node + 1) % 3 }, ...restart(node, story.now + 20)]);
  story.then('heal');
  story.find((server) => isLeader(server) && server.term > term);
  const from = story.now;
  story.then(ALL_APART, { command: 'y', to: [node] });
  story.now += 20;
  return { story, from };
}

/** Servers 0 and 1 run in the same term. Server 0 wins, and the requests of server 1 arrive after the crash. */
function rivals(t: Grading): Rehearsed {
  const story = new Story(t, 3, [5, 5]);
  const from = 400;
  for (const node of [0, 1])
    story.add([
      { at: 1, kind: 'pause', node },
      { at: from, kind: 'resume', node },
    ]);
  for (const to of [0, 2]) story.add([{ at: 1, kind: 'link', from: 1, to, quality: { latency: [40, 40] } }]);
  story.add([...restart(2, 1, from), { at: 1, kind: 'cut', from: 0, to: 1 }, { at: from + 40, kind: 'heal' }]);
  return { story, from };
}
