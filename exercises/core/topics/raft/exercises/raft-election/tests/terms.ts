/** Whatever kind of message brings a later term, a server adopts it and becomes a follower. */
import type { Grading } from 'dsim/grading';
import type { Delivery, History, Turn } from './history.ts';
import { say } from './messages.ts';

/** Milliseconds in which a server with a good disk can save a new term. */
const GRACE = 40;

/** Makes a check to call after every turn. */
export function adoptsLaterTerms(t: Grading, history: History): (turn: Turn) => void {
  /** By server, a later term that it has yet to follow. */
  const news = new Map<number, Delivery>();
  return ({ node, now, before, after, got }) => {
    for (const [late, { sent, now: at }] of news) {
      if (now - at <= GRACE) continue;
      const { role, term } = late === node ? before! : history.turnsOf(late).at(-1)!.after!;
      t.note(`Server ${late} gets a message of term ${sent.term} from server ${sent.node}.`, {
        node: late,
        at,
        isFailure: true,
      });
      t.expect.fail(
        `Server ${late}, a ${role}, gets ${say(sent)}, but ${term < sent.term ? `stays in term ${term}` : 'doesn’t become a follower'}.`,
        {
          expected: `follower, term ${sent.term}`,
          actual: `${role}, term ${term}`,
          hint: 'Compare the terms before anything else. In every role, a server adopts a later term from any kind of message, and becomes a follower.',
          at: 'RaftServer.onMessage',
        },
      );
    }
    const carried = (Object(got?.sent.message.content) as { term?: unknown }).term;
    if (got && before && carried === got.sent.term && carried > before.term && !news.has(node)) news.set(node, got);
    const term = news.get(node)?.sent.term ?? 0;
    // Its own timeout may end first, so that it runs for election in that term.
    const isOver =
      !after ||
      after.term > term ||
      (after.term === term && (after.role === 'follower' || (!got && before?.term !== term)));
    if (isOver) news.delete(node);
  };
}
