/** The mechanisms that a candidate can add to a drawing, and those that its labels and settings already state. */
import { MECHANISM_IDS, type MechanismId } from '../../../shared/contract/challenge.ts';
import { formatNumber } from '../../../shared/util/numbers.ts';
import { parseNumber } from '../../../shared/util/quantity.ts';
import { affirms, clausesOf } from '../../drawing/model/mentions.ts';
import type { Component, DesignModel } from '../../drawing/model/model.ts';
import { quantityIn } from '../../drawing/reading/quantities.ts';
import { parseValue } from '../../drawing/reading/values.ts';
import { duration } from '../../report/words.ts';

/** A mechanism at a box. One that guards calls is at their callee. */
export interface Use {
  readonly mechanism: MechanismId;
  readonly box: Component;
  /** 1 if it has no number. A timeout is in microseconds. */
  readonly value: number;
}

interface Mechanism {
  readonly label: string;
  readonly where: string;
  /** A target box, the calls to one, or any box on a path. */
  readonly target: 'target' | 'call' | 'path';
  readonly unit?: string;
  /** How a label names it, if it is no setting. */
  readonly words?: readonly string[];
  readonly cost: string;
}

/** Buckets that aren't the parts of a key. */
const OTHER_BUCKETS = /\b(?:token|leaky|time|minute|hour|hourly|s3)[ -]buckets?/gi;

const CALLS = { where: 'On calls to', target: 'call' } as const;
const ANYWHERE = { where: 'At', target: 'path' } as const;

export const MECHANISMS: Readonly<Record<MechanismId, Mechanism>> = {
  servers: {
    label: 'Scale out',
    where: 'At',
    target: 'target',
    unit: 'servers or shards',
    cost: 'You pay for the servers between peaks too.',
  },
  split: {
    label: 'Split or copy the hot key',
    where: 'In',
    target: 'target',
    unit: 'keys',
    words: ['split', 'salt', 'salted', 'bucket', 'suffix', 'sharded counter'],
    cost: 'Whatever needs the whole value has to visit every key.',
  },
  batch: {
    ...CALLS,
    label: 'Batch',
    unit: 'requests in one call',
    words: ['batch', 'batches', 'batched'],
    cost: 'Requests wait for their batch, and a crash affects all of them.',
  },
  'local-copy': {
    ...ANYWHERE,
    label: 'In-process cache',
    words: ['local cache', 'local copy', 'in process', 'near cache', 'local evaluation'],
    cost: 'Each server can serve stale data until its copy is refreshed.',
  },
  'rate-limit': {
    ...ANYWHERE,
    label: 'Rate limit',
    unit: 'req/s',
    words: ['admit', 'admission', 'waiting room', 'paced', 'rate limited', 'throttled'],
    cost: 'What exceeds the rate limit waits or is rejected.',
  },
  priority: {
    ...ANYWHERE,
    label: 'Strict priority',
    words: ['strict priority', 'priority queue', 'by priority'],
    cost: 'Low-priority work can starve.',
  },
  timeout: { ...CALLS, label: 'Timeout', unit: 'ms', cost: 'A call that times out may still take effect.' },
  breaker: { ...CALLS, label: 'Circuit breaker', cost: 'An open breaker also rejects calls that would succeed.' },
  bulkhead: {
    ...CALLS,
    label: 'Bulkhead',
    unit: 'concurrent calls in total',
    words: ['bulkhead'],
    cost: 'Calls beyond the bulkhead fail, even while threads are idle.',
  },
  fallback: {
    ...CALLS,
    label: 'Fallback',
    words: ['fallback', 'falls back', 'fail open', 'fails open'],
    cost: 'Users get a degraded answer, from code that rarely runs.',
  },
  'non-blocking': {
    ...ANYWHERE,
    label: 'Non-blocking I/O',
    cost: 'Waiting requests still hold memory and sockets, which this run doesn’t limit.',
  },
};

/** The number that was typed for a mechanism. Undefined unless the mechanism can have it. */
export function parseAmount(mechanism: MechanismId, typed: string): number | undefined {
  if (MECHANISMS[mechanism].unit === undefined) return 1;
  const value = mechanism === 'timeout' ? parseValue('timeout', typed) : parseNumber(typed);
  return typeof value === 'number' && value >= 1 && Number.isFinite(value) ? Math.round(value) : undefined;
}

/** A mechanism at a box in words, such as "Timeout on calls to Stripe: 2 s". */
export function tellUse({ mechanism, box, value }: Use): string {
  const { label, where, unit } = MECHANISMS[mechanism];
  const amount = mechanism === 'timeout' ? duration(value) : `${formatNumber(value)} ${unit}`;
  return `${label} ${where.toLowerCase()} ${box.name}${unit === undefined ? '' : `: ${amount}`}`;
}

/** What the drawing states for a box, and for the calls of these boxes to it. A number that it leaves out is NaN. */
export function drawnUses(
  box: Component,
  callers: readonly Component[],
  { design, source }: DesignModel,
): readonly Use[] {
  const isCall = ({ from, to }: { from: string; to: string }): boolean =>
    to === box.id && callers.some(({ id }) => id === from);
  const calls = [
    ...(design?.arrows.filter(isCall).map(({ settings }) => settings) ?? []),
    ...callers.map(({ drawnSettings }) => drawnSettings),
  ];
  const settings: Partial<Record<MechanismId, number | boolean | undefined>> = {
    servers: box.drawnSettings.servers,
    // That of a provider is its quota, and that of a store is for each partition.
    'rate-limit': ['server', 'gateway'].includes(box.role) && box.drawnSettings.rateLimit,
    'non-blocking': box.drawnSettings.blocking === false,
    timeout: calls.find(({ timeout }) => timeout !== undefined)?.timeout,
    breaker: calls.some(({ breaker }) => breaker),
  };
  const labelOf = ({ id }: Component): string => source?.chart.nodes.get(id)?.label ?? '';
  const own = [labelOf(box), ...(source?.chart.edges.filter(isCall).map(({ link }) => link.label) ?? [])];
  return MECHANISM_IDS.flatMap((mechanism) => {
    const labels = MECHANISMS[mechanism].target === 'path' ? own : [...own, ...callers.map(labelOf)];
    const value = settings[mechanism] ? Number(settings[mechanism]) : amountIn(labels, mechanism);
    return value === undefined || value === Infinity ? [] : { mechanism, box, value };
  });
}

function amountIn(labels: readonly string[], mechanism: MechanismId): number | undefined {
  const { words = [], unit } = MECHANISMS[mechanism];
  const phrases = labels.flatMap((label) => label.split(/[\n;()]|, /));
  const naming = phrases.filter((phrase) => affirms(clausesOf(phrase.replaceAll(OTHER_BUCKETS, '')), words));
  if (naming.length === 0) return undefined;
  if (unit === undefined) return 1;
  // In "Batch worker x4", the number counts servers.
  const quantities = naming.flatMap((phrase) => quantityIn(phrase.replace(/\b[x×] ?\d+/, '')) ?? []);
  return quantities.find((each) => each.amount > 1 && ['count', 'rate'].includes(each.unit))?.amount ?? NaN;
}
