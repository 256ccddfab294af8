/** Servers 0 and 1 of three wake up at the same moment, run in the same term, and both need the vote of server 2. */
import type { Fault, Grading } from 'dsim/grading';

export const AWAKE = 400;
export const FIRST_TERM = 520;
export const RIVAL_DELAY = 40;

/** The rivals don't hear of each other, and one of them asks later than the other. Server 2 crashes up to twice. */
export function rivals({ random }: Grading, crashes = 1 + random.integer(2)): readonly Fault[] {
  return [
    ...wakeUp(),
    { at: 1, kind: 'cut', from: 0, to: 1 },
    { at: 1, kind: 'cut', from: 1, to: 0 },
    link(0, 2, 0.1 + random.next() * 5),
    link(1, 2, 0.1 + random.next() * 30),
    ...Array.from({ length: crashes }, () => restart(2, AWAKE + 0.5 + random.next() * 30)).flat(),
  ];
}

/** Server 0 gets the vote of server 2 and crashes. Only afterwards does it hear of server 1, which asks for its vote. */
export function secondChance({ random }: Grading): readonly Fault[] {
  const crash = AWAKE + 0.5 + random.next() * 15;
  return [
    ...wakeUp(),
    { at: 1, kind: 'cut', from: 0, to: 1 },
    { at: crash, kind: 'mend', from: 0, to: 1 },
    link(0, 2, 0.1),
    link(2, 0, 0.1),
    link(1, 2, 100),
    link(1, 0, 16 + random.next() * 20),
    ...restart(0, crash),
  ];
}

/**
 * Server 1 asks server 2 for its vote, and the request takes long. Meanwhile server 2 has heard of a later term from
 * server 0, for which it can't vote, because that server's log is shorter.
 */
export function lateRequest(): readonly Fault[] {
  const logged = [1, 2].map((node): Fault => ({ at: 0.1, kind: 'command', node, command: 'append' }));
  return [
    ...logged,
    { at: 5, kind: 'pause', node: 1 },
    { at: AWAKE, kind: 'resume', node: 1 },
    ...restart(2, 5, AWAKE),
    { at: 1, kind: 'cut', from: 0, to: 1 },
    { at: 1, kind: 'cut', from: 1, to: 0 },
    link(1, 2, 140),
  ];
}

/**
 * Server 2 votes for server 0 in term 1, gets an entry, and crashes while it saves its vote for server 1 in term 2. Then
 * server 0 asks again, in term 2 and with an empty log. The disk may hold the new term beside the old vote.
 * @param crash how long after server 1 begins its election
 */
export function tornVote(crash: number): readonly Fault[] {
  const awake = (node: number, from: number, to: number): Fault[] => [
    { at: from, kind: 'resume', node },
    { at: to, kind: 'pause', node },
  ];
  return [
    ...[0, 1].flatMap((node): Fault[] => [
      { at: 5, kind: 'pause', node },
      { at: 1, kind: 'cut', from: node, to: 1 - node },
      { at: 1, kind: 'cut', from: 2, to: node },
      link(node, 2, 1),
    ]),
    ...restart(2, 5, AWAKE - 5),
    { at: 1, kind: 'cut', from: 1, to: 2 },
    ...awake(1, 310, 350),
    { at: 340, kind: 'command', node: 1, command: 'append' },
    ...awake(0, AWAKE, 440),
    { at: 450, kind: 'command', node: 2, command: 'append' },
    ...restart(2, 480, 660),
    { at: 660, kind: 'mend', from: 1, to: 2 },
    ...awake(1, 670, 710),
    ...restart(2, 670 + crash, 745),
    { at: 750, kind: 'resume', node: 0 },
  ];
}

/**
 * Server 0 leads, gets an entry that nobody else has, and is cut off from server 1. Server 2 is down for good. When the
 * network is back, server 1 is in a later term, but only server 0 can win.
 */
export function irreplaceable(): readonly Fault[] {
  return [
    ...restart(1, 1, 300),
    ...restart(2, 1, 300),
    { at: 1_000, kind: 'command', node: 0, command: 'append' },
    { at: 1_100, kind: 'crash', node: 2 },
    { at: 1_100, kind: 'partition', groups: [[0], [1, 2]] },
    { at: 2_000, kind: 'heal' },
  ];
}

/** Server 0 is replaced and never learns of it. Its heartbeats reach the others again when they need a new leader. */
export function deafLeader(): readonly Fault[] {
  return [1, 2].flatMap((node): Fault[] => [
    ...restart(node, 1, 300),
    { at: 1_000, kind: 'cut', from: node, to: 0 },
    { at: 1_000, kind: 'cut', from: 0, to: node },
    { at: 2_500, kind: 'mend', from: 0, to: node },
    ...restart(node, 2_500),
  ]);
}

/**
 * Server 0 wins, and the requests of server 1 are on their way for up to an election timeout. Until they arrive, two
 * more things go wrong: a voter crashes, or it stops hearing from the other one.
 */
export function slowRival({ random }: Grading): readonly Fault[] {
  const delay = random.between(20, 290);
  const mishap = (): readonly Fault[] => {
    const at = AWAKE + 5 + random.next() * random.pick([15, delay]);
    const [node, other] = random.pick([
      [0, 2],
      [2, 0],
    ] as const);
    return random.chance(0.3) ? restart(node, at) : [{ at, kind: 'cut', from: other, to: node }];
  };
  return [
    ...wakeUp(),
    { at: 1, kind: 'cut', from: 0, to: 1 },
    { at: AWAKE + delay, kind: 'mend', from: 0, to: 1 },
    link(0, 2, 1),
    link(2, 0, 1),
    link(1, 0, delay),
    link(1, 2, delay),
    ...mishap(),
    ...mishap(),
  ];
}

/**
 * Server 0 wins term 1 and then hears from nobody, so it may step down by itself. Server 1
 * has missed all of that, and asks for its vote in term 1.
 * @param silence how long after the first election server 1 begins its own
 */
export function lonelyLeader(silence: number): readonly Fault[] {
  return [
    { at: 1, kind: 'pause', node: 0 },
    { at: 1, kind: 'pause', node: 1 },
    { at: 1, kind: 'cut', from: 0, to: 1 },
    ...restart(2, 1, AWAKE),
    { at: AWAKE, kind: 'resume', node: 0 },
    { at: AWAKE + 60, kind: 'crash', node: 2 },
    { at: AWAKE + silence, kind: 'resume', node: 1 },
    { at: AWAKE + silence, kind: 'mend', from: 0, to: 1 },
  ];
}

/** Server 0 wins before the requests of server 1 arrive, so a voter has time to crash in between. */
export function lateRival(): readonly Fault[] {
  return [
    ...wakeUp(),
    { at: 1, kind: 'cut', from: 0, to: 1 },
    { at: AWAKE + RIVAL_DELAY, kind: 'mend', from: 0, to: 1 },
    link(0, 2, 1),
    link(2, 0, 1),
    link(1, 0, RIVAL_DELAY),
    link(1, 2, RIVAL_DELAY),
  ];
}

/**
 * Three of five servers run in the same term, and each link has a speed of its own. So a request can find its receiver
 * in any state: undecided, a voter, a candidate, a loser or the leader.
 */
export function crowd({ random }: Grading, crashes: number): readonly Fault[] {
  const servers = [0, 1, 2, 3, 4] as const;
  const links = servers.flatMap((from) => {
    const slowest = random.pick([3, 20, 140]);
    return servers.flatMap((to) => (to === from ? [] : [link(from, to, 0.1 + random.next() * slowest)]));
  });
  return [
    ...[0, 1, 2].flatMap((node): Fault[] => [
      { at: 1, kind: 'pause', node },
      { at: AWAKE, kind: 'resume', node },
    ]),
    ...[3, 4].flatMap((node) => restart(node, 1, AWAKE)),
    ...links,
    ...Array.from({ length: crashes }, () =>
      restart(random.pick(servers), AWAKE + 0.5 + random.next() * random.pick([10, 80])),
    ).flat(),
  ];
}

/** Plays a story one term later, when every disk already holds a vote for the server that has won the first term. */
export function afterATerm(winner: number, story: readonly Fault[]): readonly Fault[] {
  return [
    { at: 1, kind: 'pause', node: winner },
    { at: AWAKE, kind: 'resume', node: winner },
    ...[1, 2].flatMap((offset) => restart((winner + offset) % 3, 1, AWAKE)),
    ...restart(winner, FIRST_TERM - 20),
    ...story.map((fault) => ({ ...fault, at: fault.at + FIRST_TERM })),
  ];
}

/** Server 2 can't run for the same term, because it has only just started. */
export function wakeUp(): readonly Fault[] {
  return [
    { at: 1, kind: 'pause', node: 0 },
    { at: 1, kind: 'pause', node: 1 },
    { at: AWAKE, kind: 'resume', node: 0 },
    { at: AWAKE, kind: 'resume', node: 1 },
    ...restart(2, 1, AWAKE),
  ];
}

/** Sets a link's latency, and makes half of its messages arrive twice. */
function link(from: number, to: number, latency: number): Fault {
  return { at: 1, kind: 'link', from, to, quality: { latency: [latency, latency], duplication: 0.5 } };
}

/** A crash, and the start that follows it. */
export function restart(node: number, crash: number, start = crash + 0.1): readonly Fault[] {
  return [
    { at: crash, kind: 'crash', node },
    { at: start, kind: 'restart', node },
  ];
}
