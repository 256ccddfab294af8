/** Judges one invocation: what the function reported, against what became of each message. */
import type { RecordedEvent } from 'dsim/grading';
import type { Attempt } from './table.ts';

/** With this many milliseconds left, the clock is no reason to send a message back. */
const PLENTY = 430;

/** A message of a queue, or a record of a stream. */
export interface Entry {
  readonly name: string;
  readonly body: string;
  /** The order's name, or undefined if the body isn't an order. */
  readonly order: string | undefined;
  /** The FIFO group or shard within which the entry has to stay in order. */
  readonly group: string | undefined;
  readonly deliveries: number;
}

export interface Invocation {
  readonly event: RecordedEvent | undefined;
  readonly isStream: boolean;
  readonly batch: readonly Entry[];
  /** The entries that Lambda will deliver again. */
  readonly returning: readonly Entry[];
  readonly attempts: readonly Attempt[];
  /** All orders that the table has counted, in order. */
  readonly counted: readonly string[];
  /** The calls that the table has refused as invalid. */
  readonly invalid: readonly (RecordedEvent | undefined)[];
  readonly clockReads: readonly number[];
  readonly endedAt: number;
  readonly deadline: number;
  readonly hasEarlierFailures: boolean;
}

export interface Mistake {
  readonly message: string;
  readonly hint: string;
  /** The entries that the message is about. */
  readonly entries: readonly Entry[];
}

export function findOvertaking(run: Invocation): Mistake | undefined {
  const { batch, counted } = run;
  for (const attempt of run.attempts.filter(({ outcome }) => outcome === 'counted')) {
    const entry = batch.find(({ order }) => order === attempt.order);
    if (entry?.group === undefined) continue;
    const done = new Set<string | undefined>(counted.slice(0, counted.indexOf(attempt.order)));
    const before = batch.slice(0, batch.indexOf(entry));
    const passed = before.find(({ group, order }) => group === entry.group && !done.has(order));
    if (passed)
      return {
        message: `The function handles ${entry.name}, though ${passed.name}, which is before it in the same ${run.isStream ? 'shard' : 'FIFO group'}, ${fateOf(run, passed)}.`,
        hint: overtakingHint(run, attempt, passed, before.slice(before.indexOf(passed) + 1)),
        entries: [passed, entry],
      };
  }
  return undefined;
}

function overtakingHint(run: Invocation, attempt: Attempt, passed: Entry, between: readonly Entry[]): string {
  const tries = attemptsFor(run, passed);
  if (tries.some(({ until }) => until > attempt.at))
    return 'It didn’t wait for the earlier call of addPoints. What has to stay in order can’t be handled in parallel.';
  if (passed.order && tries.length === 0) return skipHint(passed);
  if (run.isStream)
    return 'Lambda keeps one checkpoint for the whole shard, whatever the partition key. Does the function stop at this kind of failure, and report that record?';
  if (between.length > 0)
    return 'Other messages came between the two. Does every failed group stay blocked until the batch ends, whatever happens to those?';
  return passed.order
    ? 'After a throttled call, does the function block the message’s MessageGroupId, and check that before it calls addPoints again?'
    : 'A poison message is a failure, too. Does that path also block the message’s MessageGroupId?';
}

export function findLoss(run: Invocation): Mistake | undefined {
  const lost = run.batch.find((entry) => !run.returning.includes(entry) && !run.counted.includes(entry.order ?? ''));
  if (!lost) return undefined;
  const reported =
    run.isStream && run.returning[0] ? `reports the later ${run.returning[0].name}` : 'doesn’t report it';
  return {
    message: `In this batch, ${lost.name} ${fateOf(run, lost)}, but the function ${reported}. So Lambda ${run.isStream ? 'skips' : 'deletes'} it.`,
    hint: lossHint(run, lost),
    entries: [lost],
  };
}

function lossHint(run: Invocation, lost: Entry): string {
  const tries = attemptsFor(run, lost);
  const left = timeLeft(run);
  if (tries.some(({ until }) => until > run.endedAt))
    return 'The function returned before addPoints had answered. Does it wait for the result?';
  if (run.isStream && run.returning.length > 0)
    return 'Lambda resumes at the reported record, not before it. Report the first one that isn’t done.';
  if (hasFailed(run, lost)) {
    if (left < PLENTY && run.returning.some((entry) => !hasFailed(run, entry)))
      return 'The function then ran short of time. Does that path keep the failures that it has collected so far?';
    if (lost.deliveries > 1)
      return `This was delivery ${lost.deliveries}. Report a failure every time: it’s up to AWS to give up on it.`;
    if (run.returning.length > 0)
      return 'It does report other messages. Does the list keep every failure, each under its own messageId?';
    if (lost.order)
      return 'A throttled order isn’t counted. Of the errors of addPoints, only ConditionalCheckFailedException means that it is.';
    return run.invalid.length > 0
      ? 'addPoints refused it with a ValidationException. Does the function report every error except ConditionalCheckFailedException?'
      : 'A poison message has to be reported, or it never reaches the dead-letter queue. What does the function do when it can’t get an order from a body?';
  }
  const failed = run.batch.slice(0, run.batch.indexOf(lost)).filter((entry) => hasFailed(run, entry));
  if (lost.group !== undefined && failed.some(({ group }) => group === lost.group))
    return 'It is right to skip the rest of a group after a failure. Are the skipped messages added to batchItemFailures, too?';
  if (left < PLENTY)
    return `The function stopped with ${left} ms left. When time is short, does it report everything that it hasn’t handled, from the current one to the last?`;
  return failed.length > 0
    ? 'An earlier message failed. If the function stops there, it has to report all the rest, of every group.'
    : skipHint(lost);
}

function skipHint({ deliveries }: Entry): string {
  return deliveries > 1
    ? 'It was delivered before, but not counted. Does the function take an order that it has seen before for one that is done?'
    : 'What makes the function skip this order? Only addPoints knows whether it is counted.';
}

/** Finds a message that comes back, though it hasn't failed and doesn't have to wait. */
export function findFalseFailure(run: Invocation): Mistake | undefined {
  const hasTime = timeLeft(run) >= PLENTY;
  for (const entry of run.isStream ? run.returning.slice(0, 1) : run.returning) {
    if (hasFailed(run, entry)) continue;
    const last = attemptsFor(run, entry).at(-1);
    const isUnique = run.batch.filter(({ order }) => order === entry.order).length === 1;
    // Near the deadline, a function may stop waiting for an answer.
    const isKnown = last && isUnique && (hasTime || last.until < run.endedAt);
    const mayWait = !hasTime || (entry.group !== undefined && entry !== run.returning[0]);
    if (isKnown || !mayWait)
      return {
        message: `The function reports ${entry.name}, which ${fateOf(run, entry)}. Report only what has failed or has to wait.`,
        hint: falseFailureHint(run, entry, last),
        entries: [
          ...run.batch
            .slice(0, run.batch.indexOf(entry))
            .filter((other) => hasFailed(run, other))
            .slice(-1),
          entry,
        ],
      };
  }
  return undefined;
}

function falseFailureHint(run: Invocation, entry: Entry, last: Attempt | undefined): string {
  if (last?.outcome === 'repeated')
    return 'ConditionalCheckFailedException means that the order is already counted, which is a success. How does this path recognize that error?';
  if (last && entry.deliveries > 1)
    return 'It was redelivered after an earlier invocation. Does the list of failures outlive an invocation?';
  if (last)
    return 'Where does the reported part of the batch begin? It has to begin at the first one that isn’t done, not at one that is.';
  if (run.batch.slice(0, run.batch.indexOf(entry)).some((other) => hasFailed(run, other)))
    return 'An earlier message failed, but this is a standard queue. Does the function stop at a failure, or treat messages without a MessageGroupId as a group?';
  if (run.hasEarlierFailures)
    return 'An earlier invocation had a failure. Lambda reuses the environment: does state such as the blocked groups outlive an invocation?';
  return run.attempts.length > 0
    ? `There was time for it, and its body is a valid order: ${entry.body}. Which of the function’s checks rejects it?`
    : `It is a valid order, and ${timeLeft(run)} ms were left, while a call takes 80 ms at most. Is the time reserve too large, or does the function reject the body?`;
}

export function explainError(run: Invocation, error: string): Mistake {
  const cause = run.batch.find(
    (entry) => !entry.order || attemptsFor(run, entry).some(({ outcome }) => outcome !== 'counted'),
  );
  return {
    message: `The function ends with an error, so the whole batch is redelivered: ${error}`,
    hint: cause
      ? `In this batch, ${cause.name} ${fateOf(run, cause)}. Does the error handling for each message cover that step, and this kind of error?`
      : 'No message of this batch has failed. To have some redelivered, list them in batchItemFailures.',
    entries: cause ? [cause] : [],
  };
}

export function explainTimeout({ batch, attempts, clockReads, deadline }: Invocation): Mistake {
  const [last, previous] = [attempts.at(-1), attempts.at(-2)];
  const isRetry = previous?.outcome === 'throttled' && previous.order === last?.order;
  const entries = batch.filter(({ order }) => last && order === last.order).slice(0, 1);
  if (!last || last.until <= deadline)
    return {
      message: 'The function times out while no call of addPoints is under way, so the whole batch is redelivered.',
      hint: 'Does it sleep or retry without checking the remaining time? It can report a throttled order instead.',
      entries,
    };
  const message = `The function ${isRetry ? 'retries' : 'calls'} addPoints for ${last.order} with ${Math.floor(deadline - last.at)} ms left, and times out. A call can take 80 ms.`;
  if (clockReads.includes(last.at))
    return {
      message,
      entries,
      hint: 'It had just read the remaining time. Does it require more than 80 ms before it begins a call?',
    };
  return {
    message,
    entries,
    hint: `It didn’t read the remaining time right before this call. Check it again before every ${isRetry ? 'retry, after any pause' : 'call, including the first'}.`,
  };
}

const FATES: Readonly<Record<Attempt['outcome'], string>> = {
  counted: 'was counted successfully',
  repeated: 'is a duplicate of an order that was already counted',
  throttled: 'was throttled',
};

export function fateOf(run: Invocation, entry: Entry): string {
  if (!entry.order) return `has a body that isn’t an order (“${entry.body}”)`;
  const last = attemptsFor(run, entry).at(-1);
  return last ? FATES[last.outcome] : 'wasn’t passed to addPoints';
}

export function attemptsFor({ attempts }: Invocation, entry: Entry): readonly Attempt[] {
  return attempts.filter(({ order }) => order === entry.order);
}

function hasFailed(run: Invocation, entry: Entry): boolean {
  return !entry.order || attemptsFor(run, entry).some(({ outcome }) => outcome === 'throttled');
}

function timeLeft({ deadline, endedAt }: Invocation): number {
  return Math.floor(deadline - endedAt);
}
