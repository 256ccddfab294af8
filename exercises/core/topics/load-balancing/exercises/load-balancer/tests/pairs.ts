/** Tests two disturbances at once, while a server breaks, is out twice, and recovers. */
import type { Grading } from 'dsim/grading';
import { Fleet } from './fleet.ts';

/** In each round, b fails (`F`) or works (`S`). After one in lower case, its ten seconds pass. */
const ROUNDS = 'FFfFfSFFS';
/** As in busy-day.ts, requests begin at multiples of ten and end between them. */
const TAKES = { slow: 32, 'back while it is ejected': 4_004, 'back after that': 10_156 } as const;

export function disturbInPairs(t: Grading): void {
  t.pairs({
    runs: 500,
    run(t, disturb) {
      const fleet = new Fleet(t, ['a', 'b', 'c']);
      let servers = ['a', 'b', 'c'];
      const broken = new Set<string>();
      for (const round of ROUNDS) {
        const change = disturb.pick('b returns', 'c leaves', 'c breaks', 'new order', 'b surprises');
        if (change === 'b returns') fleet.update(servers.filter((server) => server !== 'b'));
        if (change === 'c leaves') servers = servers.filter((server) => server !== 'c');
        if (change === 'new order') servers = servers.toReversed();
        if (change === 'c breaks') broken.add('c');
        else if (change && change !== 'b surprises') fleet.update(servers);
        const fails = (round.toUpperCase() === 'F') !== (change === 'b surprises');
        fleet.treat = (server) => {
          if (server !== 'b') return { fails: broken.has(server), takes: 1 };
          const delay = disturb.pick('slow', 'back while it is ejected', 'back after that');
          return { fails, takes: delay ? TAKES[delay] : 1 };
        };
        // Four requests are enough for each server to get one, even if it still has an old one open.
        for (let request = 0; request < 4; request++) fleet.send();
        t.advance(round === round.toUpperCase() ? 20 : 10_100);
      }
    },
  });
}
