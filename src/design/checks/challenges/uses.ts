/** A mechanism in words, as it applies to a challenge's paths. */
import { formatNumber } from '../../../shared/util/numbers.ts';
import type { Component } from '../../drawing/model/model.ts';
import { MECHANISMS, tellMechanism, tellUse, type Use } from '../mechanisms.ts';
import type { Binding } from './binding.ts';
import { nameRoutes } from './routes.ts';

/**
 * A queue's limit is on what leaves it, and a limit that spares urgent work isn't a total.
 * @param subject the box that the sentence is about, which needn't be named again
 */
export function tellUseIn(binding: Binding, use: Use, subject?: Component): string {
  const { mechanism, box, value } = use;
  const isQueue = binding.stops.some(({ buffer }) => buffer === box);
  if (isQueue && mechanism === 'rate-limit') return `${box.name} drained at ${formatNumber(value)} req/s`;
  const passing = binding.routes.filter(({ stops }) => stops.some((stop) => stop.box === box && !stop.buffer));
  const limited = passing.filter(({ traffic }) => !binding.isUrgent(traffic));
  const isPartial = MECHANISMS[mechanism].sparesUrgentWork && limited.length > 0 && limited.length < passing.length;
  const phrase = box === subject ? tellMechanism(use) : tellUse(use);
  return isPartial && !isQueue ? `${phrase} for ${nameRoutes(limited)} only` : phrase;
}
