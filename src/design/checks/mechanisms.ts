/**
 * The mechanisms that a candidate can add in a challenge. An entry says all about one: its words, where it applies,
 * and what it does there. That is a setting of the run, on the whiteboard as in a challenge, or an `Effect`.
 */
import { MECHANISM_IDS, type MechanismId } from '../../shared/contract/design/challenge.ts';
import { counted, formatNumber, percent } from '../../shared/util/numbers.ts';
import { parseNumber } from '../../shared/util/quantity.ts';
import { SECOND, type Micros } from '../../engine/sim/time.ts';
import { affirms, splitIntoClauses } from '../drawing/model/mentions.ts';
import type { Component, DesignModel } from '../drawing/model/model.ts';
import { quantityIn } from '../drawing/reading/quantities.ts';
import { parseValue } from '../drawing/reading/values.ts';
import { cacheRecent } from '../drawing/reading/recent.ts';
import { about, duration } from '../report/words.ts';
import { SETTINGS, type SettingName, type Settings } from '../run/settings.ts';

/** A mechanism at a box. One that guards calls is at their callee. */
export interface Use {
  readonly mechanism: MechanismId;
  readonly box: Component;
  /** The mechanism's number, or 1 if it has none. A timeout is in microseconds. */
  readonly value: number;
  /** Whether only a label's words name it, and no setting states it. */
  readonly isOnlyNamed?: boolean;
  /** The number on each arrow that states it, by the id of the caller. Without this, it guards all calls to the box. */
  readonly byCaller?: ReadonlyMap<string, number>;
  /** The box beside the path that decides for this one, as a waiting room does for a gateway. */
  readonly decider?: Component;
}

/** What a challenge says about one of its boxes. */
export interface Placement {
  /** The most that it allows of the mechanisms that change the answers. */
  readonly allows: { readonly [Id in MechanismId]?: number };
  /** Whether it has a limit for each server, and the candidate chooses their number. */
  readonly scalesOut: boolean;
  /** Whether the box adds partitions by itself. */
  readonly isServerless: boolean;
  readonly isStruck: boolean;
  readonly isTarget: boolean;
  /** Whether a user waits for the calls to it. */
  readonly isAwaited: boolean;
  /** Whether the box has a limited number of threads. */
  readonly hasThreads: boolean;
  /** Why the box can't choose which operation goes first. Undefined if it can. */
  readonly cannotReorder: string | undefined;
  /** Whether the challenge has an operation that may wait. */
  readonly hasDeferrableWork: boolean;
  /** Whether the box gets an operation that may wait. */
  readonly getsDeferrableWork: boolean;
  readonly startsDeferrableWork: boolean;
  /** Whether an in-process cache may answer an operation. */
  readonly mayCopyLocally: boolean;
  /** Whether it's a user's own device, and not a server that makes calls. */
  readonly isDevice: boolean;
  /** Whether it's the first box of a path that runs code. */
  readonly isSender: boolean;
  readonly sendsBurst: boolean;
}

/** What a mechanism does to a challenge's capacities, or to one of its operations at the box. */
export interface Effect {
  readonly servers?: number;
  /** How many keys share the load of the hot one. */
  readonly keys?: number;
  /** A factor for the work that a request causes. */
  readonly work?: number;
  /** Seconds that a request waits in front of the box. */
  readonly delay?: number;
  /** Whether the box answers from its own memory. */
  readonly keepsCopy?: boolean;
  /** The requests a second that get in while users wait. The others are rejected. */
  readonly admits?: number;
  /** The messages a second that are taken from a backlog. */
  readonly pace?: number;
  /** Seconds by which a burst gets longer, and its last request later. */
  readonly spread?: number;
}

/** An operation as a mechanism sees it. */
export interface Passing {
  /** Requests a second at the box, of all operations. */
  readonly rate: number;
  readonly needsWholeKey: boolean;
  /** Whether the challenge has another operation that may wait instead. */
  readonly isUrgent: boolean;
  /** The seconds for which a user's call stays open, where the challenge states more than its run takes. */
  readonly callSeconds?: number | undefined;
}

/** The calls that a mechanism guards, while nothing is broken. */
export interface HealthyCalls {
  readonly time: Micros;
  readonly inFlight: number;
  /** The calls a second. */
  readonly rate: number;
  /** Whether they come from a queue, so that a limit delays them. */
  readonly isQueued: boolean;
}

interface Mechanism {
  readonly label: string;
  /** The mechanism in a sentence, with `#` for its number. */
  readonly phrase: string;
  /** The label of the list of its boxes. */
  readonly where: string;
  /** A target box, the calls to one, any box on a path, or only those that run the candidate's code. */
  readonly place: 'target' | 'call' | 'path' | 'code';
  /** The unit of the mechanism's number, if it has a number. */
  readonly unit?: string;
  readonly cost: string;
  /** How a label names the mechanism, even without a number. */
  readonly words?: readonly string[];
  /** The setting with which a drawing states it, and a run gets it. */
  readonly setting?: SettingName;
  /** Whether the mechanism switches that setting off. */
  readonly isInverse?: boolean;
  /** Whether only the whiteboard's run takes that setting, because a challenge has its `effect` instead. */
  readonly isOnlyDrawn?: boolean;
  /** Whether a challenge with an operation that may wait applies it only to that one. */
  readonly sparesUrgentWork?: boolean;
  /** Whether it gives up calls, at a rate that only a run can tell. */
  readonly sheds?: boolean;
  /** Whether it answers instead of the box, which is wrong unless the challenge allows it. */
  readonly standsInForBox?: boolean;
  /** The mechanism that needs no number of its own beside this one. */
  readonly standsInFor?: MechanismId;
  effect?(value: number, passing: Passing): Effect;
  /** Why the mechanism can't act at a box, so that it isn't offered there. */
  misplacement?(placement: Placement): string | false | undefined;
  /** Why the mechanism is left out at a box in any challenge. */
  excuse?(placement: Placement): string | false;
  /** The most that applies at a box, or 0. By default, any number does. */
  most?(placement: Placement): number;
  /** Whether a box's setting means this mechanism. By default, it does. */
  isStatedAt?(box: Component): boolean;
  /** Whether what a drawing says of it is about this challenge. By default, it is. */
  isMeant?(placement: Placement, drawn: Use): boolean;
  /** Whether the mechanism can make a difference at a box that may have it. By default, it can. */
  matters?(placement: Placement): boolean;
  /**
   * Says why a value isn't acceptable, or returns false. Never calling a dependency would contain any failure of it, so
   * a guard has to let healthy calls through.
   */
  objectionTo?(value: number, calls: HealthyCalls): string | false;
}

/** Buckets that aren't the parts of a key. */
const OTHER_BUCKETS = /\b(?:token|leaky|time|minute|hour|hourly|s3)[ -]buckets?/gi;

const SECONDS = 'seconds';

const ON_CALLS = { where: 'On calls to', place: 'call' } as const;

export const MECHANISMS: Readonly<Record<MechanismId, Mechanism>> = {
  servers: {
    label: 'Scale out',
    phrase: '# servers',
    where: 'At',
    place: 'target',
    unit: 'servers or shards',
    cost: 'You pay for the servers between peaks too.',
    setting: 'servers',
    isOnlyDrawn: true,
    effect: (servers) => ({ servers }),
    most: ({ scalesOut, allows }) => (scalesOut ? (allows.servers ?? Infinity) : 0),
    misplacement: ({ isServerless }) => isServerless && 'It adds partitions by itself.',
  },
  split: {
    label: 'Split or copy the hot key',
    phrase: 'a key split into # parts',
    where: 'In',
    place: 'target',
    unit: 'keys',
    cost: 'Whatever needs the whole value has to visit every key.',
    words: ['split', 'salt', 'salted', 'bucket', 'suffix', 'sharded counter'],
    setting: 'keySplit',
    effect: (keys, { needsWholeKey }) => ({ keys, work: needsWholeKey ? keys : 1 }),
    most: ({ allows }) => allows.split ?? 0,
  },
  batch: {
    ...ON_CALLS,
    label: 'Batch',
    phrase: 'batches of #',
    unit: 'requests in one call',
    cost: 'Requests wait for their batch, and a crash affects all of them.',
    words: ['batch', 'batches', 'batched'],
    // The first request of a batch waits for all the others.
    effect: (size, { rate }) => ({ work: 1 / size, delay: (size - 1) / rate }),
    most: ({ allows }) => allows.batch ?? 0,
  },
  'local-copy': {
    label: 'In-process cache',
    phrase: 'an in-process cache',
    where: 'At',
    place: 'code',
    cost: 'Each server can serve stale data until its copy is refreshed.',
    words: ['local cache', 'local copy', 'in process', 'near cache', 'local evaluation'],
    effect: () => ({ keepsCopy: true }),
    most: ({ mayCopyLocally }) => Number(mayCopyLocally),
    misplacement: ({ isDevice }) => isDevice && 'A cache on one user’s device doesn’t help any other user.',
  },
  'rate-limit': {
    label: 'Rate limit',
    phrase: 'a rate limit of # req/s',
    where: 'At',
    place: 'path',
    unit: 'req/s',
    cost: 'What exceeds the rate limit waits or is rejected.',
    words: ['admit', 'admission', 'waiting room', 'paced', 'capped', 'rate limited', 'throttled'],
    setting: 'rateLimit',
    isOnlyDrawn: true,
    sparesUrgentWork: true,
    effect: (rate, { isUrgent }) => ({ pace: rate, ...(!isUrgent && { admits: rate }) }),
    // A provider's rate limit is its quota, and a store's applies to each partition.
    isStatedAt: ({ role }) => role === 'server' || role === 'gateway',
    isMeant({ hasDeferrableWork, getsDeferrableWork, startsDeferrableWork, isTarget }, { isOnlyNamed, value }) {
      // On the way to a target, a label's limit is nearly always one for each user.
      const isTotal = !isOnlyNamed || (isTarget && !Number.isNaN(value));
      return getsDeferrableWork || (isTotal && (startsDeferrableWork || !hasDeferrableWork));
    },
    objectionTo(limit, { rate, isQueued }) {
      if (limit >= rate) return false;
      return isQueued
        ? `Your rate limit of ${formatNumber(limit)} req/s falls behind even on a normal day, which brings ${about(rate)} req/s.`
        : `Your rate limit of ${formatNumber(limit)} req/s also rejects ${percent(1 - limit / rate)} of a normal day’s ${about(rate)} req/s.`;
    },
  },
  jitter: {
    label: 'Random delay (jitter)',
    phrase: 'a random delay of up to #',
    where: 'At',
    place: 'code',
    unit: SECONDS,
    cost: 'Some requests wait for the whole delay, even if there is room for them.',
    words: ['random delay', 'reconnect + jitter'],
    effect: (spread) => ({ spread }),
    most: ({ sendsBurst }) => (sendsBurst ? Infinity : 0),
    misplacement: ({ isSender }) => !isSender && 'The requests have arrived by then, and only their sender can wait.',
    excuse: ({ sendsBurst }) => !sendsBurst && 'Its requests already come evenly, so a delay spreads nothing.',
  },
  priority: {
    label: 'Strict priority',
    phrase: 'strict priority',
    where: 'At',
    place: 'path',
    cost: 'Low-priority work can starve.',
    words: ['strict priority', 'priority queue', 'by priority'],
    setting: 'priority',
    standsInFor: 'rate-limit',
    misplacement: ({ cannotReorder }) => cannotReorder,
  },
  timeout: {
    ...ON_CALLS,
    label: 'Timeout',
    phrase: 'a timeout of #',
    unit: 'ms',
    cost: 'A call that times out may still take effect.',
    setting: 'timeout',
    sheds: true,
    isMeant: ({ isStruck, isAwaited }) => isStruck || isAwaited,
    objectionTo: (timeout, { time }) =>
      timeout <= time && `Your timeout also cuts off healthy calls, which take ${duration(time)}.`,
  },
  breaker: {
    ...ON_CALLS,
    label: 'Circuit breaker',
    phrase: 'a circuit breaker',
    cost: 'An open breaker also rejects calls that would succeed.',
    setting: 'breaker',
    sheds: true,
  },
  bulkhead: {
    ...ON_CALLS,
    label: 'Bulkhead',
    phrase: 'a bulkhead of #',
    unit: 'concurrent calls in total',
    cost: 'Calls beyond the bulkhead fail, even while threads are idle.',
    words: ['bulkhead'],
    setting: 'bulkhead',
    sheds: true,
    sparesUrgentWork: true,
    // By Little's law, each slot lets one call through in the time that a call takes.
    effect: (size, { isUrgent, callSeconds }) => (callSeconds && !isUrgent ? { admits: size / callSeconds } : {}),
    objectionTo: (size, { inFlight }) =>
      size < inFlight && `Your bulkhead also rejects healthy calls: a normal day has ${about(inFlight)} in flight.`,
  },
  fallback: {
    ...ON_CALLS,
    label: 'Fallback',
    phrase: 'a fallback',
    cost: 'Users get a degraded answer, from code that rarely runs.',
    words: ['fallback', 'falls back', 'fail open', 'fails open'],
    setting: 'fallback',
    standsInForBox: true,
    most: ({ allows }) => allows.fallback ?? 0,
  },
  'non-blocking': {
    label: 'Non-blocking I/O',
    phrase: 'non-blocking I/O',
    where: 'At',
    place: 'code',
    cost: 'Waiting requests still hold memory and sockets, which this run doesn’t limit.',
    setting: 'blocking',
    isInverse: true,
    misplacement: ({ isDevice }) => isDevice && 'A user’s device has no thread pool to run out of.',
    matters: ({ hasThreads }) => hasThreads,
  },
};

/** Names a mechanism at a box. The question about its number has the same id. */
export function idOfUse(mechanism: MechanismId, box: string): string {
  return `${mechanism} ${box}`;
}

function isDuration(mechanism: MechanismId): boolean {
  const { setting } = MECHANISMS[mechanism];
  return setting !== undefined && SETTINGS[setting].unit === 'duration';
}

/** The settings with which a run gets these mechanisms. */
export function settingsFor(uses: readonly Use[]): Partial<Settings> {
  const entries = uses.flatMap(({ mechanism, value }) => {
    const { setting, isInverse, isOnlyDrawn } = MECHANISMS[mechanism];
    if (setting === undefined || isOnlyDrawn) return [];
    const { unit, most } = SETTINGS[setting];
    return [[setting, unit === 'switch' ? !isInverse : Math.min(value, most)] as const];
  });
  return Object.fromEntries(entries);
}

/** What these mechanisms do together. Their factors multiply, and the lowest limit decides what gets in. */
export function effectOf(uses: readonly Use[], passing: Passing): Effect {
  return uses.reduce<Effect>((sum, { mechanism, value }) => {
    const effect = MECHANISMS[mechanism].effect?.(value, passing);
    const admits = Math.min(sum.admits ?? Infinity, effect?.admits ?? Infinity);
    return { ...sum, ...effect, work: (sum.work ?? 1) * (effect?.work ?? 1), ...(admits < Infinity && { admits }) };
  }, {});
}

/** A time such as "5", "5 s" or "200 ms", in seconds. */
export function secondsIn(typed: string): number | undefined {
  const quantity = quantityIn(typed);
  return quantity?.unit === 'duration' ? quantity.amount / SECOND : (parseNumber(typed) ?? undefined);
}

/** The number that was typed for a mechanism. Undefined unless the mechanism can have it. */
export function parseAmount(mechanism: MechanismId, typed: string): number | undefined {
  const { unit, setting } = MECHANISMS[mechanism];
  if (unit === undefined) return 1;
  const value = isDuration(mechanism)
    ? parseValue(setting!, typed)
    : unit === SECONDS
      ? secondsIn(typed)
      : parseNumber(typed);
  return typeof value === 'number' && value >= 1 && Number.isFinite(value) ? Math.round(value) : undefined;
}

/** The unit of a mechanism's number at a box. Only a store has shards. */
export function unitOf(mechanism: MechanismId, { role }: Component): string | undefined {
  return mechanism === 'servers' && role === 'server' ? 'servers' : MECHANISMS[mechanism].unit;
}

/** A mechanism as a noun phrase, such as "a timeout of 2 s". */
export function tellMechanism({ mechanism, box, value }: Use): string {
  const { phrase, unit } = MECHANISMS[mechanism];
  if (mechanism === 'servers') return countServers(value, box);
  const time = isDuration(mechanism) ? value : unit === SECONDS ? value * SECOND : undefined;
  return phrase.replace('#', time === undefined ? formatNumber(value) : duration(time));
}

/** A mechanism with its place, such as "a timeout of 2 s on calls to Stripe". */
export function tellUse(use: Use): string {
  const where = use.mechanism === 'servers' ? 'for' : MECHANISMS[use.mechanism].where.toLowerCase();
  return `${tellMechanism(use)} ${where} ${(use.decider ?? use.box).name}`;
}

/** A store's count can stand for shards or for replicas, and "node" is true of both. */
export function countServers(count: number, { role }: Component): string {
  return counted(count, role === 'server' ? 'server' : 'node');
}

/**
 * What the drawing states for a box, and for the calls of these boxes to it. A number that it leaves out is NaN.
 * @param attached the caches that only hang on the box, which is how people draw one inside its process
 */
export function drawnUses(
  box: Component,
  callers: readonly Component[],
  { design, source }: DesignModel,
  attached: readonly Component[] = [],
): readonly Use[] {
  const isCall = ({ from, to }: { from: string; to: string }): boolean =>
    to === box.id && callers.some(({ id }) => id === from);
  const arrows = design?.arrows.filter(isCall) ?? [];
  const statedOn = ({ id, drawnSettings }: Component, mechanism: MechanismId): [string, number][] => {
    const own = arrows.filter(({ from }) => from === id).map(({ settings }) => settings);
    const value = statedIn([...own, { ...drawnSettings, ...own[0] }], mechanism, box);
    return value === undefined ? [] : [[id, value]];
  };
  const labelOf = ({ id }: Component): string => source?.chart.nodes.get(id)?.label ?? '';
  const own = [labelOf(box), ...(source?.chart.edges.filter(isCall).map(({ link }) => link.label) ?? [])];
  // A delay that an arrow names is its sender's.
  const leaving = source?.chart.edges.filter(({ from }) => from === box.id) ?? [];
  const sent = [labelOf(box), ...leaving.map(({ link }) => link.label)];
  return MECHANISM_IDS.flatMap((mechanism) => {
    const { place } = MECHANISMS[mechanism];
    const others = place === 'target' || place === 'call' ? callers : mechanism === 'local-copy' ? attached : [];
    const labels = mechanism === 'jitter' ? sent : [...own, ...others.map(labelOf)];
    const onArrows = place === 'call' ? callers.flatMap((caller) => statedOn(caller, mechanism)) : [];
    if (onArrows.length > 0) {
      const byCaller = new Map(onArrows.filter(([, each]) => each < Infinity));
      return byCaller.size === 0 ? [] : { mechanism, box, value: Math.min(...byCaller.values()), byCaller };
    }
    const stated = place === 'call' ? undefined : statedIn([box.drawnSettings], mechanism, box);
    const value = stated ?? amountIn(labels, mechanism);
    return value === undefined || value === Infinity
      ? []
      : { mechanism, box, value, isOnlyNamed: stated === undefined };
  });
}

function statedIn(all: readonly Partial<Settings>[], mechanism: MechanismId, box: Component): number | undefined {
  const { setting, isInverse, isStatedAt } = MECHANISMS[mechanism];
  if (setting === undefined || isStatedAt?.(box) === false) return undefined;
  const value = all.map((each) => (isInverse ? each[setting] === false : each[setting])).find(Boolean);
  return value === undefined ? undefined : Number(value);
}

/** More labels than a few drawings have. Every setting that is tried binds all labels of its drawing again. */
const CACHED_LABELS = 256;

/** The phrases of a label that name each mechanism. */
const findNamingPhrases = cacheRecent((label): ReadonlyMap<MechanismId, readonly string[]> => {
  const phrases = label.split(/[\n;()]|, /);
  const clauses = phrases.map((phrase) => splitIntoClauses(phrase.replaceAll(OTHER_BUCKETS, '')));
  return new Map(
    MECHANISM_IDS.map((id) => [id, phrases.filter((_, index) => affirms(clauses[index]!, MECHANISMS[id].words ?? []))]),
  );
}, CACHED_LABELS);

/** The number that labels give a mechanism: NaN if they only name it, and undefined if they don't. */
export function amountIn(labels: readonly string[], mechanism: MechanismId): number | undefined {
  const { unit } = MECHANISMS[mechanism];
  const naming = labels.flatMap((label) => findNamingPhrases(label).get(mechanism) ?? []);
  if (naming.length === 0) return undefined;
  if (unit === undefined) return 1;
  // In "Batch worker x4", the number counts servers.
  const quantities = naming.flatMap((phrase) => quantityIn(phrase.replace(/\b[x×] ?\d+/, '')) ?? []);
  if (unit === SECONDS) return (quantities.find((each) => each.unit === 'duration')?.amount ?? NaN) / SECOND;
  return quantities.find((each) => each.amount > 1 && ['count', 'rate'].includes(each.unit))?.amount ?? NaN;
}
