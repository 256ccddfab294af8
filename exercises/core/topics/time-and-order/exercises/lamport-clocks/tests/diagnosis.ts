/** Tells from the calls around a wrong counter which decision is at fault. */
import type { Grading } from 'dsim/grading';
import { explainLoss, type Invocation, type Step } from './disk.ts';
import { HINTS } from './hints.ts';
import type { Event } from './life.ts';

/** A call that takes fewer milliseconds than this can't have waited for a whole sync. */
const SYNC = 0.999;

export function invocationOf({ kind, sent }: Pick<Event, 'kind' | 'sent'>): Invocation {
  return kind === 'tick' ? [kind] : [kind, { counter: sent, process: 1 }];
}

export function nameOf({ kind, sent }: Event): string {
  return kind === 'tick' ? 'tick()' : `receive() of counter ${sent}`;
}

/** A hint, and the call that it is about. */
interface Cause {
  readonly about: Event;
  readonly hint: string;
}

function about(event: Event, hint: string): Cause {
  return { about: event, hint };
}

/** @param own the counter before the event */
export function explainCounter(events: readonly Event[], event: Event, own: number, actual: number): Cause {
  const { kind, sent, during } = event;
  const isHigh = actual > Math.max(own, sent) + 1;
  const earlier = events.slice(0, events.indexOf(event));
  const previous = earlier.at(-1);
  const later = events.filter((each) => each.during === event);
  if (isHigh && later.length > 0)
    return later.some(({ counter = Infinity }) => counter < actual)
      ? about(
          event,
          `A call that began later got a lower counter. Does ${kind}() wait for something before it takes its number? Events count in the order of the calls.`,
        )
      : about(
          event,
          `Does ${kind}() read the counter again after its wait, when a later call has advanced it? Keep this event's number in a local variable before you wait.`,
        );
  const overtaken = previous?.during;
  if (!isHigh && overtaken && overtaken.until <= event.from)
    return about(
      overtaken,
      `Two earlier calls overlapped. When the first one, ${overtaken.kind}(), ends its wait, does it set the counter back to its own, older value?`,
    );
  if (!isHigh && during)
    return about(
      during,
      `It began while an earlier ${during.kind}() was waiting, and missed that event. Is the counter read before a wait, but updated only after it? Read and advance it in one step, before you wait.`,
    );
  if (Math.max(own, sent) >= 2 ** 31 - 1)
    return about(event, 'Small counters work. Is a counter cut to 32 bits, or limited in another way?');
  if (kind === 'receive') return about(event, receiptHint(own, sent, actual));
  if (previous && !isHigh)
    return about(
      previous,
      `The ${previous.kind}() before it returned ${own}. Does it also keep that value as the clock's counter, where tick() reads it?`,
    );
  return about(
    event,
    previous
      ? HINTS.tick
      : 'A new clock is at 0. tick() adds 1 first, and returns the new value. Only a restart may skip numbers.',
  );
}

export function receiptHint(own: number, sent: number, actual: number): string {
  if (actual > Math.max(own, sent) + 1)
    return own > 1 && actual === own + sent + 1
      ? 'That is the sum of the two counters, plus 1. Take the larger one instead.'
      : 'The counter advanced too far. Does receive() add 1 exactly once, after it takes the larger counter?';
  if (own === sent) return 'The two counters are equal here. Does receive() still add 1?';
  if (actual === sent && sent > own)
    return 'That is the counter of the message itself. Add 1 after you take the larger counter, not before.';
  if (actual === own && own > sent)
    return 'The counter didn’t move. A message with an old or repeated counter is still an event, so receive() adds 1 on every path.';
  if (own > sent)
    return 'The message is behind this clock, and turned it back. Start from the larger of the two numbers.';
  return `The message is ${sent - own} ahead, and the clock didn’t catch up. Start from the larger of the two numbers, however far apart they are.`;
}

/** @param lost an event that returned a counter that the last event of the history doesn't exceed */
export function explainReuse(
  t: Grading,
  process: number,
  history: readonly (Event | 'restart')[],
  lost: Event,
): string {
  const { kind, during, from, until } = lost;
  if (during && until === from)
    return `That ${kind}() returned at once, while an earlier call was still waiting for its sync. Does it treat a value as saved as soon as the sync begins? It has to wait until a sync that covers its counter has finished.`;
  if (during && until - from < SYNC)
    return `That ${kind}() began during an earlier call's sync, and returned too soon to have had its own. Does it share the running sync? A sync saves only what was set before it began.`;
  if (during)
    return `That ${kind}() overlapped with an earlier call. Was its counter written before the sync that it waited for began, and can the earlier call overwrite it with an older value?`;
  const steps = history.map((each): Step => (each === 'restart' ? each : invocationOf(each)));
  const index = history.indexOf(lost);
  return explainLoss(t, {
    className: 'LamportClock',
    values: [process],
    before: steps.slice(0, index),
    call: invocationOf(lost),
    after: steps.slice(index + 1),
    what: `a counter of at least ${lost.counter}`,
    number: lost.counter!,
    isOnlyNumber: true,
  });
}
