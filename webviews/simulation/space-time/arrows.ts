/** The path of a message in the diagram. */
import type { Point } from '../../kit/pictures/geometry.ts';
import { NONE, type Columns } from './columns.ts';
import { acrossOf, alongOf, type Viewport } from './viewport.ts';

type Fate = 'delivered' | 'lost' | 'flying';

export interface MessageArrow {
  readonly send: number;
  readonly fate: Fate;
  /** The ends, each as a pair of coordinates: along and across. */
  readonly from: readonly [along: number, across: number];
  readonly to: readonly [along: number, across: number];
}

/** A message that was lost as soon as it was sent is drawn up to this share of its path. */
const LOST_AT_ONCE = 0.4;

/**
 * The arrow of a message in the diagram.
 * @param present the latest known moment. Messages in flight are drawn up to where they are then
 */
export function arrowOf(columns: Columns, view: Viewport, send: number, present: number): MessageArrow {
  const sentAt = columns.timeOf(columns.originOf(send));
  const from: MessageArrow['from'] = [alongOf(view, sentAt), acrossOf(view, columns.lineOf(send))];
  const target = acrossOf(view, columns.targetOf(send));
  const end = columns.endOf(send);
  if (end !== NONE && columns.wayOf(end) === 'arrives')
    return { send, fate: 'delivered', from, to: [alongOf(view, columns.timeOf(end)), target] };
  const arrival = columns.arrivalOf(send);
  const whole = Math.max(1, arrival - sentAt);
  const lostAt = end === NONE ? present : columns.timeOf(end);
  const share = Math.min(1, Math.max(0, (lostAt - sentAt) / whole));
  const reached = end !== NONE && share === 0 ? LOST_AT_ONCE : share;
  const arrives = alongOf(view, arrival);
  return {
    send,
    fate: end === NONE ? 'flying' : 'lost',
    from,
    to: [from[0] + (arrives - from[0]) * reached, from[1] + (target - from[1]) * reached],
  };
}

/** Lets the shared geometry work on coordinates along and across. */
export const toPoint = ([x, y]: MessageArrow['to']): Point => ({ x, y });
