import type { Grading } from 'dsim/grading';
import { Books } from './books.ts';

/**
 * Plays a directed example on a machine of its own. Each one adds a single decision to those before it, which is why its
 * hint can name that decision. So their order matters.
 */
export function playExample(
  t: Grading,
  { rate = 2, burst = 20, start = 1_000_000 },
  play: (books: Books) => unknown,
): void {
  t.seeds(1, (t) => {
    const books = new Books(t, rate, burst, start);
    books.checksWaits = false;
    play(books);
  });
}
