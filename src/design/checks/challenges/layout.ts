/** Puts a challenge on a drawing: names its boxes, finds its routes, and settles their capacities. */
import type { ChallengeQuestion, MechanismId, Unmodeled } from '../../../shared/contract/design/challenge.ts';
import { affirms } from '../../drawing/model/mentions.ts';
import type { Component, DesignModel } from '../../drawing/model/model.ts';
import { readAsDrawn } from '../../drawing/model/read-model.ts';
import { cacheRecent } from '../../drawing/reading/recent.ts';
import { MECHANISMS, type Placement } from '../mechanisms.ts';
import type { Amount, Capacity, ChallengeInput, Option, RunChallenge, Target, Traffic } from './challenge.ts';
import { failoverTimeOf } from './failover.ts';
import { isShownAs, findUnmetNeed } from './needs.ts';
import { Numbers } from './numbers.ts';
import { mergeTiers, type Tier } from './peers.ts';
import { explainFixedOrder } from './priority.ts';
import { Questions, tellReplication, type Replication } from './questions.ts';
import { isServerless, roleIn } from './roles.ts';
import { mayCopyLocally, buildRoute, type Route, type Stop } from './routes.ts';

/** The roles of the boxes that run the candidate's code. */
const CODE_ROLES = ['server', 'gateway', 'client'];

/** A challenge on one drawing, before any mechanism. */
export class Layout {
  readonly input: ChallengeInput;
  readonly challenge: RunChallenge;
  readonly model: DesignModel;
  readonly numbers: Numbers;
  /** The target boxes, by the id of a target. */
  readonly targets: ReadonlyMap<string, Component>;
  /** The targets that are drawn as several boxes. `model` and `routes` have one box for each. */
  readonly tiers: readonly Tier[] = [];
  /** The route of each operation, as it is drawn. Empty while a box is open. */
  readonly paths: readonly Route[] = [];
  /** The route of each operation as it runs, once the choices have settled their numbers. */
  readonly routes: readonly Route[] = [];
  /** The candidate's answers to the choices. */
  readonly chosen: readonly Option[];
  /** How the box that fails over replicates. */
  readonly replication: Replication | undefined;
  /** Why the challenge can't run on the boxes that are named, which may still be right. */
  readonly unmodeled: Unmodeled | undefined;
  /** Why a mechanism gives wrong answers, or lacks the box that it needs. */
  readonly objections: string[] = [];
  /** What the candidate stated, what follows from it, and what was capped or left out. */
  readonly notes: string[] = [];
  protected readonly asking: Questions;

  /** @throws UserError if the challenge names a number that it doesn't have */
  constructor(input: ChallengeInput) {
    const { text, challenge, variant, approach } = input;
    const { boxes, choices, traffic, incident } = challenge;
    this.input = input;
    this.challenge = challenge;
    this.model = readModelCached(text);
    this.numbers = new Numbers(challenge, variant);
    this.asking = new Questions(this.model, approach.answers);
    this.targets = this.asking.askBoxes(boxes);
    const chosen = choices.flatMap((choice) => this.asking.askChoice(choice) ?? []);
    this.chosen = chosen;
    this.unmodeled = this.asking.unmodeled[0];
    if (this.targets.size < boxes.length) return;
    [this.unmodeled] = boxes.flatMap((target) => findUnmetNeed(this.targets.get(target.id)!, target, chosen) ?? []);
    this.paths = traffic.map((each) => buildRoute(each, traffic, this.targets, this.model, approach));
    if (chosen.length < choices.length) return;
    for (const [index, { label, numbers, means }] of chosen.entries()) {
      this.numbers.define(numbers);
      this.notes.push(`${choices[index]!.ask} “${label}”. ${this.numbers.fill(means)}`);
    }
    const merged = mergeTiers(this.model, this.targets, this.paths);
    [this.model, this.targets, this.tiers] = [merged.model, merged.targets, merged.tiers];
    this.routes = traffic.map((each) =>
      buildRoute(each, traffic, this.targets, this.model, { ...approach, paths: merged.paths }),
    );
    if (incident?.fault === 'failover') this.replication = this.asking.askReplication(this.struck!);
    if (this.replication) this.notes.push(tellReplication(this.replication, this.struck!));
  }

  get questions(): readonly ChallengeQuestion[] {
    return this.asking.asked;
  }

  get stops(): readonly Stop[] {
    return this.routes.flatMap(({ stops }) => stops);
  }

  /** The boxes on any route. */
  get boxes(): readonly Component[] {
    return [...new Set(this.stops.map(({ box }) => box))];
  }

  /** The box that the incident strikes. */
  get struck(): Component | undefined {
    return this.challenge.incident && this.targets.get(this.challenge.incident.box);
  }

  /** How long the outage, each slow call or the failover takes, in seconds. */
  get incidentTime(): number {
    const { seconds = 0, fault, meanwhile } = this.challenge.incident ?? {};
    const stated = this.numbers.of(seconds);
    return fault === 'failover' && meanwhile && this.struck ? failoverTimeOf(this.struck, stated) : stated;
  }

  /** Whether the challenge has another operation that may wait instead of this one. */
  isUrgent({ mayWait }: Traffic): boolean {
    return !mayWait && this.deferrable !== undefined;
  }

  /** The name of the only operation that a mechanism applies to. Undefined if it applies to all. */
  limitedBy(mechanism: MechanismId): string | undefined {
    return MECHANISMS[mechanism].sparesUrgentWork ? this.deferrable?.name : undefined;
  }

  /** The limits of a box. A serverless one has the capacity that the budget pays for, or else any. */
  capacityOf(box: Component): Capacity<number> {
    const stated = this.statedCapacityOf(box);
    const { rate, ...others } = stated;
    if (rate === undefined || stated.servers !== undefined || !isServerless(box)) return stated;
    const budget = this.targetsAt(box).find(({ allows }) => allows.servers !== undefined)?.allows.servers;
    return budget === undefined ? others : { ...others, servers: 1, rate: rate * this.numbers.of(budget) };
  }

  /** Whether a target's limits have their numbers, which an open choice can still decide. */
  hasNumbersFor(target: Target): boolean {
    const box = this.targets.get(target.id);
    return (box ? this.targetsAt(box) : [target]).every(({ takes, inMemory = {}, instead = [] }) =>
      [takes, inMemory, ...instead.map((each) => each.takes)].every((capacity) => this.numbers.hasAllOf(capacity)),
    );
  }

  /** What the interviewer states about a box. If it is the target twice, the first target decides. */
  statedCapacityOf(box: Component): Capacity<number> {
    const stated = this.targetsAt(box).map(
      ({ takes, inMemory, instead }) =>
        instead?.find((kind) => isShownAs(box, kind))?.takes ?? ((roleIn(box) === 'cache' && inMemory) || takes),
    );
    return this.numbers.ofCapacity(stated.reduce((first, next) => ({ ...next, ...first }), {}));
  }

  /** The box that a box's limits really belong to: the one on which its work lands, or else itself. */
  bearerOf(box: Component): Component {
    const [bearer] = this.targetsAt(box).flatMap(({ landsOn = '' }) => this.targets.get(landsOn) ?? []);
    return bearer ?? box;
  }

  /** The threads that the challenge gives a service that users wait for. */
  threadsAt(box: Component): number | undefined {
    const { threads } = this.challenge;
    const hasPool = box.role === 'server' && box !== this.struck && this.isAwaited(box);
    return hasPool && threads !== undefined ? this.numbers.of(threads) : undefined;
  }

  /** Whether a user waits for a box, because no queue is in front of it. */
  isAwaited(box: Component): boolean {
    return this.stops.some((stop) => stop.box === box && !stop.buffer);
  }

  /** Whether work waits at a box for its capacity or its threads. Beyond a quota, it's rejected instead. */
  hasLine(box: Component): boolean {
    const { rate, keyRate, concurrency } = this.capacityOf(box);
    return (rate ?? keyRate ?? concurrency ?? this.threadsAt(box)) !== undefined;
  }

  /** Whether the challenge lets a box serve urgent work first. */
  mayReorder(box: Component): boolean {
    return this.targetsAt(box).find(({ allows }) => allows.priority !== undefined)?.allows.priority ?? true;
  }

  getsSpike(box: Component): boolean {
    return this.targetsAt(box).some(({ id }) => id === this.challenge.spike?.box);
  }

  /** Replicas can share a box's load if it only gets reads, since every replica has to apply every write. */
  canReadReplicasOf(box: Component): boolean {
    const isWritten = this.routes.some(
      ({ traffic, stops }) => traffic.does === 'writes' && stops.some((stop) => stop.box === box),
    );
    return !isWritten && !isServerless(box);
  }

  /** How many copies of each key share a box's reads: the primary, and the replicas that the drawing states. */
  copiesIn(box: Component): number {
    const { replicas = 0, replicaReads = true } = box.drawnSettings;
    return replicas > 0 && replicaReads && this.canReadReplicasOf(box) ? 1 + replicas : 1;
  }

  targetsAt(box: Component): readonly Target[] {
    return this.challenge.boxes.filter(({ id }) => this.targets.get(id) === box);
  }

  /** The boxes of a mechanism's kind of place, whether or not it can act there. */
  placesFor(mechanism: MechanismId): readonly Component[] {
    const { place } = MECHANISMS[mechanism];
    // The first is the default: a server for code, and the box in trouble for a guard.
    if (place === 'code') return CODE_ROLES.flatMap((role) => this.boxes.filter((box) => box.role === role));
    if (place === 'path') return this.boxes.filter(({ role }) => role !== 'client');
    const targets = this.boxes.filter((box) => this.targetsAt(box).length > 0);
    return [...targets.filter((box) => box === this.struck), ...targets.filter((box) => box !== this.struck)];
  }

  private get deferrable(): Traffic | undefined {
    return this.challenge.traffic.find(({ mayWait }) => mayWait);
  }

  protected buildPlacement(box: Component): Placement {
    const { routes, numbers } = this;
    const {
      fallback = false,
      priority: _,
      ...amounts
    } = this.targetsAt(box).reduce<Target['allows']>((first, { allows }) => ({ ...allows, ...first }), {});
    const sent = routes.filter(({ stops }) => stops.find((stop) => CODE_ROLES.includes(stop.box.role))?.box === box);
    return {
      allows: {
        ...Object.fromEntries(Object.entries<Amount>(amounts).map(([id, most]) => [id, numbers.of(most)])),
        fallback: Number(fallback !== false),
      },
      scalesOut: this.scalesOut(box),
      isServerless: isServerless(box),
      isStruck: box === this.struck,
      isTarget: this.targetsAt(box).length > 0,
      isAwaited: this.isAwaited(box),
      hasThreads: (this.threadsAt(box) ?? box.drawnSettings.workers) !== undefined,
      cannotReorder: explainFixedOrder(this, box),
      hasDeferrableWork: this.deferrable !== undefined,
      getsDeferrableWork: this.isForDeferrableWork(box),
      startsDeferrableWork: routes.some(({ traffic, stops }) => traffic.mayWait && stops[0]?.box === box),
      mayCopyLocally: routes.some(mayCopyLocally),
      isDevice: box.role === 'client' && this.targetsAt(box).length === 0,
      isSender: sent.length > 0,
      sendsBurst: sent.some(({ traffic }) => traffic.seconds !== undefined),
    };
  }

  /** A "Waiting room" that is named for holds has no limit on the payments that pass it. */
  private isForDeferrableWork(box: Component): boolean {
    const passing = this.routes.filter(({ stops }) => stops.some((stop) => stop.box === box));
    const named = passing.filter(({ traffic }) => affirms(box.words.slice(0, 1), traffic.words));
    return (named.length > 0 ? named : passing).some(({ traffic }) => traffic.mayWait);
  }

  scalesOut(box: Component): boolean {
    const { servers, rate, concurrency } = this.capacityOf(box);
    return servers === undefined && (rate ?? concurrency) !== undefined;
  }
}

const readModelCached = cacheRecent((text) => withoutCounts(readAsDrawn(text)));

/** Removes the counts from the boxes' names, because a run may have another count than "API x4" says. */
function withoutCounts(model: DesignModel): DesignModel {
  const renamed = [...model.components].map(
    ([id, box]) => [id, { ...box, name: box.name.replace(/ [x×] ?\d+(?= |$)/, '') }] as const,
  );
  return { ...model, components: new Map(renamed) };
}
