/**
 * Judges a world in which everything has settled: it must equal the result of applying the accepted requests once each,
 * in some order that the records' rules allow. A request without an answer may count or not, but all or nothing.
 */
import type { FlowCall, FlowRecord, IntendedEffect } from '../../../shared/contract/flow.ts';
import {
  allows,
  applyRequest,
  countOf,
  INITIAL,
  MISSING,
  REQUESTS,
  withCount,
  type Request,
  type Value,
} from './values.ts';

/**
 * What a client has been told. "pending" is a promise to do it later. A client that is "gone" got no answer, and won't
 * ask again.
 */
export type Answer = 'unsent' | 'waiting' | 'pending' | 'accepted' | 'refused' | 'gone';

/** What one box has of a record, a side effect or an event. */
export interface Kept {
  readonly box: string | undefined;
  readonly value: Value;
  readonly expires?: boolean;
}

/** What the boxes have, in the order of the effect's records and calls. */
export interface Holdings {
  readonly records: readonly { readonly sources: readonly Kept[]; readonly copies: readonly Kept[] }[];
  readonly calls: readonly Kept[];
  /** The result that the closer has announced, or `MISSING`. */
  readonly announced: Value;
  readonly hasRefunded: boolean;
  /** The requests whose rows appeared behind a reader's cursor. */
  readonly skipped?: readonly number[];
}

/** How a run has ended. */
export interface FlowOutcome extends Holdings {
  readonly effect: IntendedEffect;
  readonly units: number;
  readonly answers: readonly Answer[];
  readonly events: readonly Kept[];
}

/** Something that a request has to bring about, and where the flow does that, if anywhere. */
export type Part = { readonly box: string | undefined } & (
  | { readonly kind: 'record'; readonly record: FlowRecord; readonly value: Value }
  /** What the closer announced. */
  | { readonly kind: 'result'; readonly record: FlowRecord; readonly value: Value }
  /** The fact that a reader with a cursor gets to see the row. */
  | { readonly kind: 'delivery'; readonly record: FlowRecord }
  | { readonly kind: 'call'; readonly call: FlowCall }
  | { readonly kind: 'event'; readonly name: string }
);

export type Damage =
  /** The rule of this record allows only one of the accepted requests. */
  | { readonly kind: 'conflict'; readonly record: FlowRecord }
  | { readonly kind: 'lost'; readonly request: Request; readonly missing: Part }
  | { readonly kind: 'duplicate'; readonly request: Request; readonly part: Part; readonly times: number }
  /** A leftover of a request that was refused or not answered. */
  | {
      readonly kind: 'leftover';
      readonly request: Request;
      readonly answer: Answer;
      readonly present: Part;
      readonly missing?: Part | undefined;
    }
  | {
      readonly kind: 'stale copy';
      readonly source: Part & { readonly kind: 'record' };
      readonly copy: Part & { readonly kind: 'record' };
    }
  | {
      readonly kind: 'stuck';
      readonly request: Request;
      readonly why: 'deadlock' | 'lock order' | 'lock upgrade' | 'no answer' | 'needless refusal';
    };

/** How often a part includes each request. */
interface Observation {
  readonly part: Part;
  readonly value: Value;
}

interface Mismatch {
  readonly request: Request;
  readonly part: Part;
  readonly expected: number;
  readonly actual: number;
}

const isPromised = (answer: Answer | undefined): boolean => answer === 'accepted' || answer === 'pending';

/**
 * The damage that a run has left; undefined if there is none.
 * @param hadFault whether the run had one, which excuses the loss of a call that is made at most once
 */
export function damageIn(outcome: FlowOutcome, hadFault: boolean): Damage | undefined {
  const observations = collectObservations(outcome);
  const orders = ordersFor(outcome.answers);
  const allowed = orders.filter((order) => !ruleAgainst(outcome, order));
  if (allowed.length === 0) return { kind: 'conflict', record: ruleAgainst(outcome, orders[0]!)! };
  const [closest] = allowed
    .map((order) => findMismatches(observations, order, outcome.answers).filter((each) => !isTolerated(each, hadFault)))
    .toSorted((one, other) => one.length - other.length);
  const mismatch = closest!.find(({ actual }) => actual > 1) ?? closest![0];
  return mismatch && damageOf(mismatch, observations, outcome.answers[mismatch.request]!);
}

export function skippedRowIn({ effect, answers, skipped }: FlowOutcome): Damage | undefined {
  const request = answers.findIndex((answer, each) => isPromised(answer) && skipped?.includes(each));
  const record = effect.records.find(({ ordered }) => ordered);
  return record && request >= 0
    ? { kind: 'lost', request, missing: { kind: 'delivery', record, box: undefined } }
    : undefined;
}

/**
 * Finds a copy that is out of date at the end of a run.
 * @param expiring whether to look at the copies that have a TTL, or at the others
 */
export function staleCopyIn(outcome: FlowOutcome, expiring: boolean): Damage | undefined {
  for (const [index, record] of outcome.effect.records.entries()) {
    const { sources, copies } = outcome.records[index]!;
    const partAt = (place: Kept | undefined): Part & { kind: 'record' } => recordAt(record, place);
    const source = partAt(sources[0]);
    const absent = record.copied && copies.length === 0 && !expiring ? [undefined] : [];
    const copy = [...copies.filter(({ expires }) => expires === expiring), ...absent]
      .map(partAt)
      .find(({ value }) => value !== MISSING && value !== source.value);
    if (copy) return { kind: 'stale copy', source, copy };
  }
  return undefined;
}

/**
 * Finds a missing or wrong answer. Without a fault, every client gets an answer. One at a time, each gets the answer
 * that the rules call for.
 */
export function wrongAnswerIn(outcome: FlowOutcome, isSequential: boolean): Damage | undefined {
  const { answers } = outcome;
  const waiting = answers.indexOf('waiting');
  if (waiting >= 0) return { kind: 'stuck', request: waiting, why: 'no answer' };
  const accepted = [...answers.keys()].filter((request) => isPromised(answers[request]));
  const needless = answers.findIndex(
    (answer, request) => answer === 'refused' && !ruleAgainst(outcome, [...accepted, request]),
  );
  // A flow for the last unit alone may have written that limit into its code, so a second unit needn't sell.
  const isOwed = outcome.units === 1 || outcome.effect.records.length > 1;
  return isSequential && isOwed && needless >= 0
    ? { kind: 'stuck', request: needless, why: 'needless refusal' }
    : undefined;
}

/** The sequences of requests that fit what the clients were told. */
function ordersFor(answers: readonly Answer[]): readonly (readonly Request[])[] {
  const mayCount = (request: Request): boolean => !['refused', 'unsent', undefined].includes(answers[request]);
  return [[], [0], [1], [0, 1], [1, 0]].filter(
    (order) => order.every(mayCount) && answers.every((answer, each) => !isPromised(answer) || order.includes(each)),
  );
}

function ruleAgainst({ effect, units }: FlowOutcome, order: readonly Request[]): FlowRecord | undefined {
  return effect.records.find(({ rule }) => {
    let value = INITIAL;
    for (const request of order) {
      if (!allows(rule, value, request, units)) return true;
      value = applyRequest(rule, value, request);
    }
    return false;
  });
}

function collectObservations({ effect, records, calls, events, announced }: FlowOutcome): readonly Observation[] {
  const stored = effect.records.flatMap((record, index) => {
    const { sources } = records[index]!;
    const places = sources.length > 0 || record.optional ? sources : [undefined];
    return places.map((place) => recordAt(record, place)).map((part) => ({ part, value: part.value }));
  });
  const made = effect.calls.map((call, index): Observation => {
    const { box, value } = calls[index]!;
    const once = REQUESTS.reduce(
      (all, request) => withCount(all, request, Math.min(1, countOf(value, request))),
      INITIAL,
    );
    return { part: { kind: 'call', call, box }, value: call.atLeastOnce ? once : value };
  });
  const { event: name } = effect;
  const published =
    name === undefined
      ? []
      : events.map(({ box, value }): Observation => ({ part: { kind: 'event', name, box }, value }));
  const results = effect.records
    .filter(({ closes }) => closes && announced !== MISSING)
    .map((record): Observation => ({
      part: { kind: 'result', record, value: announced, box: undefined },
      value: announced,
    }));
  return [...stored, ...made, ...published, ...results.slice(0, 1)];
}

function recordAt(record: FlowRecord, place: Kept | undefined): Part & { kind: 'record' } {
  return { kind: 'record', record, box: place?.box, value: place?.value ?? INITIAL };
}

function findMismatches(
  observations: readonly Observation[],
  order: readonly Request[],
  answers: readonly Answer[],
): readonly Mismatch[] {
  const mismatches = observations.flatMap(({ part, value }) => {
    const keepsLast = 'record' in part && ['highest wins', 'last write wins'].includes(part.record.rule);
    const counting = keepsLast ? order.slice(-1) : order;
    return answers.flatMap((_, request) => {
      const [expected, actual] = [Number(counting.includes(request)), value === MISSING ? 0 : countOf(value, request)];
      return expected === actual ? [] : { request, part, expected, actual };
    });
  });
  // A broken promise says more than what took its place.
  const isBrokenPromise = ({ request, expected }: Mismatch): boolean => isPromised(answers[request]) && expected > 0;
  return mismatches.toSorted((one, other) => Number(isBrokenPromise(other)) - Number(isBrokenPromise(one)));
}

function isTolerated({ part, expected, actual }: Mismatch, hadFault: boolean): boolean {
  if ('record' in part) return part.record.mayOvercount === true && actual > expected;
  return part.kind === 'call' && part.call.atMostOnce === true && hadFault && actual <= 1;
}

function damageOf({ request, part, actual }: Mismatch, observations: readonly Observation[], answer: Answer): Damage {
  if (actual > 1) return { kind: 'duplicate', request, part, times: actual };
  if (isPromised(answer)) return { kind: 'lost', request, missing: part };
  const partWhere = (isThere: boolean): Part | undefined =>
    observations.find(({ value }) => countOf(value, request) > 0 === isThere)?.part;
  const present = actual > 0 ? part : (partWhere(true) ?? part);
  return { kind: 'leftover', request, answer, present, missing: actual > 0 ? partWhere(false) : part };
}
