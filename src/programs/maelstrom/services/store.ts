/**
 * Carries out a request to a key-value service. The services differ only in the state that a request sees.
 * https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md
 */
import { canonical } from '../json.ts';
import { ERROR, type Body } from '../protocol.ts';

/** Values by key. Keys may be any JSON, so their text is used. */
export type StoreContent = ReadonlyMap<string, unknown>;

export interface StoreReply {
  readonly body: Body;
  /** The key and value to write; left out if nothing changes. */
  readonly write?: { readonly key: string; readonly value: unknown };
}

export function answer(content: StoreContent, request: Body): StoreReply {
  const key = canonical(request['key']);
  const value = content.get(key);
  const isThere = content.has(key);
  switch (request['type']) {
    case 'read':
      return isThere ? { body: { type: 'read_ok', value } } : missing(key);
    case 'write':
      return { body: { type: 'write_ok' }, ...changeTo(request['value']) };
    case 'cas': {
      const { from, to, create_if_not_exists: creates } = request;
      if (!isThere && creates !== true) return missing(key);
      if (isThere && canonical(value) !== canonical(from))
        return error(ERROR.preconditionFailed, `current value ${canonical(value)} is not ${canonical(from)}`);
      return { body: { type: 'cas_ok' }, ...changeTo(to) };
    }
    default:
      return error(ERROR.notSupported, `this service knows read, write and cas, not ${canonical(request['type'])}`);
  }

  function changeTo(next: unknown): Pick<StoreReply, 'write'> {
    return isThere && canonical(value) === canonical(next) ? {} : { write: { key, value: next } };
  }
}

function missing(key: string): StoreReply {
  return error(ERROR.keyDoesNotExist, `key ${key} does not exist`);
}

export function error(code: number, text: string): StoreReply {
  return { body: { type: 'error', code, text } };
}
