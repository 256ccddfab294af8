/** Whatever kind of message brings a later term, it ends a candidacy or a leadership. */
import type { Grading, SimulationEvent } from 'dsim/grading';

/** Milliseconds in which a server with a good disk can save a new term. */
const GRACE = 40;

type Servers = ReadonlyMap<number, { readonly role: string; readonly term: number }>;

/** Makes a check to call after every event. */
export function adoptsLaterTerms(t: Grading): (now: number, events: readonly SimulationEvent[], up: Servers) => void {
  const news = new Map<
    number,
    { readonly from: number; readonly term: number; readonly at: number; readonly text: string }
  >();
  return (now, events, up) => {
    for (const { kind, node, message } of events) {
      const server = up.get(node);
      if (kind !== 'deliver' || !message || !server || server.role === 'follower' || news.has(node)) continue;
      const { from } = message;
      const term = up.get(from)?.term ?? 0;
      if (term > server.term && (Object(message.content) as { term?: unknown }).term === term)
        news.set(node, { from, term, at: now, text: JSON.stringify(message.content) });
    }
    for (const [node, { from, term, at, text }] of news) {
      const server = up.get(node);
      if (!server || server.term >= term) news.delete(node);
      else if (now - at > GRACE) {
        t.note(`Server ${node} gets a message of term ${term} from server ${from}.`, { node, at, isFailure: true });
        t.expect.fail(`Server ${node}, a ${server.role}, gets ${text}, but stays in term ${server.term}.`, {
          expected: `follower, term ${term}`,
          actual: `${server.role}, term ${server.term}`,
          hint: 'Compare the terms before anything else. In every role, a server adopts a later term from any kind of message, and becomes a follower.',
          at: 'RaftServer.onMessage',
        });
      }
    }
  };
}
