/** Contexts that wrap other contexts. */
import type { Context } from './process.ts';

/** Returns the context with some members replaced. */
export function withOverrides<Message, Note>(
  context: Context<Message, Note>,
  changes: Partial<Context<Message, Note>>,
): Context<Message, Note> {
  const { node, size, random, store } = context;
  return {
    node,
    size,
    random,
    store,
    now: () => context.now(),
    send: (to, message) => context.send(to, message),
    setTimer: (name, delay) => context.setTimer(name, delay),
    cancelTimer: (name) => context.cancelTimer(name),
    note: (note) => context.note(note),
    ...changes,
  };
}
