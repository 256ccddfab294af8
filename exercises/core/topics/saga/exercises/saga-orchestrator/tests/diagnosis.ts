/** Once an order has broken a rule, its calls tell which decision led there. Nothing here decides whether a case fails. */
import { addNote, cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { findAbandonedCall, findMisstep, findSecondRun, findStrayOrder } from './missteps.ts';
import { isCompensation, STEPS, UNDOES, type Action, type Attempt, type Order } from './order.ts';
import { hintAtEarlySave } from './recovery.ts';
import { citeSavedState, type Finding, type Scene } from './scene.ts';

/** Explains why the order's last call was made, although it must not take effect. */
export function explainEffect(scene: Scene): Finding {
  const { order } = scene;
  const last = order.attempts.at(-1)!;
  const stray = findStrayOrder(scene);
  if (stray) return stray;
  if (order.effects.includes(last.action)) return findSecondRun(scene) ?? explainChangedKey(scene, last);
  return (
    findMisstep(scene) ?? (isCompensation(last) ? explainCompensation(scene, last) : explainSkippedStep(scene, last))
  );
}

/** Explains why `place` has returned an outcome that the order doesn't have. */
export function explainOutcome(scene: Scene, outcome: string, call: Found): Finding {
  const { order, life } = scene;
  const returned = `place() returned ${typeof outcome === 'string' ? `"${outcome}"` : 'no outcome'}`;
  const cause = findMisstep(scene);
  if (cause) return cause;
  if (outcome !== 'completed' && outcome !== 'cancelled')
    return {
      message: `${returned}, but an order ends as "completed" or "cancelled".`,
      hint: 'Look at where that value comes from, and at how it is spelled there.',
      evidence: [cite.failure(call?.end, 'not an outcome')],
    };
  if (order.told && order.told.outcome !== outcome)
    return {
      message: `${returned} for an order that was "${order.told.outcome}" before. An order has one outcome.`,
      hint: 'What does place() return for an order that has already ended?',
      evidence: [cite.context(order.told.event, 'the first outcome'), cite.failure(call?.end, 'a different outcome')],
    };
  const last = cite.context(order.attempts.at(-1)?.event, 'the last command');
  const done = `The services had done: ${order.summary}.`;
  if (order.callers.length > 1 && !order.told)
    return {
      message: `An unfinished order was placed again, and ${returned}. ${done}`,
      hint: 'An order that is in the store may still be open. A repeated place() has to wait for its run, or resume it, and return the outcome of that run.',
      evidence: [cite.plain(order.callers[0]!.event), last, cite.failure(call?.end, 'not the run’s outcome')],
    };
  const { refusal, missing } = order;
  const truth = missing
    ? `although "${missing}" wasn’t done`
    : `for an order that is ${refusal ? 'cancelled' : 'completed'}`;
  return (
    findAbandonedCall(order.attemptsIn(life), call?.end, returned) ?? {
      message: `${returned} ${truth}. ${done}`,
      hint: refusal
        ? 'Look at what your code sets after the refusal, at the conditions that start and end the compensations, and at what place() returns after them.'
        : 'No step was refused. Look at how your code recognizes the answer "done", where the loop over the steps ends, and what place() returns after it.',
      evidence: [
        last,
        cite.context(refusal?.event, 'refused'),
        cite.context(order.findAttempt(missing && UNDOES[missing])?.event, 'never undone'),
        cite.failure(call?.end, missing ? `"${missing}" is missing` : 'wrong outcome'),
      ],
    }
  );
}

/** Explains why `place` doesn't return. */
export function explainStall({ t, order, at }: Scene, call: Found): Finding {
  const [before, last] = [order.attempts.at(-2), order.attempts.at(-1)];
  const waiting = cite.plain(addNote(t, 'place() still hasn’t returned.'));
  if (last?.answer === 'timeout')
    return {
      message: `"${last.action}" got no answer, and hasn’t been sent again for ${Math.round((at - last.at) / 1_000)} s. place() is still waiting.`,
      hint: 'Look at what happens after a call fails: whether another attempt follows, and how long the pause before it can get.',
      evidence: [cite.plain(before?.event), cite.failure(last.event, 'the last attempt'), waiting],
    };
  if (last && before?.action === last.action && before.life === last.life && before.answer === last.answer)
    return {
      message: `place() keeps repeating "${last.action}", although the answer is "${last.answer}".`,
      hint: 'That answer didn’t move the order on. Look at what your code compares it with, which field it then changes, and which field the loop reads.',
      evidence: [cite.context(before.event, 'answered'), cite.failure(last.event, 'sent again'), waiting],
    };
  return {
    message: `place() doesn’t return, although it isn’t waiting for any service. The services have done: ${order.summary}.`,
    hint: '',
    evidence: [cite.context(last?.event, 'the last command'), cite.failure(call, 'never returns'), waiting],
  };
}

export function hintAtUnknownAction(order: Order | undefined): string {
  const where = 'The first argument isn’t one of the task’s actions. Look at where it comes from';
  return order?.refusal
    ? `${where}. Only "charge" and "reserve" have a compensation, and a refused step needs none.`
    : `${where}.`;
}

export function explainSharedKey(first: Attempt, second: Attempt): Finding {
  return {
    message: `Two different commands have the same key, "${second.key}". The service takes "${second.action}" for ${second.order} as a retry of "${first.action}" for ${first.order}, and does nothing.`,
    hint: `Each command needs a key of its own, but this one doesn’t change with the ${first.order === second.order ? 'action' : 'order'}. Look at the values from which it is built.`,
    evidence: [cite.cause(first.event, 'uses the key first'), cite.failure(second.event, 'same key, so it is ignored')],
  };
}

function explainChangedKey({ order }: Scene, last: Attempt): Finding {
  const first = order.attempts.find(({ action, key }) => action === last.action && key !== last.key)!;
  const isRestarted = first.life < last.life;
  return {
    message: `"${last.action}" was done twice, because its idempotency key changed ${isRestarted ? 'after a crash' : 'in a retry'}.`,
    hint: `Look at where the part that differs comes from. A key may only depend on values that ${isRestarted ? 'survive a crash unchanged' : 'are the same in every attempt'}, such as the order and the action.`,
    values: { expected: first.key, actual: last.key },
    evidence: [cite.context(first.event, 'the first key'), cite.failure(last.event, 'a new key: done again')],
  };
}

function explainCompensation(scene: Scene, last: Attempt): Finding {
  const { order } = scene;
  const undone = UNDOES[last.action]!;
  const isResumed = last.life > order.callers[0]!.life;
  const saved = citeSavedState(scene);
  if (isResumed && !order.refusal)
    return {
      message: `After a crash, "${last.action}" was sent although no refusal had arrived. The services had done: ${order.summary}.`,
      hint: 'Look at how the recovery chooses the direction from what it has read. A step that a crash interrupted may or may not have happened, so only repeating it with the same idempotency key can tell.',
      evidence: [
        ...saved,
        cite.context(order.attempts.findLast(({ answer }) => answer === 'cut off')?.event, 'interrupted by the crash'),
        cite.failure(last.event, 'cancels without a refusal'),
      ],
    };
  if (!order.effects.includes(undone))
    return {
      message: `"${last.action}" was sent${isResumed ? ' after a crash' : ''}, but "${undone}" was never done.`,
      hint: `Look at how your code picks the first compensation${isResumed ? ' from what it has read' : ''}. A refused step has had no effect, so only the steps before it need one.`,
      evidence: [
        ...saved,
        cite.context(order.refusal?.event, 'refused, so it had no effect'),
        cite.failure(last.event, 'nothing to compensate'),
      ],
    };
  if (order.effects.includes('ship'))
    return {
      message: `"${last.action}" was sent after "ship" was done.`,
      hint: 'Once the parcel has left, the order can only go forward.',
      evidence: [
        cite.context(order.findAttempt('ship')?.event, 'can’t be undone'),
        cite.failure(last.event, 'cancels a shipped order'),
      ],
    };
  if (isResumed) return explainSkipAfterCrash(scene, last, 'release');
  return {
    message: '"refund" was sent before "release". Steps are compensated in reverse order, and "reserve" was done last.',
    hint: 'Look at which step your code compensates first, how it finds that step’s compensation, and in which direction it goes on.',
    evidence: [
      cite.context(order.findAttempt('reserve')?.event, 'has to be compensated first'),
      cite.plain(order.refusal?.event),
      cite.failure(last.event, 'before "release"'),
    ],
  };
}

function explainSkippedStep(scene: Scene, last: Attempt): Finding {
  const { order } = scene;
  const missing = STEPS.find((step) => !order.effects.includes(step))!;
  if (last.life > order.callers[0]!.life) return explainSkipAfterCrash(scene, last, missing);
  return {
    message: `"${last.action}" was sent, but "${missing}" isn’t done for this order.`,
    hint: 'Look at how your code picks the next step, and at where it keeps the progress. Each order needs its own.',
    evidence: [
      cite.plain(order.attempts.at(-2)?.event ?? order.callers[0]!.event),
      cite.failure(last.event, `skips "${missing}"`),
    ],
  };
}

function explainSkipAfterCrash(scene: Scene, last: Attempt, missing: Action): Finding {
  const attempt = scene.order.findAttempt(missing);
  const isRefused = attempt?.answer === 'refused';
  return {
    message: `After a crash, the order skipped "${missing}". That command ${isRefused ? 'had been refused' : 'hadn’t taken effect'}, but your code continued with "${last.action}".`,
    hint: isRefused ? 'Is a step saved as done before its answer is checked?' : hintAtEarlySave(missing),
    evidence: [
      ...citeSavedState(scene),
      cite.context(attempt?.event, isRefused ? 'refused' : 'never took effect'),
      cite.failure(last.event, `skips "${missing}"`),
    ],
  };
}
