/** Words for the errors and the messages of a store, as short as pictures need them. */
import type { Failure, StoreMessage } from './model/messages.ts';
import { sayEntry } from './model/phrases.ts';
import type { MessageLook } from '../../kit/views/cluster-wires.ts';

export { sayCommand, sayEntry, sayValue } from './model/phrases.ts';

type Label = (word: string) => string;

/** What a client is told when its operation fails. */
export const ERRORS: Readonly<Record<Failure, string>> = {
  'no-leader': 'error: no leader',
  'not-everywhere': 'error: replica missing',
  conflict: 'error: conflict',
  'no-majority': 'error: no majority',
  'no-quorum': 'error: no quorum',
  'no-answer': 'timeout',
};

/** A message between replicas; undefined if a picture leaves it out. */
export function describePeerMessage(message: StoreMessage, label: Label): MessageLook | undefined {
  switch (message.type) {
    case 'replicate': {
      const last = message.writes.at(-1);
      if (!last) return { label: 'heartbeat', kind: 'routine' };
      return { label: `replicate ${sayEntry(last.key, last.value, label)}`, kind: 'request' };
    }
    case 'store':
    case 'stand-in':
      return { label: `store ${sayEntry(message.key, message.value, label)}`, kind: 'request' };
    case 'merge':
      if (message.isComparison) return undefined;
      return { label: `replicate ${Object.keys(message.states).map(label).join(', ')}`, kind: 'request' };
    case 'query':
    case 'claim':
      return { label: `latest ${label(message.key)}?`, kind: 'request' };
    case 'forward':
    case 'pass-on':
      return { label: `forward ${message.command.op}`, kind: 'request' };
    case 'campaign':
      return { label: 'vote for me?', kind: 'request' };
    case 'vote':
      return { label: message.granted ? 'vote' : 'no vote', kind: 'reply' };
    case 'check':
      return { label: 'cache current?', kind: 'request' };
    case 'checked':
      return { label: message.isLatest ? 'current' : 'stale', kind: 'reply' };
    case 'found':
      return { label: 'my version', kind: 'reply' };
    case 'stored':
    case 'confirm':
    case 'accepted':
      return { label: 'stored', kind: 'reply' };
    default:
      return undefined;
  }
}
