/** Words for the data and the operations of a store, with the labels of a scene. */
import { elementsOf, type StoreCommand, type Value } from '../../../engine/protocols/replicated-store/commands.ts';
import type { Failure, StoreMessage } from '../../../engine/protocols/replicated-store/messages.ts';
import type { MessageLook } from '../kit/views/cluster-wires.ts';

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

/** A value of a key. A scene can name one: `label x1 "book"` stands for the value 1 of x. */
export function sayValue(key: string, value: Value, label: Label): string {
  if (value === null) return 'nothing';
  if (typeof value === 'string') {
    const elements = elementsOf(value).map((element) => sayValue(key, element, label));
    return `{${elements.join(', ')}}`;
  }
  const word = `${key}${value}`;
  return label(word) === word ? String(value) : label(word);
}

/** "price = 10" */
export function sayEntry(key: string, value: Value, label: Label): string {
  return `${label(key)} = ${sayValue(key, value, label)}`;
}

/** A command as a request, "set price = 10", or with an ending to follow a name: "sets price = 10". */
export function sayCommand(command: StoreCommand, label: Label, ending: '' | 's' = ''): string {
  if (command.op === 'read') return `read${ending} ${label(command.key)}`;
  const { op, key, value } = command;
  if (op === 'write') return `set${ending} ${sayEntry(key, value, label)}`;
  const verb = { increment: 'add', decrement: 'subtract', add: 'add', remove: 'remove' }[op];
  return `${verb}${ending} ${sayValue(key, value, label)}`;
}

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
