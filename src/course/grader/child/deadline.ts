import { createContext, Script } from 'node:vm';
import { TimeUp } from '../realm/time-up.ts';

const script = new Script('work()');
const context = createContext({ work: undefined });

/**
 * Runs synchronous work until it ends, the time is over or the process is interrupted.
 * @param seconds null for no limit
 * @throws TimeUp
 */
export function withDeadline(work: () => void, seconds: number | null): void {
  if (seconds === null) return work();
  try {
    context['work'] = work;
    script.runInContext(context, {
      timeout: Math.max(1, Math.ceil(seconds * 1_000)),
      breakOnSigint: true,
    });
  } catch (error) {
    const { code } = (error ?? {}) as { readonly code?: unknown };
    throw code === 'ERR_SCRIPT_EXECUTION_TIMEOUT' || code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED'
      ? new TimeUp('The work timed out.')
      : error;
  } finally {
    context['work'] = undefined;
  }
}
