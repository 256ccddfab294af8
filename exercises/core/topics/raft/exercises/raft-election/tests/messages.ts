/** Learners make up their own messages. These functions read what most formats have in common. */
import type { Sending } from './history.ts';

export function say({ message }: Sending): string {
  return JSON.stringify(message.content);
}

/** The same for all messages of one kind. */
export function shapeOf(sent: Sending): string {
  return say(sent).replace(/-?\d+|true|false|null/g, '');
}

/** The term that a message carries, or else that of its sender. */
export function termOf(sent: Sending): number {
  const { term } = Object(sent.message.content) as { term?: unknown };
  return typeof term === 'number' ? term : sent.term;
}

export function isRefusal(sent: Sending): boolean {
  const text = say(sent);
  return /(granted|"grant|"ok|"success|"yes)":false|:"(no"|refus|reject|den[iy])/i.test(text) && !text.includes('true');
}
