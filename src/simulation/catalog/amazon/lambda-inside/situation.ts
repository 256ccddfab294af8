/** Says how Lambda stands. A hop is over before its sentence can be read, so a playing run is told stage by stage. */
import { Assigner } from './model/assigner.ts';
import {
  ASSIGNERS,
  CACHES,
  CALLER,
  COUNTING,
  FRONT_ENDS,
  JOURNAL,
  ORIGIN,
  PAYMENTS,
  PLACEMENT,
  WORKERS,
} from './model/fleet.ts';
import type { InvokeMessage } from './model/messages.ts';
import type { NodeId } from '../../../../engine/sim/process.ts';
import type { Micros } from '../../../../engine/sim/time.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { toNarration } from '../../kit/situation.ts';
import { countFaulty, describeFaults } from '../../kit/zoned-faults.ts';
import { hasStage, scanOrders, type Order, type OrderStage } from './orders.ts';
import { invokeSettings } from './parameters.ts';
import { ENDINGS, explainResult } from './results.ts';
import { INVOKE_WORDS } from './words.ts';

type Moment = PicturedMoment<InvokeMessage>;

export function describeSituation(moment: Moment): Narration {
  const order = [...scanOrders(moment).values()].at(-1);
  const faults = describeFaults(moment);
  const changedAt = moment.trace.inputsUntil(moment.step).findLast(({ kind }) => kind !== 'command')?.time ?? -1;
  const isOrderNewer = order && (order.end?.at ?? order.stages.at(-1)!.from) > changedAt;
  if (order?.end && isOrderNewer) {
    const title = `Order ${order.number} ${ENDINGS[order.end.outcome]}`;
    const isFailure = order.end.outcome === 'error' || order.end.outcome === 'function-error';
    // No fault has come or gone since the order ended, so the present ones are those that it met.
    const circumstances = faults && isFailure ? ` ${faults}.` : '';
    return toEvent(order.end.at, title, `${explainResult(order.number, moment, moment.nameOf)}${circumstances}`);
  }
  if (order && !order.end && (!faults || order.stages.at(-1)!.from >= changedAt)) return describeStage(order, moment);
  if (faults) return toNarration(faults, explainFaults(moment));
  return toNarration(
    order ? 'All of Lambda is up' : 'The function hasn’t been invoked yet',
    'A call that finds no idle microVM gets a cold start.',
  );
}

/** Each sentence also holds during the brief stages that follow its own, such as the reply. */
function describeStage(order: Order, { nameOf, trace, step }: Moment): Narration {
  const { worker, from } = order.stages.at(-1)!;
  const [shop, name] = [nameOf(CALLER), `order ${order.number}`];
  const [isCold, isRetry] = [hasStage(order, 'starting'), hasStage(order, 'failed')];
  const crash = trace
    .inputsUntil(step)
    .find(({ kind, node, time }) => kind === 'crash' && node === worker && time >= from);
  if (crash)
    return toEvent(
      crash.time,
      `${nameOf(crash.node)} loses its microVMs in a crash`,
      `The crash doesn’t tell ${shop} what has become of ${name}.`,
    );
  if (order.payment !== undefined && (isCold || isRetry)) {
    const payment = trace.at(order.payment);
    return { ...INVOKE_WORDS.narrate(payment, nameOf)!, time: payment.time };
  }
  const startOf = (kind: OrderStage['kind']): Micros => order.stages.find((stage) => stage.kind === kind)?.from ?? from;
  if (isCold)
    return toEvent(
      startOf('starting'),
      `Cold start: ${name} needs a new microVM`,
      'The code has to load and initialize before the handler runs.',
    );
  if (isRetry) return toEvent(startOf('routing'), `${shop} retries ${name}`, 'It can’t tell whether the handler ran.');
  return worker === undefined
    ? toEvent(from, `${shop} invokes the function`, `No microVM has taken ${name} yet.`)
    : toEvent(
        startOf('running'),
        `Warm start: an idle microVM has taken ${name}`,
        'Its code is already loaded, so the handler starts at once.',
      );
}

const toEvent = (time: Micros, title: string, explanation: string): Narration => ({
  ...toNarration(title, explanation),
  time,
});

/** Explains the gravest of the faults. Whatever fails calls comes first, so that a promise of failover holds. */
function explainFaults(moment: Moment): string {
  const isFaulty = (...nodes: NodeId[]): boolean => countFaulty(moment, nodes) > 0;
  const isLost = (nodes: readonly NodeId[]): boolean => countFaulty(moment, nodes) === nodes.length;
  const { hasJournal, isErasureCoded } = invokeSettings(moment.values);
  if (isFaulty(CALLER)) return 'Lambda doesn’t stop a handler when its caller goes away.';
  if ([FRONT_ENDS, ASSIGNERS, WORKERS].some(isLost)) return 'No zone is left to take over, so a new call would fail.';
  if (isFaulty(COUNTING))
    return 'Every call needs the quota check, so the real service spans several zones. In this model, a new call would fail.';
  if (isFaulty(PAYMENTS)) return 'The handler fails if it can’t charge its order.';
  const hasLeader = moment.simulator.nodes.some(
    ({ id, life }) => life instanceof Assigner && life.isServing && !isFaulty(id),
  );
  if (hasJournal && isFaulty(JOURNAL) && !hasLeader)
    return 'No assignment leader is within reach, and no follower can take over without the journal. A new call would fail.';
  if (isFaulty(PLACEMENT)) return 'Cold starts fail without placement. Warm starts don’t need it.';
  if (isFaulty(ORIGIN)) return 'A cold start fails if it has to download the code.';
  if (isFaulty(...WORKERS)) return 'A call that goes to a silent worker fails.';
  if (isFaulty(...FRONT_ENDS)) return 'A call that times out at one front end can be retried at another.';
  if (isFaulty(JOURNAL)) return 'An assignment leader serves from memory, but no follower can take over.';
  if (isFaulty(...ASSIGNERS))
    return hasJournal
      ? 'Any assignment node can lead, since the journal lists the microVMs.'
      : 'A manager knows only its own microVMs, so the others can’t reuse them.';
  if (!isFaulty(...CACHES.flat())) return 'Across a cut link, a healthy node looks like a dead one.';
  return isErasureCoded
    ? 'Any four of a zone’s five cache nodes rebuild the code. With fewer, a worker downloads it.'
    : 'Each chunk has one copy, so a worker downloads the missing ones.';
}
