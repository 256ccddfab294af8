/** The words for a program on nodes, which a pack's simulations and its exercises write in the same form. */
import * as v from 'valibot';
import { text } from './parts.ts';

/** Names with a sentence each. */
function sentences(description: string) {
  return v.pipe(v.record(v.string(), text('A sentence.', 500)), v.description(description));
}

export const Roles = sentences('The values of the field "role" that nodes show, with what each one means.');
export const Fields = sentences(
  "The other fields that nodes show, with what each one holds. An exercise's pictures have only these fields, in this order.",
);
export const Messages = sentences(
  'The types of messages, with what each one says: "{sender} tells {receiver} {text}". A name in braces is a field of the message. In an exercise, "message" is the key for messages without a type.',
);
export const Prints = sentences(
  'First words of what the program logs, with what happens then: "{node} learns it". Scenarios wait for them as events.',
);
