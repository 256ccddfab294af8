/** Explains why an order isn't finished when `recover` returns. */
import { cite, explainUnsynced, findEvents, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { findAbandonedCall, findMisstep } from './missteps.ts';
import type { Action } from './order.ts';
import { citeSavedState, findRemoval, findWrites, type Finding, type Scene } from './scene.ts';

/** Explains why `recover` has returned while the order was being worked on. */
export function explainEarlyRecovery({ t, order, life }: Scene): Finding {
  const placed = order.callers.find((each) => each.method === 'place' && each.life === life);
  return {
    message: `recover() returned while an order was still running. It has to wait for every order in the store${placed ? ', even one that place() has resumed' : ''}.`,
    hint: placed
      ? 'If an order is already running, recover() has to wait for that run instead of skipping it.'
      : 'Does recover() wait for all the runs that it starts?',
    evidence: [
      cite.plain(findLast(t, 'crash')),
      cite.context(placed?.event, 'resumes the order'),
      cite.context(order.attemptsIn(life).at(-1)?.event, 'the order is still running'),
      cite.failure(findLast(t, 'return', 'recover'), 'returns too early'),
    ],
  };
}

/** Explains why the order is left half done after a restart. */
export function explainHalfOrder(scene: Scene): Finding {
  const { t, order, life } = scene;
  const attempts = order.attemptsIn(life);
  const returned = findLast(t, 'return', 'recover');
  const cause = findMisstep(scene) ?? findAbandonedCall(attempts, returned, 'recover() returned');
  if (cause) return cause;
  const failure = cite.failure(returned, `${order.name} is half done`);
  const last = attempts.at(-1);
  if (last)
    return {
      message: `The recovery stopped after "${last.action}", and left the order half done. The services have done: ${order.summary}.`,
      hint: 'A resumed order has to finish all steps, or undo all that are done, including those from before the crash. Compare the progress that your code saved with what the recovery read and made of it.',
      evidence: [...citeSavedState(scene), cite.context(last.event, 'the last command'), failure],
    };
  const { message, evidence = [], ...rest } = explainNotResumed(scene);
  return {
    message: `recover() didn’t resume an order that is half done. ${message}`,
    evidence: [...evidence, failure],
    ...rest,
  };
}

function explainNotResumed(scene: Scene): Finding {
  const { t, order, life } = scene;
  const last = order.attempts.at(-1)!;
  const writes = findWrites(scene, undefined, last.event);
  const savedKeys = new Set(writes.filter(({ isLost }) => !isLost).map(({ name }) => name));
  const lost = writes.find(({ name, end }) => !savedKeys.has(name) && end!.index > last.event.index);
  if (lost) {
    const why = explainUnsynced(t, lost, last.event, `Your code sent "${last.action}"`);
    return {
      ...why,
      evidence: [...why.evidence, cite.context(last.event, 'sent before it is saved')],
    };
  }
  if (writes.length === 0 && t.events.includes(order.callers[0]!.event!))
    return {
      message: `Your code sent "${last.action}" before it had stored anything about the order, and then the machine crashed.`,
      hint: 'Save the new order where recover() finds it, and wait for the sync before the first call.',
      evidence: [cite.cause(last.event, 'the order isn’t stored yet')],
    };
  const removal = findRemoval(scene);
  if (removal)
    return {
      message: `A write had removed the unfinished order from "${removal.removed.name}".`,
      hint: scene.hasOthers
        ? 'Is your list of orders ever written from an outdated copy (from before a wait, or empty after a restart)?'
        : 'An order has to stay in your list until its last command is answered, even while it is being cancelled or recovered.',
      evidence: [cite.context(removal.listed, `has ${order.name}`), cite.cause(removal.removed, `drops ${order.name}`)],
    };
  const reads = findEvents(t, 'read', findLast(t, 'crash'));
  const evidence = [
    ...citeSavedState(scene),
    cite.context(last.event, 'the last command'),
    ...reads.slice(0, 2).map(cite.plain),
  ];
  if (scene.hasOthers)
    return {
      message: `It sent no command for "${order.name}", one of several orders in the store.`,
      hint: 'Look at how recover() goes through the stored orders: which ones it finds, which ones it skips, and whether the list changes meanwhile.',
      evidence,
    };
  const crashes = life - order.callers[0]!.life;
  if (crashes > 2 && last.life === life - 1 && last.life > order.callers[0]!.life + 1)
    return {
      message: `The process had crashed ${crashes} times, and the recovery before this one still resumed the order.`,
      hint: 'Does recover() give up after some number of attempts? Every order has to end, however often the process crashes.',
      evidence,
    };
  if (crashes > 1)
    return {
      message: 'A second crash had interrupted the first recovery.',
      hint: 'Does recover() mark an order as taken before the order has ended?',
      evidence,
    };
  if (last.answer === 'cut off' && !order.effects.includes(last.action))
    return {
      message: `The crash had interrupted "${last.action}", which was never sent again.`,
      hint: hintAtEarlySave(last.action),
      evidence,
    };
  if (order.refusal)
    return {
      message: 'It was being cancelled when the machine crashed.',
      hint: 'An order is open until its last compensation is answered. Is it saved as finished before that, or does recover() resume only orders that go forward?',
      evidence,
    };
  return {
    message: `Its last command before the crash was "${last.action}".`,
    hint: `The store can’t list its keys, so recover() finds an order only through a key that it knows. Compare the keys and fields that your code saved before the crash with those that recover() read${last.action === 'charge' ? ', and look at what it does with an order that has no finished step' : ''}.`,
    evidence,
  };
}

export function hintAtEarlySave(action: Action): string {
  return `Is "${action}" saved as done before its answer arrives, or does the recovery resume one step too far? It has to repeat the call that the crash interrupted.`;
}
