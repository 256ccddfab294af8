/** Tests two disturbances between the requests of one client. */
import type { Grading } from 'dsim/grading';
import { Books } from './books.ts';

export function disturbInPairs(t: Grading): void {
  t.pairs({
    runs: 400,
    run(t, disturb) {
      const books = new Books(t, 10, 4);
      let strangers = 0;
      for (const cost of [3, 2, 1, 3, 1]) {
        // Ann's request comes right before each jump, so a limiter with a clock for each client has seen the latest
        // time.
        books.take('ann', cost);
        const what = disturb.pick(
          'small correction',
          'large correction',
          'pause',
          'long pause',
          'crowd',
          'large request',
        );
        if (what === 'small correction') books.pass(-150);
        if (what === 'large correction') books.pass(-1_000);
        if (what === 'pause') books.pass(books.untilFull - 60);
        if (what === 'long pause') books.pass(1_100);
        if (what === 'large request') books.take('ann', 4);
        for (let others = what === 'crowd' ? 5 : 1; others > 0; others--) books.take(`stranger-${++strangers}`);
        books.expectOneBurst(`stranger-${++strangers}`);
        books.take('ann', 1);
        books.pass(50);
      }
    },
  });
}
