/** Examples of which buckets are evicted, and when. */
import type { Grading } from 'dsim/grading';
import { Books } from './books.ts';
import { playExample } from './example.ts';

export function checkEviction(t: Grading): void {
  playExample(t, {}, (books) =>
    books
      .take()
      .pass(3_600_000)
      .take('bob')
      .expectSize(
        'Does every take() evict idle clients, also for a new caller? Judge them by the time since their last request, because a stored balance is out of date.',
      ),
  );
  playExample(t, {}, (books) =>
    books
      .take()
      .pass(11_000)
      .take('bob')
      .expectSize(
        'An idle client is gone after an hour, but not yet now. Is your limit 1000 × burst / rate milliseconds, and do you check it at every request?',
      ),
  );
  playExample(t, {}, (books) =>
    books
      .take()
      .pass(6_000)
      .take('bob')
      .pass(5_000)
      .take('cy')
      .expectSize('Do you sweep only now and then, or does a sweep renew the timestamps of other clients?'),
  );
  playExample(t, {}, (books) =>
    books
      .take()
      .pass(6_000)
      .take('bob')
      .pass(5_000)
      .take('bob')
      .expectSize('The last request came from a known client. Do you evict only when you add a new one?'),
  );
  playExample(t, {}, (books) =>
    books
      .take()
      .pass(6_000)
      .empty('bob')
      .pass(5_000)
      .take('bob', 20)
      .expectSize('The last request was rejected. Do you return before you evict?'),
  );
  playExample(t, {}, (books) =>
    books
      .take()
      .pass(4_000)
      .take('bob')
      .pass(6_600)
      .take('cy')
      .pass(4_000)
      .take('dan')
      .expectSize('An earlier request did evict a client. Do you sweep only at intervals? Every request has to.'),
  );
  for (const cost of [16, 20])
    playExample(t, {}, (books) =>
      books
        .empty()
        .take('bob')
        .pass(9_000)
        .take('ann', cost)
        .pass(2_000)
        .take('cy')
        .expectSize(
          `The oldest client came back${cost === 20 ? ' and was rejected' : ''}, and a newer one is idle. If your sweep stops at the first active client, do you move a client to the end whenever you update its timestamp?`,
        ),
    );
  playExample(t, { rate: 3, burst: 10 }, (books) => books.empty().pass(3_332).take('bob').expectSize().take('ann', 10));
  playExample(t, {}, (books) => books.empty().pass(9_100).take('ann', 18).pass(2_000).take('bob').expectSize());
  playExample(t, { rate: 10, burst: 5 }, (books) => {
    for (let client = 0; client < 2_000; client++) books.pass(1).take(`10.0.${client >> 8}.${client & 255}`);
    books.expectSize('Is your limit exactly 1000 × burst / rate milliseconds, and do you check it at every request?');
    expectAllEvicted(books);
  });
}

export function checkManyClients(t: Grading): void {
  const books = new Books(t, 1, 10).empty();
  for (let client = 0; client < 2_500; client++) t.untold(() => books.take(`client-${client}`));
  t.note('2,500 other clients make one request each.');
  expectAllEvicted(books.pass(500).take().expectSize());
  t.seeds(1, (t) => {
    // This bucket takes more than a day to fill up.
    const slow = new Books(t, 0.0001, 10).empty();
    for (let client = 0; client < 1_200; client++) t.untold(() => slow.take(`client-${client}`));
    t.note('1,200 other clients make one request each.');
    slow
      .pass(50 * 60_000)
      .take('bob')
      .take();
  });
}

function expectAllEvicted(books: Books): void {
  books
    .pass(2 * books.untilFull)
    .take()
    .expectSize('Many clients became idle together. Do you evict all of them, or only a limited number per request?');
}
