/** Examples with a clock that goes back, or starts at an unusual time. */
import type { Grading } from 'dsim/grading';
import { Books } from './books.ts';
import { playExample } from './example.ts';

export function checkClockChanges(t: Grading): void {
  playExample(t, {}, (books) =>
    books.take('ann', 10).pass(-2_000).expectBalance('After the clock jumped backward by 2,000 ms', {
      fewer: 'The elapsed time is negative here. Does that take tokens away, or reject the request? Treat it as 0.',
      more: 'The elapsed time is negative here. Do you take its absolute value, or reset the bucket? Treat it as 0.',
      endless:
        'Each request seems to earn those 2,000 ms again. Do you store the raw clock as the bucket’s timestamp, but refill up to the latest time? Use the latest time for both.',
    }),
  );
  for (const [cost, outcome] of [
    [1, 'was allowed'],
    [20, 'was rejected'],
  ] as const)
    playExample(t, {}, (books) =>
      books
        .take('ann', 10)
        .pass(-2_000)
        .take('ann', cost)
        .pass(2_600)
        .expectBalance(
          `After the clock jumped backward by 2,000 ms, a request ${outcome}, and the clock advanced by 2,600 ms`,
          'Only 600 ms are new. Does that request move the bucket’s timestamp back, so that the same time is credited twice?',
        ),
    );
  playExample(t, {}, (books) =>
    books
      .empty()
      .pass(2_100)
      .take('ann', 20)
      .pass(-2_000)
      .expectBalance(
        'After 2,100 ms of refilling, a rejected request, and a clock that jumped backward by 2,000 ms',
        'Tokens that had come in must stay. Do you remember the latest time at a rejected request, too?',
      ),
  );
  playExample(t, { start: 0 }, (books) =>
    books
      .empty()
      .pass(2_100)
      .expectBalance('2,100 ms after the bucket was emptied at time 0', 'Do you treat a timestamp of 0 as missing?'),
  );
  playExample(t, { start: Date.UTC(2030, 0, 1) }, (books) =>
    books
      .empty()
      .pass(2_100)
      .expectBalance(
        '2,100 ms after the bucket was emptied in the year 2030',
        'Do you keep the time in a type with too few digits?',
      ),
  );
  playExample(t, {}, (books) =>
    books
      .empty()
      .pass(-60_000)
      .take('bob')
      .expectBalance(
        'After the clock jumped backward by a minute and another client made a request',
        'Can another client’s request refill or evict this bucket while the clock is behind?',
      ),
  );
  playExample(t, {}, (books) =>
    books
      .empty()
      .pass(-60_000)
      .take()
      .pass(60_600)
      .expectBalance(
        'After the clock jumped backward by a minute and then advanced by 60,600 ms',
        'Only 600 ms are new. Do the refill and the eviction both go by the latest time that you have seen?',
      ),
  );
  new Books(t, 10, 10).empty().pass(-2_000).take().expectOneBurst('bob');
}
