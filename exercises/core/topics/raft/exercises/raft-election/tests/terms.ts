/** Whatever kind of message brings a later term, a server adopts it and becomes a follower. */
import type { Grading } from 'dsim/grading';
import { change, failWith, gets, becomes } from './clues.ts';
import type { Delivery, History, Turn } from './history.ts';
import { say } from './messages.ts';

/** Milliseconds in which a server with a good disk can save a new term. */
const GRACE = 40;

/** Makes a check to call after every turn. */
export function adoptsLaterTerms(t: Grading, history: History): (turn: Turn) => void {
  /** For each server, this holds the delivery of a later term that the server has yet to adopt. */
  const news = new Map<number, Delivery>();
  return ({ node, now, before, after, got }) => {
    for (const [late, delivery] of news) {
      const { sent, now: at } = delivery;
      if (now - at <= GRACE) continue;
      const { role, term } = late === node ? before! : history.turnsOf(late).at(-1)!.after!;
      failWith(
        t,
        `Server ${late}, a ${role}, ${term < sent.term ? 'ignores a later term' : 'keeps its role in a later term'}. It gets ${say(sent)}, but ${term < sent.term ? `stays in term ${term}` : 'doesn’t become a follower'}.`,
        {
          expected: `follower, term ${sent.term}`,
          actual: `${role}, term ${term}`,
          hint: 'Compare the terms before anything else. In every role, a server adopts a later term from any kind of message, and becomes a follower.',
          clues: [
            becomes(history.roleChangeOf({ node: late, step: delivery.step - 1 }), 'an earlier term'),
            gets(delivery, 'brings a later term', 'cause'),
            change(delivery, `is still ${role} in term ${term}`, `not a follower of term ${sent.term}`, 'failure'),
          ],
        },
      );
    }
    const carried = (Object(got?.sent.message.content) as { term?: unknown }).term;
    if (got && before && carried === got.sent.term && carried > before.term && !news.has(node)) news.set(node, got);
    const term = news.get(node)?.sent.term ?? 0;
    // The server's own timeout may end first, so that it starts an election in that term.
    const isOver =
      !after ||
      after.term > term ||
      (after.term === term && (after.role === 'follower' || (!got && before?.term !== term)));
    if (isOver) news.delete(node);
  };
}
