/** Races two different calls. */
import type { Call, Grading } from 'dsim/grading';

/** Runs two calls concurrently, and returns them in the order of its arguments. */
export type Race = <One, Other>(one: () => Call<One>, other: () => Call<Other>) => readonly [Call<One>, Call<Other>];

/** Tries the interleavings with each call as the first, because only the first one is paused while the other runs. */
export function inBothOrders(t: Grading, body: (t: Grading, race: Race) => void): void {
  t.interleavings((t, concurrently) => body(t, (one, other) => concurrently(() => [one(), other()])));
  t.interleavings((t, concurrently) =>
    body(t, (one, other) => {
      const [first, second] = concurrently(() => [other(), one()]);
      return [second, first];
    }),
  );
}
