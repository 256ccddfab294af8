/** Where strict priority can act. It only reorders work that is still waiting, in a line that both operations share. */
import type { Component } from '../../drawing/model/model.ts';
import { serviceNamed } from '../../drawing/reading/services.ts';
import type { Use } from '../mechanisms.ts';
import { chainTo, type Stop } from './routes.ts';

/** The paths of a challenge, with what it states about their boxes. */
interface Lines {
  readonly stops: readonly Stop[];
  /** Whether work waits at a box for its capacity or its threads. */
  hasLine(box: Component): boolean;
  /** Whether the challenge lets a box serve urgent work first. */
  mayReorder(box: Component): boolean;
}

/** Why a box can't serve urgent work first. It's empty if the challenge forbids that, and undefined if the box can. */
export function explainFixedOrder(lines: Lines, box: Component): string | undefined {
  const { stops } = lines;
  const passing = stops.filter((stop) => stop.box === box);
  if (!lines.mayReorder(box)) return '';
  if (passing.length < 2) return 'Only one operation passes that box, so it has nothing to put first.';
  if (stops.some(({ buffer }) => buffer === box))
    return isFifo(box)
      ? `Messages leave ${box.name} in the order in which they came. Draw a second queue for the urgent ones.`
      : undefined;
  const [shared, ...others] = new Set(passing.map(({ buffer }) => buffer));
  if (others.length > 0 && box.role === 'server') return undefined;
  if (shared && others.length === 0)
    return `The work waits in ${shared.name}, and only gets here in the order in which it leaves that queue.`;
  // A dispatcher holds work back until the box that it calls has room.
  const callees =
    box.role === 'server' ? stops.filter(({ caller }) => caller?.box === box).map((stop) => stop.box) : [];
  const holdsWork = [box, ...callees].some((each) => lines.hasLine(each) && lines.mayReorder(each));
  return holdsWork ? undefined : 'No work waits there, so it has nothing to reorder.';
}

/**
 * Whether a box's line serves urgent work first. In a run, callers have no limit that wasn't stated, so the work that
 * would wait at a box with priority lines up at the boxes behind it, as far as the next queue.
 */
export function servesUrgentFirst(binding: Lines & { readonly uses: readonly Use[] }, box: Component): boolean {
  const hasPriority = (stop: Stop): boolean =>
    binding.uses.some((use) => use.mechanism === 'priority' && use.box === stop.box);
  const isOrdered = (stop: Stop): boolean => {
    const chain = chainTo(stop);
    const from = chain.findLastIndex(hasPriority);
    return from >= 0 && !chain.slice(from + 1).some((each) => binding.stops.some(({ buffer }) => buffer === each.box));
  };
  return binding.mayReorder(box) && binding.stops.some((stop) => stop.box === box && isOrdered(stop));
}

/** A log and SQS have no priorities, unlike a broker such as RabbitMQ or a table that is polled. */
function isFifo({ role, kind, label }: Component): boolean {
  return role === 'pub/sub' || kind === 'log' || (kind === 'queue' && serviceNamed(label, kind) !== undefined);
}
