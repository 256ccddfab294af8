/** The types and constants that the tests of the retry policy share. */

export interface Options {
  readonly attempts: number;
  readonly base: number;
  readonly cap: number;
  readonly tokens: number;
  readonly perRetry: number;
  readonly perSuccess: number;
}

export interface Answer {
  readonly status: number;
  readonly retryAfter?: number;
}

/** What an attempt meets: an answer, or none. */
export type Fate = Answer | 'no answer';

export const OK: Fate = { status: 200 };
export const BUSY: Fate = { status: 503 };
/** The statuses that must not be retried. Some would be worth a retry elsewhere, but not by the rules here. */
export const FINAL = [400, 403, 404, 500, 201, 304, 401, 408, 409, 425, 501, 502, 504] as const;

/** How long an attempt takes, whatever comes of it. */
export const ATTEMPT = 10;
/** How finely the end of a call is measured. */
export const STEP = 5;
/** A number of tokens that no test uses up. */
export const PLENTY = 1_000_000;

/** What a call did wrong, and which decision to look at. */
export interface Violation {
  readonly message: string;
  readonly hint: string;
}

export function isFinal(fate: Fate): boolean {
  return fate !== 'no answer' && fate.status !== 503 && fate.status !== 429;
}

/** The wait that the server asks for. */
export function askedBy(fate: Fate): number {
  return fate === 'no answer' ? 0 : (fate.retryAfter ?? 0);
}

/** The backoff limit of the backoff before a retry, counted from 1. */
export function limitOf({ base, cap }: Pick<Options, 'base' | 'cap'>, retry: number): number {
  return Math.min(cap, base * 2 ** (retry - 1));
}

export function sayRetries(count: number): string {
  return count === 1 ? '1 retry' : `${count} retries`;
}

export function sayFate(fate: Fate): string {
  if (fate === 'no answer') return 'a timeout';
  return fate.retryAfter === undefined ? `a ${fate.status}` : `a ${fate.status} with retryAfter ${fate.retryAfter}`;
}
