import type { MaelstromService } from './service.ts';
import { answer, type StoreContent } from './store.ts';

/** How many states a client can lag behind. */
const KEPT = 32;

/**
 * `seq-kv`: all changes have one order, but a client may see a past state, as long as it never goes back. A request
 * that wouldn't change that state, such as a write of a key's current value, takes effect in the past. All others take
 * effect now.
 */
export function sequentialStore(): MaelstromService {
  /** The last states, oldest first, and the number of the first one. */
  const states: StoreContent[] = [new Map()];
  let first = 0;
  const seen = new Map<number, number>();
  return {
    handle: (client, request, random) => {
      const newest = first + states.length - 1;
      const past = random.between(Math.max(first, seen.get(client) ?? 0), newest);
      const then = answer(states[past - first]!, request);
      if (!then.write) {
        seen.set(client, past);
        return then.body;
      }
      const latest = states.at(-1)!;
      const { body, write } = answer(latest, request);
      seen.set(client, newest);
      if (!write) return body;
      states.push(new Map(latest).set(write.key, write.value));
      seen.set(client, newest + 1);
      if (states.length > KEPT) {
        states.shift();
        first++;
      }
      return body;
    },
  };
}
