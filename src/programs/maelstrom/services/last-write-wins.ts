import type { MaelstromService } from './service.ts';
import { answer } from './store.ts';

const REPLICAS = 5;

interface Written {
  readonly value: unknown;
  /** The number of writes that the writer knew of, and the writer's own number, which breaks ties. */
  readonly at: number;
  readonly by: number;
}

/**
 * `lww-kv`: five replicas answer independently, and each request reaches a random one. Now and then, one sends another
 * its contents, and the later of two values wins. So acknowledged writes get lost, and reads go back in time.
 */
export function lastWriteWinsStore(): MaelstromService {
  const replicas = Array.from({ length: REPLICAS }, () => ({ clock: 0, entries: new Map<string, Written>() }));
  return {
    handle: (_, request, random) => {
      const from = random.pick(replicas)!;
      const to = random.pick(replicas)!;
      to.clock = Math.max(to.clock, from.clock);
      for (const [key, entry] of from.entries) if (isLater(entry, to.entries.get(key))) to.entries.set(key, entry);

      const by = random.integer(REPLICAS);
      const replica = replicas[by]!;
      const content = new Map([...replica.entries].map(([key, { value }]) => [key, value]));
      const { body, write } = answer(content, request);
      if (write) replica.entries.set(write.key, { value: write.value, at: ++replica.clock, by });
      return body;
    },
  };
}

function isLater(one: Written, other: Written | undefined): boolean {
  return !other || one.at > other.at || (one.at === other.at && one.by > other.by);
}
