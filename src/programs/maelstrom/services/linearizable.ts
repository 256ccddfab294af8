import type { MaelstromService } from './service.ts';
import { answer } from './store.ts';

/** `lin-kv`: every request meets the latest state. */
export function linearizableStore(): MaelstromService {
  const content = new Map<string, unknown>();
  return {
    handle: (_, request) => {
      const { body, write } = answer(content, request);
      if (write) content.set(write.key, write.value);
      return body;
    },
  };
}
