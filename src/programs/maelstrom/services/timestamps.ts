import { ERROR } from '../protocol.ts';
import type { MaelstromService } from './service.ts';
import { error } from './store.ts';

/** `lin-tso`: hands out increasing numbers. */
export function timestamps(): MaelstromService {
  let next = 0;
  return {
    handle: (_, { type }) =>
      type === 'ts' ? { type: 'ts_ok', ts: next++ } : error(ERROR.notSupported, 'this service knows only ts').body,
  };
}
