/** Everything that can happen next in a world: steps, deliveries, lag, repairs and faults. */
import type { FlowFault } from '../../../shared/contract/flow.ts';
import { advance } from './advance.ts';
import { crash, nextStepOf, start, unlock } from './attempts.ts';
import { Evaluator } from './evaluate.ts';
import type { Scene } from './events.ts';
import type { Mishap, Repair } from './program.ts';
import { backlogOf, failOver, rowsBehind } from './replication.ts';
import { addDeliveries, hasDueMessages, isAwaited, ownAttempt, UNSENT, WAITING, type Attempt } from './world.ts';

export interface Move {
  /** Counts toward the limit of faults in a run. */
  readonly fault?: FlowFault | undefined;
  /** Whether it gets work done that is under way. If no such move is possible, that work is stuck. */
  readonly isProgress?: boolean;
  /** Changes the scene's world, which is a copy. @returns false if it has to wait */
  readonly make: (scene: Scene) => boolean | void;
}

type Offer = (move: Move) => void;

const MISHAP_FAULTS: Readonly<Partial<Record<Mishap, FlowFault>>> = {
  decline: 'decline',
  'no response': 'timeout',
  'claim expired': 'lock expiry',
};

/**
 * The moves that are possible now and aren't faults.
 * @param faults those that this search injects
 */
export function ordinaryMoves(scene: Scene, faults: ReadonlySet<FlowFault>): readonly Move[] {
  const moves: Move[] = [];
  const offer: Offer = (move) => void (move.fault || moves.push(move));
  offerWork(scene, faults, offer);
  offerRequests(scene, faults.has('race'), offer);
  return moves;
}

export function faultMoves(scene: Scene, faults: ReadonlySet<FlowFault>): readonly Move[] {
  const moves: Move[] = [];
  const offer: Offer = (move) => void (move.fault && faults.has(move.fault) && moves.push(move));
  offerWork(scene, faults, offer);
  offerAttemptFaults(scene, offer);
  if (faults.has('failover')) offerFailovers(scene, offer);
  if (scene.program.facts.has('offset')) offerRepublishing(scene, offer);
  return moves;
}

/** Each of these is a fault in some worlds, and ordinary in others. */
function offerWork(scene: Scene, faults: ReadonlySet<FlowFault>, offer: Offer): void {
  offerSteps(scene, faults.size > 0, offer);
  offerDeliveries(scene, faults.has('race'), offer);
  offerSweeps(scene, offer);
}

function offerSteps({ program, world }: Scene, mayLag: boolean, offer: Offer): void {
  for (const [position, attempt] of world.attempts.entries()) {
    const take = (scene: Scene, mishap?: Mishap): boolean => {
      scene.mishap = mishap;
      return advance(scene, ownAttempt(scene.world, position), mishap && MISHAP_FAULTS[mishap]);
    };
    offer({ isProgress: true, make: take });
    const { mishaps, staleIn: box } = nextStepOf(program, attempt);
    for (const mishap of mishaps) offer({ fault: MISHAP_FAULTS[mishap], make: (scene) => take(scene, mishap) });
    if (box === undefined || !mayLag) continue;
    for (let writes = 1; writes <= backlogOf(world, box).length; writes++)
      offer({
        make: (scene) => {
          scene.replica = rowsBehind(world, box, writes);
          scene.events?.push({ kind: 'lag', box, writes });
          return take(scene);
        },
      });
  }
}

function offerDeliveries({ program, world }: Scene, races: boolean, offer: Offer): void {
  for (const [position, { consumer, queue, due }] of world.log.entries()) {
    if (consumer < 0) continue;
    const { isSingleWriter } = program.operations[consumer]!;
    const { isDurable } = program.stores.get(program.queues.get(queue)!)!;
    const offerDelivery = (fault?: FlowFault): void =>
      offer({ fault, isProgress: !fault, make: (scene) => deliver(scene, position, isDurable, fault) });
    const isBusy = world.attempts.some((each) => each.operation === consumer && (each.isOwner || !isSingleWriter));
    const isNext = position === world.log.findIndex((each) => each.consumer === consumer && each.due > 0);
    if (due > 0 && ((isNext && !isBusy) || (races && !isSingleWriter))) offerDelivery();
    else if (isDurable && !isSingleWriter) offerDelivery('redelivery');
    else if (isDurable && due === 0 && !isBusy)
      offer({ fault: 'redelivery', make: (scene) => rewind(scene, position) });
  }
}

function deliver(scene: Scene, position: number, isDurable: boolean, fault: FlowFault | undefined): boolean {
  const { program, world } = scene;
  const { consumer, request, payload, due } = world.log[position]!;
  if (due > 0) addDeliveries(world, position, -1);
  const attempt = start(scene, consumer, request, fault);
  attempt.variables = program.slots.row(payload)!.slice();
  attempt.message = isDurable ? position : -1;
  attempt.isOwner = program.operations[consumer]!.isSingleWriter;
  attempt.offset = program.facts.has('offset') ? position + 1 : 0;
  // A pause before the first step matters only if a crash loses the message, or if that step can go several ways.
  const { mishaps, staleIn } = nextStepOf(program, attempt);
  const canVary =
    staleIn !== undefined ||
    mishaps.some((each) => !MISHAP_FAULTS[each] || program.faults.includes(MISHAP_FAULTS[each]));
  return !isDurable || canVary || advance(scene, attempt);
}

/** A single writer gets its messages in order, also when it gets them again. */
function rewind({ program, world, events }: Scene, from: number): void {
  const { consumer, queue } = world.log[from]!;
  world.log = world.log.map((each, position) =>
    each.consumer === consumer && position >= from ? { ...each, due: 1 } : each,
  );
  events?.push({ kind: 'rewind', box: program.queues.get(queue)!, fault: 'redelivery' });
}

/** The requests of this run that haven't started yet. */
export function unsent({ program: { requests }, world: { answers } }: Scene): readonly number[] {
  if (!answers.includes(UNSENT)) return [];
  const group = requests.find((_, request) => answers[request] !== UNSENT)?.group;
  const belongs = (request: number): boolean => group === undefined || requests[request]!.group === group;
  return [...answers.keys()].filter((request) => answers[request] === UNSENT && belongs(request));
}

function offerRequests(scene: Scene, races: boolean, offer: Offer): void {
  const { program, world } = scene;
  const isClient = ({ operation }: { operation: number }): boolean =>
    program.operations[operation]!.trigger.kind === 'request';
  const open = unsent(scene);
  for (const request of open) {
    const { operation, isLikePrevious } = program.requests[request]!;
    const { trigger, isSingleWriter } = program.operations[operation]!;
    if (isLikePrevious && open.includes(request - 1)) continue;
    if (trigger.kind === 'job') {
      const isOver =
        world.attempts.length === 0 &&
        !hasDueMessages(world) &&
        !open.some((each) => isClient(program.requests[each]!));
      const isDue = { 'in a race': races, 'at a deadline': races || isOver, last: isOver }[trigger.runs];
      if (!isDue || (isSingleWriter && world.attempts.some(({ isOwner }) => isOwner))) continue;
    } else if (!races && world.attempts.some(isClient)) continue;
    offer({
      make: (next) => {
        next.world.answers = world.answers.with(request, WAITING);
        const attempt = start(next, operation, request);
        // A job of a single writer runs between two of its requests.
        return trigger.kind !== 'job' || !isSingleWriter || finish(next, attempt);
      },
    });
  }
}

function finish(scene: Scene, attempt: Attempt): boolean {
  while (scene.world.attempts.includes(attempt)) if (!advance(scene, attempt)) return false;
  return true;
}

/** A relay can publish an event twice. Only a consumer that goes by offsets can tell that from a second delivery. */
function offerRepublishing({ program, world }: Scene, offer: Offer): void {
  for (const message of world.log.filter(({ isRelayed }) => isRelayed))
    offer({
      fault: 'redelivery',
      make: (scene) => {
        scene.world.log = [...world.log, { ...message, due: 1 }];
        scene.events?.push({ kind: 'republish', box: program.queues.get(message.queue)!, fault: 'redelivery' });
      },
    });
}

interface Sweep {
  readonly operation: number;
  readonly request: number;
  readonly isTimer: boolean;
  readonly repair: Repair | undefined;
}

/** The sweeps and timers whose conditions hold. */
export function dueSweeps(scene: Scene): readonly Sweep[] {
  const { operations, requests } = scene.program;
  const due: Sweep[] = [];
  for (const [operation, { trigger }] of operations.entries()) {
    if (trigger.kind !== 'sweep' && trigger.kind !== 'timer') continue;
    for (const [request, sent] of requests.entries())
      if (operations[sent.operation]!.trigger.kind === 'request' && new Evaluator(scene, request).holds(trigger.when))
        due.push({ operation, request, isTimer: trigger.kind === 'timer', repair: trigger.repair });
  }
  return due;
}

export function isWaitingForResult(scene: Scene, attempt: Attempt): boolean {
  const { awaitsResult } = nextStepOf(scene.program, attempt);
  return awaitsResult !== undefined && new Evaluator(scene, attempt.request).holds(awaitsResult);
}

/** Both wait long enough for healthy work to finish, so they overtake it only as a fault. */
function offerSweeps(scene: Scene, offer: Offer): void {
  const { attempts, log } = scene.world;
  const due = dueSweeps(scene);
  for (const { operation, request, isTimer, repair } of due) {
    const own = attempts.filter((each) => each.request === request);
    if (isTimer) {
      const isWorkedOn =
        own.length > 0 ||
        due.some((each) => each.request === request && !each.isTimer) ||
        log.some((each) => each.request === request && each.consumer >= 0 && each.due > 0);
      const fault = isWorkedOn || !repair ? 'lock expiry' : undefined;
      offer({ fault, make: (next) => advance(next, start(next, operation, request), fault) });
    } else {
      const isBusy = (each: Attempt): boolean =>
        each.operation === operation || (each.next > 0 && !isWaitingForResult(scene, each));
      const fault = own.some(isBusy) ? 'timeout' : undefined;
      offer({ fault, isProgress: !fault, make: (next) => void start(next, operation, request, fault) });
    }
  }
}

function offerAttemptFaults({ program, world }: Scene, offer: Offer): void {
  for (const [position, attempt] of world.attempts.entries()) {
    const { kind } = program.operations[attempt.operation]!.trigger;
    const withAttempt = (fault: FlowFault, make: (scene: Scene, own: Attempt, fault: FlowFault) => void): void =>
      offer({ fault, make: (next) => make(next, ownAttempt(next.world, position), fault) });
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

function offerFailovers({ program, world }: Scene, offer: Offer): void {
  for (const [box, { losesWrites }] of program.stores) {
    if (!losesWrites || world.attempts.some(({ transactions }) => transactions.some((each) => each.box === box)))
      continue;
    const offerLoss = (writes: number, lose: (scene: Scene) => void): void =>
      offer({
        fault: 'failover',
        make: (scene) => {
          scene.events?.push({ kind: 'failover', box, writes, fault: 'failover' });
          lose(scene);
        },
      });
    for (let writes = 1; writes <= backlogOf(world, box).length; writes++)
      offerLoss(writes, (scene) => failOver(scene.world, box, writes));
    const last = world.log.at(-1);
    if (!last || program.queues.get(last.queue) !== box) continue;
    const kept =
      1 +
      world.log.findLastIndex((each) => each.queue !== last.queue || each.request !== last.request || each.due === 0);
    if (kept < world.log.length && world.attempts.every(({ message }) => message < kept))
      offerLoss(1, (scene) => void (scene.world.log = world.log.slice(0, kept)));
  }
}

function timeOut(scene: Scene, attempt: Attempt): void {
  attempt.isAbandoned = true;
  scene.events?.push({ kind: 'timeout', actor: attempt, fault: 'timeout' });
  start(scene, attempt.operation, attempt.request);
}

/** The new owner of a partition starts at the message that the paused one hasn't acknowledged. */
function replaceOwner({ world, events }: Scene, attempt: Attempt): void {
  if (attempt.message >= 0) addDeliveries(world, attempt.message, 1);
  attempt.message = -1;
  attempt.isOwner = false;
  events?.push({ kind: 'owner replaced', actor: attempt, fault: 'lock expiry' });
}
