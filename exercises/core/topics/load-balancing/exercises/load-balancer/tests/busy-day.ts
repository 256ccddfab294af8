/** Requests and new lists overlap with open requests, while servers break and recover. */
import type { Call, Draw, Grading, History } from 'dsim/grading';
import { Fleet } from './fleet.ts';

const SERVERS = ['a', 'b', 'c', 'd', 'e'] as const;

/**
 * Nothing may happen in the same millisecond in which a server is out for exactly ten seconds, since either side of that
 * moment is right. So requests begin at multiples of ten and end between them, and no two begin ten seconds apart.
 */
const GRAIN = 10;
const TAKES = { quick: 1, slow: 252, 'very slow': 904, 'back while it is ejected': 4_006, 'back after that': 10_158 };
const TIME_OUT = 10_000;

export function sendAtRandom(t: Grading): void {
  t.histories({ runs: 90, steps: 20, run });
}

function run(t: Grading, history: History): void {
  const all = SERVERS.slice(0, history.random.pick([2, 3, 4, 5, 1]));
  let members: readonly string[] = history.random.chance(0.05) ? [] : all;
  const broken = new Set<string>(all.slice(0, history.random.integer(4)));
  const fleet = new Fleet(t, members);
  fleet.treat = (server) => {
    const what = history.pick('slow', 'very slow', 'back while it is ejected', 'back after that', 'surprise');
    return what === 'surprise'
      ? { fails: !broken.has(server), takes: TAKES.quick }
      : { fails: broken.has(server), takes: TAKES[what ?? 'quick'] };
  };
  const request = history.random.pick([undefined, 'GET /']);
  const times = new Set<number>();
  const send = (requests: number): readonly Call[] => {
    while (times.has(t.now - TIME_OUT)) t.advance(GRAIN);
    times.add(t.now);
    return Array.from({ length: requests }, () => fleet.send(request));
  };
  const update = (servers: readonly string[]): void => void fleet.update((members = servers));
  const some = (random: Draw, share: number): readonly string[] => all.filter(() => random.chance(share));
  history.play({
    actions: {
      send: () => send(1),
      'several at once': (random) => send(random.pick([2, 3, 7])),
      'new list'(random) {
        const gone = some(random, 0.3);
        const servers = all.filter((server) => !gone.includes(server));
        update(random.chance(0.5) ? servers.toReversed() : servers);
      },
      'leave and return'(random) {
        const before = members;
        const staying = some(random, 0.3);
        update(before.filter((server) => staying.includes(server)));
        update(before);
      },
      'break or recover'(random) {
        const server = random.pick(all as [string, ...string[]]);
        if (!broken.delete(server)) broken.add(server);
      },
    },
    pauses: [10_100, 4_000, 700, 9_900],
    grain: GRAIN,
  });
  // Where these requests go shows what the balancer believes about each server.
  t.advance(GRAIN - (t.now % GRAIN));
  send(members.length + 1);
}
