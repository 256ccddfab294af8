/** Everything that can happen next in a world: steps, deliveries, lag and faults. */
import type { FlowFault } from '../../../shared/contract/flow.ts';
import { advance } from './advance.ts';
import { crash, nextStepOf, start, unlock } from './attempts.ts';
import { leap, leapsIn } from './clock.ts';
import type { Environment } from './environment.ts';
import { isBackingOff } from './messages.ts';
import type { StepFault } from './program.ts';
import { expire, leasesIn } from './keyspace.ts';
import { backlogOf, failOver, rowsBehind } from './replication.ts';
import { addDeliveries, hasDueMessages, isAwaited, ownAttempt, UNSENT, WAITING, type Attempt } from './world.ts';

export interface Move {
  /** The move's fault, which counts toward the limit of faults in a run. */
  readonly fault?: FlowFault | undefined;
  /** Whether the move gets work done that is under way. If no such move is possible, that work is stuck. */
  readonly isProgress?: boolean;
  /** The index of the attempt that makes or suffers the move. */
  readonly attempt?: number;
  /** Whether a client sends its request, or gives up waiting for the answer. */
  readonly isRequest?: boolean;
  readonly isTimeout?: boolean;
  /** Changes the environment's world, which is a copy. @returns false if it has to wait */
  readonly make: (env: Environment) => boolean | void;
}

type Offer = (move: Move) => void;

const KINDS_OF_FAULTS: Readonly<Record<StepFault, FlowFault>> = {
  decline: 'decline',
  'no response': 'timeout',
};

/**
 * The moves that are possible now and aren't faults.
 * @param faults those that this search injects
 */
export function ordinaryMoves(env: Environment, faults: ReadonlySet<FlowFault>): readonly Move[] {
  const moves: Move[] = [];
  const offer: Offer = (move) => void (move.fault || moves.push(move));
  offerWork(env, faults, offer);
  offerRequests(env, faults.has('race'), offer);
  if (moves.length === 0) offerLateDeliveries(env, offer);
  return moves;
}

export function faultMoves(env: Environment, faults: ReadonlySet<FlowFault>): readonly Move[] {
  const moves: Move[] = [];
  const offer: Offer = (move) => void (move.fault && faults.has(move.fault) && moves.push(move));
  offerWork(env, faults, offer);
  offerAttemptFaults(env, offer);
  if (faults.has('lock expiry')) offerExpiries(env, offer);
  if (faults.has('failover')) offerFailovers(env, offer);
  return moves;
}

/** Offers the moves that are faults in some worlds, and ordinary in others. */
function offerWork(env: Environment, faults: ReadonlySet<FlowFault>, offer: Offer): void {
  // Lag is no fault, so only a first pass leaves it out, if another one follows.
  offerSteps(env, faults.size > 0 || env.program.faults.length === 0, offer);
  offerDeliveries(env, faults.has('race'), offer);
}

function offerSteps({ program, world }: Environment, mayLag: boolean, offer: Offer): void {
  for (const [index, attempt] of world.attempts.entries()) {
    const take = (env: Environment, fault?: StepFault): boolean => {
      env.fault = fault;
      return advance(env, ownAttempt(env.world, index), fault && KINDS_OF_FAULTS[fault]);
    };
    offer({ attempt: index, isProgress: true, make: take });
    const { faults, staleIn: box } = nextStepOf(program, attempt);
    for (const fault of faults)
      offer({ attempt: index, fault: KINDS_OF_FAULTS[fault], make: (env) => take(env, fault) });
    if (box === undefined || !mayLag) continue;
    for (let writes = 1; writes <= backlogOf(world, box).length; writes++)
      offer({
        make: (env) => {
          env.replica = rowsBehind(world, box, writes);
          env.events?.push({ kind: 'lag', box, writes });
          return take(env);
        },
      });
  }
}

function offerDeliveries({ program, world }: Environment, races: boolean, offer: Offer): void {
  for (const [index, { consumer, queue, due }] of world.log.entries()) {
    if (consumer < 0 || isBackingOff(world.log[index]!)) continue;
    const { isSingleWriter } = program.operations[consumer]!;
    const { isDurable } = program.stores.get(program.queues.get(queue)!)!;
    const offerDelivery = (fault?: FlowFault): void =>
      offer({ fault, isProgress: !fault, make: (env) => deliver(env, index, isDurable, fault) });
    const isBusy = world.attempts.some((each) => each.operation === consumer && (each.isOwner || !isSingleWriter));
    const isNext =
      index ===
      world.log.findIndex(
        (each) => each.consumer === consumer && each.due > 0 && (isSingleWriter || !isBackingOff(each)),
      );
    if (due > 0 && ((isNext && !isBusy) || (races && !isSingleWriter))) offerDelivery();
    else if (isDurable && !isSingleWriter) offerDelivery('redelivery');
    else if (isDurable && due === 0 && !isBusy) offer({ fault: 'redelivery', make: (env) => rewind(env, index) });
  }
}

/** The messages that are backing off take turns, since one may be waiting for another. */
function offerLateDeliveries({ program, world: { log } }: Environment, offer: Offer): void {
  const waiting = log.filter(
    (message) =>
      isBackingOff(message) &&
      (!program.operations[message.consumer]!.isSingleWriter ||
        message === log.find(({ consumer, due }) => consumer === message.consumer && due > 0)),
  );
  for (const message of waiting)
    if (waiting.every(({ failures }) => failures >= message.failures))
      offer({ isProgress: true, make: (env) => deliver(env, log.indexOf(message), true, undefined) });
}

function deliver(env: Environment, index: number, isDurable: boolean, fault: FlowFault | undefined): boolean {
  const { program, world } = env;
  const { consumer, request, payload, due } = world.log[index]!;
  if (due > 0) addDeliveries(world, index, -1);
  const attempt = start(env, consumer, request, fault, world.log[index]);
  attempt.variables = program.slots.row(payload)!.slice();
  attempt.message = isDurable ? index : -1;
  attempt.isOwner = program.operations[consumer]!.isSingleWriter;
  // A pause before the first step matters only if a crash loses the message, or if that step can go several ways.
  const { faults, staleIn } = nextStepOf(program, attempt);
  const canVary = staleIn !== undefined || faults.some((each) => program.faults.includes(KINDS_OF_FAULTS[each]));
  return !isDurable || canVary || advance(env, attempt);
}

/**
 * Makes a consumer's messages due again from an index of the log on. A single writer gets its messages in order, also
 * when it gets them again.
 */
function rewind({ program, world, events }: Environment, from: number): void {
  const { consumer, queue } = world.log[from]!;
  world.log = world.log.map((each, index) =>
    each.consumer === consumer && index >= from ? { ...each, due: 1 } : each,
  );
  events?.push({ kind: 'rewind', box: program.queues.get(queue)!, fault: 'redelivery' });
}

/** The requests of this run that haven't started yet. */
export function unsent({ program: { requests }, world: { answers } }: Environment): readonly number[] {
  if (!answers.includes(UNSENT)) return [];
  const group = requests.find((_, request) => answers[request] !== UNSENT)?.group;
  const belongs = (request: number): boolean => group === undefined || requests[request]!.group === group;
  return [...answers.keys()].filter((request) => answers[request] === UNSENT && belongs(request));
}

function offerRequests(env: Environment, races: boolean, offer: Offer): void {
  const { program, world } = env;
  const isClient = ({ operation }: { operation: number }): boolean =>
    program.operations[operation]!.trigger.kind === 'request';
  const open = unsent(env);
  for (const request of open) {
    const { operation, isLikePrevious } = program.requests[request]!;
    const { trigger } = program.operations[operation]!;
    if (isLikePrevious && open.includes(request - 1)) continue;
    if (trigger.kind === 'job') {
      const isOver =
        world.attempts.length === 0 &&
        !hasDueMessages(world) &&
        !open.some((each) => isClient(program.requests[each]!));
      if (!isOver) continue;
    } else if (!races && world.attempts.some(isClient)) continue;
    offer({
      isRequest: trigger.kind === 'request',
      make: (next) => {
        next.world.answers = world.answers.with(request, WAITING);
        const wait = trigger.kind === 'job' && leapsIn(next).at(-1);
        if (wait) passTime(next, wait);
        start(next, operation, request);
      },
    });
  }
}

function offerAttemptFaults({ program, world }: Environment, offer: Offer): void {
  for (const [index, attempt] of world.attempts.entries()) {
    const { kind } = program.operations[attempt.operation]!.trigger;
    const withAttempt = (fault: FlowFault, make: (env: Environment, own: Attempt, fault: FlowFault) => void): void =>
      offer({
        attempt: index,
        fault,
        isTimeout: make === timeOut,
        make: (next) => make(next, ownAttempt(next.world, index), fault),
      });
    // Before its first step, only a consumer has something to lose.
    if (kind !== 'job' && (attempt.next > 0 || kind === 'message')) {
      withAttempt('crash with retry', crash);
      withAttempt('crash without retry', crash);
    }
    if (isAwaited(program, world, attempt)) withAttempt('timeout', timeOut);
    if (attempt.isOwner) withAttempt('lock expiry', replaceOwner);
    for (const { box, name } of attempt.locks.filter(({ lasts }) => lasts === 'lease'))
      withAttempt('lock expiry', (next, actor, fault) => {
        unlock(next.world, actor, name);
        next.events?.push({ kind: 'lock expires', actor, box, fault });
      });
  }
}

function offerExpiries(env: Environment, offer: Offer): void {
  for (const slot of leasesIn(env)) offer({ fault: 'lock expiry', make: (next) => expire(next, slot) });
  for (const seconds of leapsIn(env))
    offer({ fault: 'lock expiry', make: (next) => passTime(next, seconds, 'lock expiry') });
}

function passTime(env: Environment, seconds: number, fault?: FlowFault): void {
  env.events?.push({ kind: 'time passes', box: env.program.operations[0]!.service, seconds, fault });
  leap(env, seconds);
}

function offerFailovers({ program, world }: Environment, offer: Offer): void {
  for (const [box, { losesWrites }] of program.stores) {
    if (!losesWrites || world.attempts.some(({ transactions }) => transactions.some((each) => each.box === box)))
      continue;
    const offerLoss = (writes: number, lose: (env: Environment) => void): void =>
      offer({
        fault: 'failover',
        make: (env) => {
          env.events?.push({ kind: 'failover', box, writes, fault: 'failover' });
          lose(env);
        },
      });
    for (let writes = 1; writes <= backlogOf(world, box).length; writes++)
      offerLoss(writes, (env) => failOver(env.world, box, writes));
    const last = world.log.at(-1);
    if (!last || program.queues.get(last.queue) !== box) continue;
    const kept =
      1 +
      world.log.findLastIndex((each) => each.queue !== last.queue || each.request !== last.request || each.due === 0);
    if (kept < world.log.length && world.attempts.every(({ message }) => message < kept))
      offerLoss(1, (env) => void (env.world.log = world.log.slice(0, kept)));
  }
}

function timeOut(env: Environment, attempt: Attempt): void {
  attempt.isAbandoned = true;
  env.events?.push({ kind: 'timeout', actor: attempt, fault: 'timeout' });
  start(env, attempt.operation, attempt.request);
}

/** The new owner of a partition starts at the message that the paused one hasn't acknowledged. */
function replaceOwner({ world, events }: Environment, attempt: Attempt): void {
  if (attempt.message >= 0) addDeliveries(world, attempt.message, 1);
  attempt.message = -1;
  attempt.isOwner = false;
  events?.push({ kind: 'owner replaced', actor: attempt, fault: 'lock expiry' });
}
