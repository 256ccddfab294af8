/** Mistakes that can surface in any later call or outcome of an order. */
import {
  cite,
  explainUnsynced,
  findEvents,
  mentions,
  type Found,
} from '../../../../../shared-tests/patterns/evidence.ts';
import { isCompensation, type Attempt } from './order.ts';
import { citeSavedState, findCall, findWrites, type Finding, type Scene } from './scene.ts';

const HOUR = 3_600_000;

export function findMisstep(scene: Scene): Finding | undefined {
  return findStrayOrder(scene) ?? findSecondRun(scene) ?? findIgnoredAnswer(scene) ?? findForgottenCancellation(scene);
}

export function findStrayOrder({ t, stray }: Scene): Finding | undefined {
  if (!stray) return undefined;
  const call = findEvents(t, 'call', undefined, stray.event).at(-1);
  const read = findEvents(t, 'read', call, stray.event).find(({ name }) => mentions(name, stray.order));
  return {
    message: `Your code worked on order "${stray.order}", which nobody placed.`,
    hint:
      stray.life > 1
        ? `That name first appears after a restart. Compare the names that your code had stored with the one that the recovery passes on, and look at where "${stray.order}" comes from.`
        : `Look at where "${stray.order}" comes from. The arguments of a command are the action, the order and the key, in that order.`,
    evidence: [
      cite.plain(call),
      cite.context(read, `looks up order "${stray.order}"`),
      cite.cause(stray.event, 'nobody placed this order'),
    ],
  };
}

export function findSecondRun(scene: Scene): Finding | undefined {
  return findConcurrentRuns(scene) ?? findRerun(scene);
}

function findConcurrentRuns(scene: Scene): Finding | undefined {
  const { attempts, callers } = scene.order;
  for (const [index, attempt] of attempts.entries()) {
    const before = attempts[index - 1];
    if (before?.life !== attempt.life || before.endsAt <= attempt.at + 1e-6) continue;
    const [first, second] = callers.filter(({ life, at }) => life === attempt.life && at <= attempt.at);
    if (!first || !second) continue;
    const isRepeated = first.method === second.method;
    return {
      message: `The same order ran twice at once. ${second.method}() was called while ${isRepeated ? 'an earlier ' : ''}${first.method}() was working on it, and both sent commands. Two runs can get different answers.`,
      hint: isRepeated
        ? 'The second call didn’t join the run that was under way. Look at when a run is registered in memory and removed again, and under which key it is looked up.'
        : 'place() and recover() need one shared table of running orders. Does each of them look there first, and register its run before it waits?',

      evidence: [
        cite.plain(first.event),
        cite.cause(findCall(scene, second), 'the order is already running'),
        cite.context(before.event, 'one run'),
        cite.failure(attempt.event, 'the other run'),
      ],
    };
  }
  return undefined;
}

function findRerun(scene: Scene): Finding | undefined {
  const { told, attempts, callers } = scene.order;
  if (!told) return undefined;
  const again = attempts.find((each) => each.at >= told.at && !isCompensation(each));
  const last = attempts.findLast(({ at }) => at < told.at);
  if (!again || !last) return undefined;
  const isRestarted = again.life > told.life;
  const heading = `A ${told.outcome} order ran again${isRestarted ? ' after a restart' : ''}.`;
  const evidence = [
    cite.context(
      told.event,
      told.event?.start === callers[0]!.event ? 'the outcome is final' : 'told to a later caller',
    ),
    cite.failure(again.event, 'runs again'),
  ];
  const writes = findWrites(scene, last.event, told.event);
  const lost = writes.find(({ isLost }) => isLost);
  if (lost && isRestarted) {
    const why = explainUnsynced(scene.t, lost, told.event, `place() returned "${told.outcome}"`);
    return { message: `${heading} ${why.message}`, hint: why.hint, evidence: [...why.evidence, ...evidence] };
  }
  // A long run has forgotten its early writes.
  if (writes.length === 0 && scene.t.events.includes(last.event))
    return {
      message: `${heading} Your code stored nothing about it between the answer to "${last.action}" and returning "${told.outcome}".`,
      hint: 'A later place() can only return an outcome that is stored, even if there was nothing to compensate. Look at the path from that answer to the return.',
      evidence: [cite.cause(last.event.end, 'this answer isn’t saved'), ...evidence],
    };
  const caller = findCall(
    scene,
    callers.findLast(({ at }) => at <= again.at)!,
  );
  const overwrite = findWrites(scene, told.event, again.event).find(({ name }) => name === writes.at(-1)?.name);
  const isOld = scene.at - told.at > HOUR;
  return {
    message: `${heading} place() had returned its outcome, but ${isOld ? 'hours later' : scene.hasOthers ? 'after other orders' : 'later'} your code sent "${again.action}" for the same order.`,
    hint: isOld
      ? 'An order can be placed again at any time, so its outcome must not expire.'
      : `place() didn’t find the outcome that it had returned before. Compare the key and the fields that the first run stored with those that place() checks before it starts a run${scene.hasOthers ? ', and look at whether later orders remove them' : ''}.`,
    evidence: [
      cite.context(writes.at(-1), 'last write of the first run'),
      cite.plain(caller),
      cite.context(overwrite, 'replaces that write'),
      ...evidence,
    ],
  };
}

function findIgnoredAnswer({ order: { attempts } }: Scene): Finding | undefined {
  for (const [index, attempt] of attempts.entries()) {
    const before = attempts[index - 1];
    if (before?.life !== attempt.life) continue;
    const abandoned =
      before.action !== attempt.action &&
      findAbandonedCall(attempts.slice(0, index), attempt.event, `Your code sent "${attempt.action}"`);
    if (abandoned) return abandoned;
    if (before.answer === 'refused' && !isCompensation(attempt))
      return {
        message: `Your code sent "${attempt.action}" after "${before.action}" was refused. A refusal cancels the order.`,
        hint: 'The refusal didn’t turn the order back. Look at where your code compares the answer with "refused", what it sets in that case, and how it then chooses the next command.',
        evidence: [
          cite.cause(before.event.end, 'refused'),
          cite.failure(attempt.event, before.action === attempt.action ? 'asks again' : 'goes forward anyway'),
        ],
      };
  }
  return undefined;
}

/**
 * Checks whether the code went on without an answer to the last of these attempts.
 * @param deed the `next` event as the beginning of a sentence
 */
export function findAbandonedCall(attempts: readonly Attempt[], next: Found, deed: string): Finding | undefined {
  const last = attempts.at(-1);
  if (!last || !next) return undefined;
  if (last.endsAt > next.at + 1e-6)
    return {
      message: `${deed} while "${last.action}" was still in flight.`,
      hint: 'Steps and compensations run one after the other. Wait for the answer to each before you go on.',
      evidence: [cite.cause(last.event, 'not waited for'), cite.failure(next, 'before the answer')],
    };
  if (last.answer !== 'timeout') return undefined;
  const times = attempts.filter(({ action }) => action === last.action).length;
  return {
    message: `${deed} although "${last.action}" got no answer. It ${times > 1 ? `gave up after ${times} attempts` : 'didn’t retry'}, so it can’t know whether the service carried out the command.`,
    hint:
      times > 1
        ? 'Do the retries have a limit? Keep retrying until there is an answer, however long that takes.'
        : `A timeout is neither a refusal nor a success, so "${last.action}" needs a retry with the same idempotency key. Follow the error of that call through your code, and look at which branch it takes.`,
    evidence: [
      cite.cause(last.event, times > 1 ? `attempt ${times} is the last` : 'timed out, never retried'),
      cite.failure(next, 'goes on without an answer'),
    ],
  };
}

function findForgottenCancellation(scene: Scene): Finding | undefined {
  const { attempts } = scene.order;
  const undo = attempts.find(isCompensation);
  const forward = undo && attempts.slice(attempts.indexOf(undo)).find((each) => !isCompensation(each));
  if (!undo || !forward) return undefined;
  const { message, evidence = [], ...rest } = explainReversal(scene, undo, forward);
  return {
    ...rest,
    message: `The order was being cancelled, and then went forward again. ${message}`,
    evidence: [
      cite.context(undo.event, 'begins to cancel'),
      ...evidence,
      cite.failure(forward.event, `forward after the ${undo.action}`),
    ],
  };
}

function explainReversal(scene: Scene, undo: Attempt, forward: Attempt): Finding {
  const { t, order } = scene;
  const previous = order.attempts[order.attempts.indexOf(undo) - 1];
  const writes = findWrites(scene, previous?.event, undo.event);
  const isRestarted = forward.life > undo.life;
  const lost = writes.findLast(({ isLost, end }) => isLost && end!.index > undo.event.index);
  if (isRestarted && lost) {
    const why = explainUnsynced(t, lost, undo.event, `Your code sent "${undo.action}"`);
    const read = findEvents(t, 'read', lost.end).find(({ name }) => name === lost.name);
    return { ...why, evidence: [...why.evidence, cite.plain(read)] };
  }
  if (isRestarted && writes.length === 0)
    return {
      message: `Your code sent "${undo.action}" without storing its decision to cancel, so the restart didn’t know of it.`,
      hint: 'Save the decision to cancel, and wait for the sync before the first compensation.',
      evidence: [
        ...citeSavedState(scene, forward.event),
        cite.plain(previous?.event),
        cite.cause(undo.event, 'the decision isn’t stored'),
      ],
    };
  const placed = order.callers.slice(1).find(({ method, life }) => method === 'place' && life === forward.life);
  if (placed)
    return {
      message: `It was placed again, and your code sent "${forward.action}".`,
      hint: 'Does place() start the order over, instead of joining its run or continuing from the stored state?',
      evidence: [...citeSavedState(scene, forward.event), cite.cause(findCall(scene, placed), 'placed again')],
    };
  if (!isRestarted)
    return {
      message: `Your code sent "${forward.action}" after "${undo.action}".`,
      hint: 'Does the loop over the steps end once the compensations have run?',
      evidence: [cite.plain(previous?.event)],
    };
  return {
    message: `The write before "${undo.action}" had reached the disk, but after the crash your code sent "${forward.action}".`,
    hint: 'The restart didn’t continue the cancellation. Compare what your code saved before the crash with what it read afterward: the key, and the field that says which way the order is going.',
    evidence: citeSavedState(scene, forward.event),
  };
}
