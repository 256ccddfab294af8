/** What can go wrong between clients and a single Raft group. */
import type { Grading } from 'dsim/grading';
import { append, get, put } from './client.ts';
import { raftStateOf } from './invariants.ts';
import { Story } from './story.ts';

export function readsAndWrites(t: Grading): void {
  const story = new Story(t);
  story.suspects = {
    misplaced:
      "One client is at work, and nothing fails. Does apply() execute each request with a higher number, and does that request get the key's whole value after the write?",
    missing:
      'One client is at work, and nothing fails. Does a get return what the last write has stored under exactly that key, and an empty text if there was none?',
  };
  story.ask(1, get('empty'), put('name', 'Ada'), append('name', ' L.'), get('name'), put('name', 'Bo'), get('name'));
  story.ask(
    1,
    put('name', 'Bo'),
    put('name', ''),
    get('name'),
    put('a b', '"x": {1} ü'),
    get('a b'),
    get('constructor'),
  );
  story.wait(1);
  story.suspects = {
    misplaced:
      'This is the first request of a second client, so its number is 1. Does each client have a session of its own, in which that number counts as new?',
  };
  story.do(2, append('cart', 'b1'));
  story.suspects = {
    misplaced:
      'Several writes wait at once, and one commit may cover them all. Does each get the result for its own index, noted before any wait?',
    recomputed:
      'One commit may cover several writes. Reply with what apply() returned for this command, instead of reading the key afterward.',
    missing:
      'One commit may cover several writes. Is each of them applied, in order, before any request gets its reply?',
  };
  for (const client of [2, 3, 4])
    for (let round = 1; round <= 4; round++) story.ask(client, append('cart', `${client}.${round}`), get('cart'));
  story.finish('name');
}

/**
 * Client 1's append is committed, but the reply is lost, and so are its retries until the network heals. Client 2 appends
 * behind it. @returns the leader
 */
export function loseReply(story: Story, key = 'cart'): number {
  const leader = story.do(1, append(key, 'a1'));
  story.cut(story.servers, [story.nodeOf(1)]);
  story.ask(1, append(key, 'a2'));
  story.pass(100);
  story.cut([story.nodeOf(1)], story.servers);
  story.do(2, append(key, 'b1'));
  return leader;
}

const RETRIES = {
  'the same leader': {
    repeated:
      "A reply was lost, and the retry has the same number. Does apply() save each write in the client's session, and skip a command whose number equals the saved one?",
  },
  'the next leader': {
    repeated:
      'The retry went to the next leader. Are the sessions part of the state machine, so that followers build them in apply() as well and keep them?',
    state:
      'This server was a follower until the leader crashed. Do followers apply each committed entry, once and in order?',
  },
  'restarted servers': {
    repeated:
      'All servers restarted before the retry. Does replaying the log rebuild the sessions, and is the retry checked against them when it is applied?',
    state:
      'All servers have restarted with empty state machines. Do they apply the log again from its first entry, instead of remembering how far they had come?',
  },
};

export function retries(t: Grading, at: keyof typeof RETRIES): void {
  const story = new Story(t);
  const leader = loseReply(story);
  story.suspects = {
    ...RETRIES[at],
    misplaced:
      "This is a retry of a write that was already applied. Does it get the reply that is saved in its own client's session?",
  };
  if (at === 'the next leader') story.crash(leader);
  if (at === 'restarted servers') story.reboot(...story.servers);
  story.heal();
  story.finish('cart');
}

/** The commit takes longer than the client waits, so the same command gets into the log more than once. */
export function retriesBeforeTheCommit(t: Grading): void {
  const story = new Story(t);
  const leader = story.do(1, append('cart', 'a1'));
  story.suspects = {
    repeated:
      'The retry arrived before the first copy was applied, so both are in the log. Check the session when you apply a command, not just when the request arrives.',
  };
  story.delay(story.peersOf(leader), [leader], 260);
  story.ask(1, append('cart', 'a2'));
  story.pass(300);
  story.delay(story.peersOf(leader), [leader], 0);
  story.wait(1);
  story.pass(300);
  story.finish('cart');
}

/** A copy of a request arrives when its client has long gone on to the next. */
export function arrivesLate(t: Grading, write = append): void {
  const story = new Story(t);
  const leader = story.do(1, write('cart', 'a1'));
  story.suspects = {
    repeated:
      "A copy arrived after the client's next write. Skip every command whose number is lower than the session's, not just an equal one.",
    missing:
      "A copy of an earlier write arrived after the client's next one. Does the session check cover a put as well as an append?",
  };
  story.delay([story.nodeOf(1)], [leader], 800);
  story.ask(1, write('cart', 'a2'));
  story.pass(20);
  story.delay([story.nodeOf(1)], [leader], 0);
  story.ask(1, write('cart', 'a3'));
  story.pass(1_000);
  story.finish('cart');
}

/** Writes wait at a leader that is cut off, and the next leader puts others at their positions in the log. */
export function writesAtDeposedLeader(t: Grading): void {
  const story = new Story(t);
  const old = story.do(1, append('cart', 'a1'));
  story.suspects = {
    misplaced:
      'This write waited at a deposed leader, and another command took its index. When a leader steps down, for whatever message, refuse all writes that still wait.',
    missing:
      'A leader was cut off with entries that were never committed. Does it apply and confirm only committed entries?',
  };
  const from = story.now;
  story.isolate(old);
  for (const client of [1, 2, 3]) story.ask(client, { ...append('cart', `x${client}`), first: old, timeout: 2_000 });
  story.do(
    4,
    ...['d1', 'd2', 'd3'].map((mark) => ({ ...append('cart', mark), avoid: old, first: story.peersOf(old)[0] })),
  );
  story.heal();
  expectReplies(t, story, old, from, 'write');
  story.finish('cart');
}

/** A read waits at a leader that learns of a later term, but not yet of the write in it. */
export function readsWhileSteppingDown(t: Grading): void {
  const story = new Story(t);
  const old = story.do(1, append('cart', 'a1'));
  story.isolate(old);
  const next = story.do(2, { ...append('cart', 'b1'), first: story.peersOf(old)[0], avoid: old });
  const from = story.now;
  story.ask(1, { ...get('cart'), first: old, timeout: 3_000 });
  story.crash(next);
  story.pass(30);
  story.heal();
  expectReplies(t, story, old, from, 'read');
  story.wait(1);
}

/** A request waits at a leader that is cut off for long. It may step down by itself, and then has to refuse the request. */
export function waitsAtIsolatedLeader(t: Grading, what: 'write' | 'read'): void {
  const story = new Story(t);
  const old = story.do(1, append('cart', 'a1'));
  const from = story.now;
  story.isolate(old);
  story.ask(1, { ...(what === 'write' ? append('cart', 'a2') : get('cart')), first: old, timeout: 1_600 });
  story.pass(30);
  expectReplies(t, story, old, from, what);
  story.pass(1_500);
  story.heal();
  story.wait(1);
}

/** How many milliseconds a server may take to reply after it has stepped down, which is enough for a sync. */
const REPLY_TIME = 100;

/** Checks that a second from now, a leader that has stepped down has replied to each client that asked it since `from`. */
function expectReplies(t: Grading, story: Story, old: number, from: number, what: string): void {
  const end = story.now;
  /** When the request of each waiting client arrived. */
  const waiting = new Map<number, number>();
  let steppedDown = 0;
  story.watch = (view) => {
    const { now, events } = view;
    if (now <= from) return waiting.clear();
    if (events[0]?.node !== old) return;
    // Without a role in inspect(), nothing shows that a server has stepped down.
    const isLeader = (now < end || waiting.size > 0) && raftStateOf(view, old).leadsTerm !== undefined;
    steppedDown = isLeader ? Infinity : Math.min(steppedDown, now);
    for (const { kind, message } of events) {
      if (!message) continue;
      if (kind === 'send') waiting.delete(message.to);
      else if (isLeader && now < end && !story.servers.includes(message.from)) waiting.set(message.from, now);
    }
    const [asked] = waiting.values();
    if (asked === undefined || now < Math.max(end + 1_000, steppedDown + REPLY_TIME)) return;
    t.note(`Server ${old} gets a ${what} as the leader.`, { node: old, at: asked, remark: 'never answered' });
    t.note(`Server ${old} steps down.`, { node: old, at: steppedDown });
    t.expect.fail(`Server ${old} is no longer the leader, but never replies to a ${what} that was waiting there.`, {
      hint: `When a leader steps down, for whatever reason, every ${what} that waits gets "not-leader".`,
    });
  };
}

/** @param twist what makes the old leader believe that it still leads */
export function readsAtDeposedLeader(t: Grading, twist?: 'its clock stands still' | 'old answers arrive'): void {
  const story = new Story(t);
  const old = story.do(1, append('cart', 'a1'), get('cart'));
  const others = story.peersOf(old);
  if (twist === 'old answers arrive') {
    story.delay(others, [old], 1_500);
    story.pass(120);
    story.cut([old], others);
  } else story.isolate(old);
  const cutOff = story.now;
  story.do(2, { ...append('cart', 'b1'), first: others[0], avoid: old });
  if (twist === 'its clock stands still')
    story.add({ kind: 'clock', node: old, offset: Math.round(cutOff - story.now), drift: 0 });
  story.ask(1, { ...get('cart'), first: old, timeout: 1_600 });
  story.wait(1);
}

/** The last write is committed, but the two servers that are left don't know it. One of them has a slow disk. */
export function readsAtNewLeader(t: Grading, restarts: boolean): void {
  const story = new Story(t);
  const old = story.do(1, append('cart', 'a1'), append('cart', 'a2'));
  const others = story.peersOf(old);
  story.suspects = {
    missing:
      'This server has just been elected. Does a read wait until an entry of its own term is committed and applied, and fetch the value only after that wait?',
  };
  story.crash(old);
  if (restarts) story.reboot(...others);
  story.slowDisks([others[0]], 45);
  for (const client of [1, 2, 3, 4]) story.ask(client, { ...get('cart'), first: others[client % 2]!, avoid: old });
  story.wait(1, 2, 3, 4);
}

export function readsWriteNothing(t: Grading): void {
  const story = new Story(t);
  const leader = story.do(1, append('cart', 'a1'));
  story.pass(200);
  const from = story.now;
  let before = 0;
  story.watch = ({ now, diskUsage }) => {
    if (now <= from) before = diskUsage(leader);
    else if (diskUsage(leader) > before + 500)
      t.expect.fail(`The disk of server ${leader} fills up while clients only read. A get needs no entry in the log.`, {
        hint: 'Confirm the leadership with a round of heartbeats, and append neither the read nor a no-op for it.',
      });
  };
  story.do(1, ...Array.from({ length: 40 }, () => get('cart')));
}

/** Reruns the basic stories of the service, which later stages must not break. */
export function stillServes(t: Grading): void {
  t.seeds(1, readsAndWrites);
  t.seeds(1, (t) => retries(t, 'the next leader'));
  t.seeds(1, arrivesLate);
  t.seeds(1, writesAtDeposedLeader);
  t.seeds(1, (t) => readsAtDeposedLeader(t, 'old answers arrive'));
  t.seeds(4, (t) => readsAtNewLeader(t, true));
}
