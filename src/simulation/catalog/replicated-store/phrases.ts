/** Words for the data and the operations of a store, with the labels of a scene. */
import { elementsOf, type StoreCommand, type Value } from '../../../engine/protocols/replicated-store/commands.ts';
import type { Failure } from '../../../engine/protocols/replicated-store/messages.ts';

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

/** A command, to follow a client's name: "sets price = 10". */
export function sayCommand(command: StoreCommand, label: Label): string {
  if (command.op === 'read') return `reads ${label(command.key)}`;
  const { op, key, value } = command;
  if (op === 'write') return `sets ${sayEntry(key, value, label)}`;
  if (op === 'increment') return `adds ${value} to ${label(key)}`;
  if (op === 'decrement') return `takes ${value} from ${label(key)}`;
  return `${op}s ${sayValue(key, value, label)}`;
}
