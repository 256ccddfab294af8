/** Once an order has broken a rule, its calls tell which decision led there. Nothing here decides whether a case fails. */
import { STEPS, UNDOES, type Action, type Attempt, type Instant, type Order } from './order.ts';

export interface Finding {
  readonly message: string;
  readonly hint: string;
  /** `place` by default. */
  readonly method?: 'place' | 'recover';
}

/** Nothing that is written reaches the disk in less than this many milliseconds. */
const SYNC = 0.999;
const HOUR = 3_600_000;

const isCompensation = ({ action }: Attempt): boolean => action in UNDOES;
const attemptsIn = (order: Order, life: number): Attempt[] => order.attempts.filter((each) => each.life === life);

/** The order's last call must not take effect. */
export function explainEffect(order: Order, now: Instant): Finding {
  const last = order.attempts.at(-1)!;
  if (order.callers.length === 0)
    return {
      message: `"${last.action}" was sent for an order that wasn’t placed.`,
      hint: 'The arguments are the action, the order and the key, in that order.',
    };
  if (order.effects.includes(last.action)) return concurrentRuns(order) ?? rerun(order, now) ?? changedKey(order, last);
  return misstep(order, now) ?? (isCompensation(last) ? wrongCompensation(order, last) : skippedStep(order, last));
}

/** `place` has returned an outcome that the order doesn't have. */
export function explainOutcome(order: Order, outcome: string, now: Instant): Finding {
  const returned = `place() returned "${outcome}"`;
  const cause = misstep(order, now);
  if (cause) return cause;
  if (order.told && order.told.outcome !== outcome)
    return {
      message: `${returned} for an order that was "${order.told.outcome}" before. An order has one outcome.`,
      hint: 'What does place() return for an order that has already ended?',
    };
  const effects = order.effects.join(', ') || 'nothing';
  if (order.callers.length > 1 && !order.told)
    return {
      message: `An unfinished order was placed again, and ${returned} when the services had done: ${effects}.`,
      hint: 'An order that is in the store may still be open. A repeated place() has to wait for its run, or resume it, and return the outcome of that run.',
    };
  return (
    abandonedCall(attemptsIn(order, now.life), now.at, returned) ?? {
      message: `${returned} when the services had done: ${effects}. "completed" means that all four steps are done, and "cancelled" that a step was refused and every earlier one is undone.`,
      hint: order.attempts.some(({ answer }) => answer === 'refused')
        ? 'Check where the loop over the compensations starts and ends, and what place() returns after it.'
        : 'Check where the loop over the steps ends, and what place() returns after it.',
    }
  );
}

/** `place` doesn't return. */
export function explainStall(order: Order, now: Instant): Finding {
  const [before, last] = [order.attempts.at(-2), order.attempts.at(-1)];
  if (last?.answer === 'timeout')
    return {
      message: `"${last.action}" got no answer, and hasn’t been sent again for ${Math.round((now.at - last.at) / 1_000)} s. place() is still waiting.`,
      hint: 'Retry until there is an answer, and cap the pause between two attempts.',
    };
  if (last && before?.action === last.action && before.life === last.life && before.answer === last.answer)
    return {
      message: `place() doesn’t return. It repeats "${last.action}", although the answer is "${last.answer}".`,
      hint: 'Only a call without an answer needs a retry. Does every answer move the order on?',
    };
  return {
    message: `place() doesn’t return, although it isn’t waiting for any service. The services have done: ${order.effects.join(', ') || 'nothing'}.`,
    hint: 'If it waits for another run of the order: is that run still alive, and does it wake every caller, whichever way it ends?',
  };
}

/** `recover` has returned while the order was being worked on. */
export function explainEarlyRecovery(order: Order, now: Instant): Finding {
  const isPlaced = order.callers.some(({ method, life }) => method === 'place' && life === now.life);
  return {
    message: `recover() returned before an order ${isPlaced ? 'that place() had resumed ' : ''}was finished. It has to wait for every order in the store.`,
    hint: isPlaced
      ? 'If an order is already running, recover() has to wait for that run instead of skipping it.'
      : 'Does recover() wait for all the runs that it starts?',
    method: 'recover',
  };
}

/** The order is left half done after a restart. @param hasOthers whether other orders share the store */
export function explainHalfOrder(order: Order, now: Instant, hasOthers: boolean): Finding {
  const attempts = attemptsIn(order, now.life);
  const effects = order.effects.join(', ');
  const cause = misstep(order, now) ?? abandonedCall(attempts, now.at, 'the recovery ended');
  if (cause) return cause;
  if (attempts.length > 0)
    return {
      message: `The recovery stopped after "${attempts.at(-1)!.action}", and left the order half done: ${effects}.`,
      hint: 'A resumed order has to finish all steps, or undo all that are done, including those from before the crash. Does it get them from the store?',
      method: 'recover',
    };
  const { message, ...rest } = whyNotResumed(order, now, hasOthers);
  return {
    message: `recover() made no call for an order that is half done (${effects}). ${message}`,
    method: 'recover',
    ...rest,
  };
}

function whyNotResumed(order: Order, now: Instant, hasOthers: boolean): Finding {
  const [placed, last] = [order.callers[0]!, order.attempts.at(-1)!];
  if (order.attempts.length === 1 && last.at - placed.at < SYNC)
    return {
      message: 'place() had sent "charge" before any sync could finish, and then the process crashed.',
      hint: 'Save the new order where recover() finds it, and wait for the sync before the first call.',
      method: 'place',
    };
  if (hasOthers)
    return {
      message: 'Other orders were using the same store.',
      hint: 'The order has probably dropped out of your list of orders. Is that list ever written from an outdated copy (from before a wait, or empty after a restart), or changed while recover() loops over it?',
    };
  if (now.life - placed.life > 1)
    return {
      message: 'A second crash had interrupted the first recovery.',
      hint: 'Does recover() take an order off the stored list, or mark it as taken, before the order has ended?',
    };
  if (last.answer === 'cut off' && !order.effects.includes(last.action))
    return {
      message: `The crash had interrupted "${last.action}", which was never sent again.`,
      hint: savedTooEarly(last.action),
    };
  if (order.attempts.some(({ answer }) => answer === 'refused'))
    return {
      message: 'It was being cancelled when the process crashed.',
      hint: 'An order is open until its last compensation is answered. Is it saved as finished before that, or does recover() resume only orders that go forward?',
    };
  return {
    message: `Its last call before the crash was "${last.action}".`,
    hint:
      last.action === 'charge'
        ? 'Both the order and its entry in your list of orders have to be synced before the first call. Does recover() resume an order with no finished step?'
        : 'The store can’t list its keys. Is the order in a synced list of orders until its last step is answered, and does recover() resume each order in that list?',
  };
}

/** Mistakes that can surface in any later call or outcome. */
function misstep(order: Order, now: Instant): Finding | undefined {
  return concurrentRuns(order) ?? rerun(order, now) ?? ignoredAnswer(order) ?? forgottenCancellation(order);
}

function concurrentRuns(order: Order): Finding | undefined {
  for (const [place, attempt] of order.attempts.entries()) {
    const before = order.attempts[place - 1];
    if (before?.life !== attempt.life || before.endsAt <= attempt.at + 1e-6) continue;
    const [first, second] = order.callers.filter(({ life, at }) => life === attempt.life && at <= attempt.at);
    if (!first || !second) continue;
    return {
      message: `${second.method}() was called while ${first.method}() was working on the order, and then the order ran twice at once: "${attempt.action}" was sent while "${before.action}" was in flight. Two runs can get different answers.`,
      hint:
        first.method === second.method
          ? 'A repeated place() has to join the run that is under way. Register that run in memory before its first wait, and keep it until it ends.'
          : 'place() and recover() need one shared table of running orders. Does each of them look there first, and register its run before it waits?',
      method: first.method === second.method ? 'place' : 'recover',
    };
  }
  return undefined;
}

function rerun({ told, attempts }: Order, now: Instant): Finding | undefined {
  if (!told) return undefined;
  const again = attempts.find((each) => each.at >= told.at && !isCompensation(each));
  const last = attempts.findLast(({ at }) => at < told.at);
  if (!again || !last) return undefined;
  const message = `place() had returned "${told.outcome}", but ${again.life > told.life ? 'after a restart' : 'later'} the order ran again from "${again.action}". An order has one outcome.`;
  if (now.at - told.at > HOUR)
    return {
      message,
      hint: 'Hours had passed. An order can be placed again at any time, so its outcome must not expire.',
    };
  if (again.life === told.life)
    return {
      message,
      hint: 'Keep the outcome of a finished order in the store, even if it had nothing to undo, and look it up before place() starts a run.',
    };
  return {
    message,
    hint:
      told.at - last.endsAt < SYNC
        ? `place() returned right after the answer to "${last.action}", before any sync could finish. Save the outcome and wait for the sync before any caller gets it, even if there is nothing to undo.`
        : 'Does the outcome of a finished order stay in the store, and does place() look there before it writes a new record?',
  };
}

function ignoredAnswer({ attempts }: Order): Finding | undefined {
  for (const [place, attempt] of attempts.entries()) {
    const before = attempts[place - 1];
    if (before?.life !== attempt.life) continue;
    const abandoned =
      before.action !== attempt.action &&
      abandonedCall(attempts.slice(0, place), attempt.at, `the orchestrator sent "${attempt.action}"`);
    if (abandoned) return abandoned;
    if (before.answer === 'refused' && !isCompensation(attempt))
      return {
        message: `"${before.action}" was refused, and the orchestrator sent "${attempt.action}" next. A refusal cancels the order.`,
        hint: '"refused" is a final answer: don’t retry the step or go forward, but undo the earlier steps.',
      };
  }
  return undefined;
}

/** The code went on without an answer to the last of these attempts. @param next what it did at that time */
function abandonedCall(attempts: readonly Attempt[], time: number, next: string): Finding | undefined {
  const last = attempts.at(-1);
  if (!last) return undefined;
  if (last.endsAt > time + 1e-6)
    return {
      message: `"${last.action}" was still in flight when ${next}.`,
      hint: 'Steps and compensations run one after the other. Wait for the answer to each before you go on.',
    };
  if (last.answer !== 'timeout') return undefined;
  const times = attempts.filter(({ action }) => action === last.action).length;
  return {
    message: `Attempt ${times} at "${last.action}" got no answer, and then ${next}. The service may or may not have carried it out.`,
    hint:
      times > 1
        ? 'The retries probably have a limit. Keep asking until there is an answer, however long that takes.'
        : `A timeout is neither a refusal nor a success. Send "${last.action}" again with the same key until there is an answer.`,
  };
}

function forgottenCancellation(order: Order): Finding | undefined {
  const { attempts, callers } = order;
  const undo = attempts.find(isCompensation);
  const forward = undo && attempts.slice(attempts.indexOf(undo)).find((each) => !isCompensation(each));
  if (!undo || !forward) return undefined;
  const message = `The order was being cancelled ("${undo.action}" was sent), but ${forward.life > undo.life ? 'after a crash' : 'then'} it went forward with "${forward.action}".`;
  const refusal = attempts[attempts.indexOf(undo) - 1];
  if (callers.slice(1).some(({ method, life }) => method === 'place' && life === forward.life))
    return {
      message,
      hint: 'The order was placed again. Does place() start it over, instead of joining its run or continuing from the stored state?',
    };
  if (refusal?.answer !== 'refused' && undo.life > callers[0]!.life)
    return {
      message,
      hint: 'An earlier recovery had begun to cancel it. Does recover() sync that decision before the first compensation?',
      method: 'recover',
    };
  return {
    message,
    hint:
      refusal && undo.at - refusal.endsAt < SYNC
        ? `"${undo.action}" followed the refusal before any sync could finish. Save the decision to cancel, and wait for the sync before the first compensation.`
        : 'Does the stored state say that the order is being cancelled, and does the recovery continue in that direction?',
  };
}

function changedKey({ attempts }: Order, last: Attempt): Finding {
  const first = attempts.find(({ action, key }) => action === last.action && key !== last.key)!;
  const isRestarted = first.life < last.life;
  return {
    message: `"${last.action}" was done twice, because its key changed ${isRestarted ? 'after a crash' : 'in a retry'}.`,
    hint: `The key was "${first.key}", and then "${last.key}". Build it only from values that ${isRestarted ? 'survive a crash unchanged' : 'are the same in every attempt'}, such as the order and the action.`,
  };
}

function wrongCompensation(order: Order, last: Attempt): Finding {
  const undone = UNDOES[last.action]!;
  const isResumed = last.life > order.callers[0]!.life;
  if (isResumed && !order.attempts.some(({ answer }) => answer === 'refused'))
    return {
      message: `After a crash, "${last.action}" was sent although no refusal had arrived. The services had done: ${order.effects.join(', ') || 'nothing'}.`,
      hint: 'A step that a crash interrupted may or may not have happened. Send it again with the same key before you decide to undo anything.',
      method: 'recover',
    };
  if (!order.effects.includes(undone))
    return {
      message: `"${last.action}" was sent${isResumed ? ' after a crash' : ''}, but "${undone}" was never done for this order.`,
      hint: `A refused step has had no effect. ${isResumed ? 'Resumed compensations' : 'The compensations'} start at the step before it.`,
    };
  if (order.effects.includes('ship'))
    return {
      message: `"${last.action}" was sent after "ship" was done.`,
      hint: 'Once the parcel has left, the order can only go forward.',
    };
  if (isResumed) return skippedAfterCrash(order, last, 'release');
  return {
    message: '"refund" was sent while "reserve" hadn’t been undone by "release". Steps are undone in reverse order.',
    hint: 'Start the compensations at the last step that was done, and go backward.',
  };
}

function skippedStep(order: Order, last: Attempt): Finding {
  const missing = STEPS.find((step) => !order.effects.includes(step))!;
  if (last.life > order.callers[0]!.life) return skippedAfterCrash(order, last, missing);
  return {
    message: `"${last.action}" was sent, but "${missing}" isn’t done for this order.`,
    hint: 'Each order goes through all steps in order, with progress of its own.',
  };
}

function skippedAfterCrash({ attempts }: Order, last: Attempt, missing: Action): Finding {
  const isRefused = attempts.some(({ action, answer }) => action === missing && answer === 'refused');
  return {
    message: `After a crash, the order continued with "${last.action}" and skipped "${missing}", which ${isRefused ? 'had been refused' : 'hadn’t taken effect'}.`,
    hint: isRefused ? 'Is a step saved as done before its answer is checked?' : savedTooEarly(missing),
  };
}

function savedTooEarly(action: Action): string {
  return `Is "${action}" saved as done before its answer arrives, or does the recovery resume one step too far? It has to repeat the call that the crash interrupted.`;
}
