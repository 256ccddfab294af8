/** A service that handles requests one at a time, at 100 req/s, even if their callers have stopped waiting. */
import type { Grading, Ref } from 'dsim/grading';
import { addNote, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { clockOf, createRetrier } from './server.ts';

const SERVICE_TIME = 10;
const TIMEOUT = 1000;
const SECOND = 1000;
const PER_SECOND = 70;

interface Storm {
  /** The share of the calls in the last five seconds that got an answer. */
  readonly answered: number;
  /** The average number of attempts per call in those five seconds. */
  readonly attemptsPerCall: number;
  readonly stall: Found;
}

/** Makes 70 calls a second for half a minute. The service stalls from second 5 to second 8. */
export function runStorm(t: Grading): Storm {
  const retrier = createRetrier(t, { attempts: 4, base: 50, cap: 400, tokens: 100, perRetry: 10, perSuccess: 1 });
  let free = 0;
  let attempts = 0;
  const send = (): Ref => {
    attempts++;
    free = Math.max(free, t.now) + SERVICE_TIME;
    const wait = free - t.now;
    return wait > TIMEOUT ? t.failAfter(TIMEOUT, 'no answer') : t.after(wait, { status: 200 });
  };
  const server = t.callback(send, { service: 'Server' });
  const calls = [];
  let stall: Found;
  for (let second = 0; second < 30; second++) {
    if (second === 5) {
      free = Math.max(free, t.now) + 3 * SECOND;
      stall = addNote(t, 'The service stops for 3 seconds.');
    }
    if (second === 25) attempts = 0;
    for (let call = 0; call < PER_SECOND; call++) {
      calls.push(retrier.object.start('call', server, { isIdempotent: true, deadline: clockOf(t) + 10 * SECOND }));
      t.advance(SECOND / PER_SECOND);
    }
  }
  const last = 5 * PER_SECOND;
  t.advance(TIMEOUT);
  const answered = calls.slice(-last).filter(({ state }) => state === 'returned').length;
  return { answered: answered / last, attemptsPerCall: attempts / last, stall };
}
