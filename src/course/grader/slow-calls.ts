/** Notices a call that may never return, long before the time limit ends it. */
import type { LoggedCall } from './call-log.ts';
import { SLOW_CALL_SECONDS } from './limits.ts';
import { isMeasured } from './time-limit.ts';

interface WatchedChild {
  currentCall(): LoggedCall | undefined;
  /** The processor time that the child and its program have used, in seconds. */
  usedTime(): Promise<number>;
  isBlocked(): Promise<boolean>;
}

const LOOK_SECONDS = 0.5;
/** On a busy machine, a call may only be waiting for a processor. So it also has to have used this much of one. */
const PROCESSOR_SECONDS = 1;

/**
 * Calls back with the method once a call has become slow, and with undefined when that call or the watch has ended.
 * @returns stops watching
 */
export function watchCalls(child: WatchedChild, onChange: (method: string | undefined) => void): () => void {
  let isWatched = true;
  let isReported = false;
  let seen: { readonly serial: number; seconds: number; usedBefore?: number } | undefined;
  const withdraw = (): void => {
    if (isReported) onChange(undefined);
    isReported = false;
  };
  const look = async (): Promise<void> => {
    const call = child.currentCall();
    if (!call || call.serial !== seen?.serial) {
      seen = call && { serial: call.serial, seconds: 0 };
      return withdraw();
    }
    if (isReported) return;
    seen.seconds += LOOK_SECONDS;
    seen.usedBefore ??= await child.usedTime();
    if (seen.seconds < SLOW_CALL_SECONDS) return;
    const hadProcessor = !isMeasured || (await child.usedTime()) - seen.usedBefore >= PROCESSOR_SECONDS;
    isReported = (hadProcessor || (await child.isBlocked())) && isWatched;
    if (isReported) onChange(call.method);
  };
  const lookLater = (): NodeJS.Timeout =>
    setTimeout(() => void look().then(() => isWatched && (timer = lookLater())), LOOK_SECONDS * 1_000);
  let timer = lookLater();
  return () => {
    isWatched = false;
    clearTimeout(timer);
    withdraw();
  };
}
