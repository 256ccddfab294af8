/** The rules for a single call. They hold in every case, so a mistake gets the same name wherever it shows first. */
import type { Call } from 'dsim/grading';
import {
  askedBy,
  isFinal,
  limitOf,
  PLENTY,
  sayFate,
  STEP,
  type Answer,
  type Fate,
  type Options,
  type Violation,
} from './terms.ts';

/** Timers take whole milliseconds. */
const ROUNDING = 1;
/** The tolerance for floating-point errors. */
const TINY = 1e-3;

/** An attempt has ended, and the client decides whether to retry. */
export interface Decision {
  readonly options: Options;
  readonly isIdempotent: boolean;
  /** The number of the attempt, counted from 1. */
  readonly attempt: number;
  readonly fate: Fate;
  readonly earlier: readonly Fate[];
  /** The time until the deadline, from the beginning of the call and from now. */
  readonly deadline: number;
  readonly left: number;
}

export function judgeRetry(decision: Decision, wait: number): Violation | undefined {
  const { fate, left } = decision;
  const asked = askedBy(fate);
  const ban = banOnRetry(decision);
  if (ban) return ban;
  if (asked >= left || wait >= left + ROUNDING)
    return {
      message: `After ${sayFate(fate)}, with ${Math.round(left)} ms left until the deadline, the call waited ${Math.round(wait)} ms and retried. It has to give up if its wait would reach the deadline.`,
      hint: hintForLateRetry(decision, wait),
    };
  if (wait >= asked - TINY) return undefined;
  return {
    message: `After ${sayFate(fate)}, the call waited only ${Math.round(wait)} ms. It has to wait at least retryAfter.`,
    hint:
      Math.abs(wait - decision.options.cap) <= ROUNDING
        ? 'The wait equals cap. Apply cap to the backoff only, before you take retryAfter into account.'
        : 'Draw the random backoff first, and then take the larger of it and retryAfter. Do you do that for both 429 and 503?',
  };
}

export function judgeLongWait(decision: Decision, wait: number): Violation | undefined {
  const { fate, earlier, attempt, options } = decision;
  if (wait <= longestWait(decision)) return undefined;
  return {
    message: `After ${sayFate(fate)}, the call waited ${Math.round(wait)} ms. The backoff limit for retry ${attempt} is ${limitOf(options, attempt)} ms.`,
    hint: earlier.some((each) => askedBy(each) > askedBy(fate))
      ? 'An earlier answer had a retryAfter, which applies to one wait only. Do you carry it over, or let it raise the backoff?'
      : 'The wait is the larger of the random backoff and retryAfter, both in milliseconds.',
  };
}

export function judgeResult({ fate, attempt, earlier }: Decision, call: Call<Answer>): Violation | undefined {
  const { error } = call;
  // Learners' code may return anything.
  const answer: Answer | undefined = error ? undefined : call.value;
  const isRight =
    fate === 'no answer'
      ? error?.message === `no answer to attempt ${attempt}`
      : answer?.status === fate.status && (!fate.retryAfter || answer.retryAfter === fate.retryAfter);
  if (isRight) return undefined;
  const returned = answer ? sayFate({ status: answer.status, retryAfter: answer.retryAfter || undefined }) : 'nothing';
  const isStale = earlier.some((each, index) =>
    each === 'no answer' ? error?.message === `no answer to attempt ${index + 1}` : each.status === answer?.status,
  );
  return {
    message: `Attempt ${attempt} got ${sayFate(fate)} and no other followed, but call() ${error ? `failed with "${error.message}"` : `returned ${returned}`}.`,
    hint: isStale
      ? 'That is the outcome of an earlier attempt. Does each attempt replace both the remembered answer and the remembered error?'
      : 'Whether a call runs out of attempts, time or tokens, it passes on the last outcome unchanged: it returns the answer, even a 503, or fails with the error.',
  };
}

/** @param idle the time between the end of the last attempt and the end of the call */
export function judgeEnd(decision: Decision, idle: number): Violation | undefined {
  const { options, attempt, fate, isIdempotent } = decision;
  // With a tight budget, a client may find out only after its wait that the tokens are gone.
  if (options.tokens !== PLENTY) return undefined;
  if (mustRetry(decision))
    return {
      message: `The call gave up after attempt ${attempt} of ${options.attempts} got ${sayFate(fate)}. The request ${isIdempotent ? 'is' : 'isn’t'} idempotent, and there were enough time and tokens for a retry.`,
      hint: hintForGivingUp(decision),
    };
  if (idle <= 2 * STEP) return undefined;
  return {
    message: `After attempt ${attempt} of ${options.attempts} got ${sayFate(fate)}, the call waited about ${Math.round(idle)} ms and then ended without a retry. It has to end right away.`,
    hint: banOnRetry(decision)
      ? 'No retry could follow that attempt. Do you sleep before you check whether another attempt is allowed?'
      : 'Check the deadline before you sleep: does the current time plus the whole wait, retryAfter included, reach it?',
  };
}

/** Whether nothing but the budget can justify giving up. */
export function mustRetry(decision: Decision): boolean {
  return !banOnRetry(decision) && longestWait(decision) < decision.left;
}

/** A client may add jitter to what the server asks for. */
function longestWait({ fate, options, attempt }: Decision): number {
  return 2 * askedBy(fate) + limitOf(options, attempt) + ROUNDING;
}

function banOnRetry({ fate, isIdempotent, attempt, options }: Decision): Violation | undefined {
  if (isFinal(fate))
    return {
      message: `The call retried after ${sayFate(fate)}, which is a final answer.`,
      hint:
        askedBy(fate) > 0
          ? 'Only the status decides. retryAfter doesn’t make an answer retryable.'
          : 'Which statuses do you retry? Only 429 and 503 qualify.',
    };
  if (fate === 'no answer' && !isIdempotent)
    return {
      message: `Attempt ${attempt} timed out, and the call retried although the request isn’t idempotent. The server may carry it out twice.`,
      hint: 'Check isIdempotent after every attempt that times out, whatever earlier attempts got.',
    };
  if (attempt < options.attempts) return undefined;
  return {
    message: `The call made attempt ${attempt + 1} after ${sayFate(fate)}, but attempts is ${options.attempts}.`,
    hint: 'The limit includes the first attempt. Do you count and check every attempt, whatever its outcome?',
  };
}

function hintForLateRetry({ fate, left, deadline }: Decision, wait: number): string {
  const asked = askedBy(fate);
  if (wait < asked - TINY) return 'Do you shorten the wait to fit the deadline? Give up instead.';
  if (asked === left) return 'A retry at exactly the deadline is too late. Does your comparison include equality?';
  if (asked >= deadline) return 'Does the wait that you compare with the deadline already include retryAfter?';
  if (asked > left)
    return 'Attempts take time, too. Do you read the clock again after each attempt, before you check the deadline?';
  return 'The deadline is a point in time. Before every retry, do you compare it with the current time plus the very wait that you then sleep?';
}

function hintForGivingUp({ fate, isIdempotent, attempt }: Decision): string {
  if (!isIdempotent)
    return 'After a 503 or a 429, the server has done nothing, so any request can be retried. isIdempotent matters only after a timeout.';
  if (askedBy(fate) > 0)
    return 'retryAfter is a wait in milliseconds, and may exceed cap. Why does it make the call give up?';
  if (attempt > 20)
    return 'Does the doubled backoff overflow or exceed cap, so that the wait seems to miss the deadline?';
  if (attempt > 1) return 'Check how you count attempts: each call has its own count, and may use all of them.';
  return fate === 'no answer'
    ? 'Do you handle the error of send(), and retry if the request is idempotent?'
    : 'Both 503 and 429 are retried, with or without retryAfter. Which condition ends this call?';
}
