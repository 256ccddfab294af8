/** Puts a challenge on a drawing: names its boxes, finds its routes, and settles every number that a run needs. */
import type { Approach, ChallengeQuestion, MechanismId } from '../../../shared/contract/challenge.ts';
import { formatNumber } from '../../../shared/util/numbers.ts';
import type { Component, DesignModel } from '../../drawing/model/model.ts';
import { readModel } from '../../drawing/model/read-model.ts';
import type { Amount, Capacity, ChallengeInput, RunChallenge, Target } from './challenge.ts';
import { drawnUses, MECHANISMS, parseAmount, tellUse, type Placement, type Use } from '../mechanisms.ts';
import { mismatchOf } from './needs.ts';
import { Numbers } from './numbers.ts';
import { Questions, tellReplication, type Replication } from './questions.ts';
import { roleIn } from './roles.ts';
import { chainTo, routeOf, type Route, type Stop } from './routes.ts';

/** A challenge as it applies to one drawing and its author's answers. */
export class Binding {
  readonly challenge: RunChallenge;
  readonly model: DesignModel;
  readonly numbers: Numbers;
  /** The target boxes, by the id of a target. */
  readonly targets: ReadonlyMap<string, Component>;
  /** The route of each operation. Empty while a box is open. */
  readonly paths: readonly Route[] = [];
  /** The same, once the choices have settled their numbers. */
  readonly routes: readonly Route[] = [];
  /** How the box that fails over replicates. */
  readonly replication: Replication | undefined;
  /** Why a box can't do what the candidate says it does. */
  readonly mismatch: string | undefined;
  /** What the candidate stated, what follows from it, and what was capped or left out. */
  readonly notes: string[] = [];
  private readonly asking: Questions;
  private readonly used = new Map<string, Use>();

  /** @throws UserError if the challenge names a number that it doesn't have */
  constructor({ text, challenge, variant, approach }: ChallengeInput) {
    const { boxes, choices, traffic, incident } = challenge;
    this.challenge = challenge;
    this.model = withoutCounts(readModel(text));
    this.numbers = new Numbers(challenge, variant);
    this.asking = new Questions(this.model, approach.answers);
    this.targets = this.asking.askBoxes(boxes);
    const chosen = choices.flatMap((choice) => this.asking.askChoice(choice) ?? []);
    if (this.targets.size < boxes.length) return;
    this.paths = traffic.map((each) => routeOf(each, traffic, this.targets, this.model, approach));
    if (chosen.length < choices.length) return;
    this.mismatch = boxes.map((target) => mismatchOf(this.targets.get(target.id)!, target, chosen)).find(Boolean);
    for (const { label, numbers, means } of chosen) {
      this.numbers.define(numbers);
      this.notes.push(`You chose “${label}”. ${this.numbers.fill(means)}`);
    }
    this.routes = this.paths;
    if (incident?.fault === 'failover') this.replication = this.asking.askReplication(this.struck!);
    if (this.replication) this.notes.push(tellReplication(this.replication));
    this.useMechanisms(approach);
    for (const use of [...this.askServers(), ...this.askTimeout(), ...this.askPace()]) this.use(use);
  }

  get questions(): readonly ChallengeQuestion[] {
    return this.asking.asked;
  }

  get uses(): readonly Use[] {
    return [...this.used.values()];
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

  /** The number of a mechanism at a box. Undefined if the box doesn't have it. */
  valueOf(mechanism: MechanismId, { id }: Component): number | undefined {
    return this.used.get(`${mechanism} ${id}`)?.value;
  }

  /** What the interviewer states about a box. If it is the target twice, the first target decides. */
  capacityOf(box: Component): Capacity<number> {
    const stated = this.targetsAt(box).map(({ takes, inMemory }) => (roleIn(box) === 'cache' && inMemory) || takes);
    const { unit = 'requests', ...amounts } = stated.reduce((first, next) => ({ ...next, ...first }), {});
    return {
      unit,
      ...Object.fromEntries(Object.entries(amounts).map(([name, amount]) => [name, this.numbers.of(amount)])),
    };
  }

  targetsAt(box: Component): readonly Target[] {
    return this.challenge.boxes.filter(({ id }) => this.targets.get(id) === box);
  }

  /** Where a candidate can put a mechanism, whether or not it helps. */
  placesFor(mechanism: MechanismId): readonly Component[] {
    const { place } = MECHANISMS[mechanism];
    if (place === 'code') return this.boxes.filter(({ role }) => ['client', 'gateway', 'server'].includes(role));
    return this.boxes.filter((box) => (place === 'path' ? box.role !== 'client' : this.targetsAt(box).length > 0));
  }

  private useMechanisms({ mechanisms }: Approach): void {
    const drawn = this.boxes.flatMap((box) => {
      const callers = this.stops.flatMap((stop) => (stop.box === box && stop.caller?.box) || []);
      return drawnUses(box, callers, this.model);
    });
    // A label may be meant for another problem, so one that doesn't apply needs no note.
    const fitting = drawn.filter((use) => this.isMeantForThis(use));
    for (const use of fitting) if (!Number.isNaN(use.value)) this.use(use);
    for (const { mechanism, box: id, value: typed = '' } of mechanisms) {
      const [box, value] = [this.model.components.get(id), parseAmount(mechanism, typed)];
      // One on another box is for another challenge.
      if (box && value !== undefined && this.placesFor(mechanism).includes(box)) this.use({ mechanism, box, value });
    }
    for (const { mechanism, box } of fitting) {
      const standsIn = (use: Use): boolean => use.box === box && MECHANISMS[use.mechanism].standsInFor === mechanism;
      if (this.uses.some((use) => use.mechanism === mechanism || standsIn(use))) continue;
      const text = `Your drawing suggests “${MECHANISMS[mechanism].label}” for ${box.name}. With what number? Type "none" if it doesn’t apply.`;
      for (const use of this.asking.askAmount(mechanism, box, text)) this.use(use);
    }
  }

  private use(use: Use): void {
    const max = this.maxOf(use);
    if (max > 0) this.used.set(`${use.mechanism} ${use.box.id}`, { ...use, value: Math.min(use.value, max) });
    if (use.value <= max) return;
    const reason = this.numbers.fill(this.challenge.because[use.mechanism] ?? '');
    const effect =
      max > 0
        ? `The most that this challenge allows is ${formatNumber(max)}, so the run uses that.`
        : 'That doesn’t apply here, so the run leaves it out.';
    this.notes.push(`${tellUse(use)}. ${effect} ${reason}`.trim());
  }

  /** 0 if it doesn't apply. */
  private maxOf({ mechanism, box }: Use): number {
    if (!this.placesFor(mechanism).includes(box)) return 0;
    return MECHANISMS[mechanism].most?.(this.placementOf(box)) ?? Infinity;
  }

  private isMeantForThis(drawn: Use): boolean {
    return this.maxOf(drawn) > 0 && (MECHANISMS[drawn.mechanism].isMeant?.(this.placementOf(drawn.box)) ?? true);
  }

  private placementOf(box: Component): Placement {
    const { routes, numbers } = this;
    const allowed = Object.entries<Amount | boolean>(this.targetsAt(box)[0]?.allows ?? {});
    return {
      allows: Object.fromEntries(
        allowed.map(([id, most]) => [id, typeof most === 'boolean' ? Number(most) : numbers.of(most)]),
      ),
      scalesOut: this.scalesOut(box),
      isStruck: box === this.struck,
      getsDeferrableWork: routes.some(
        ({ traffic, stops }) => traffic.mayWait && stops.some((stop) => stop.box === box),
      ),
      mayCopyLocally: routes.some(mayCopyLocally),
    };
  }

  private scalesOut(box: Component): boolean {
    const { servers, rate, concurrency } = this.capacityOf(box);
    return servers === undefined && (rate ?? concurrency) !== undefined;
  }

  private askServers(): readonly Use[] {
    return this.boxes
      .filter((box) => this.scalesOut(box) && this.valueOf('servers', box) === undefined)
      .flatMap((box) =>
        this.asking.askAmount('servers', box, `How many servers or shards of ${box.name} share this load?`),
      );
  }

  private askTimeout(): readonly Use[] {
    const { struck, challenge } = this;
    if (!struck || challenge.incident?.fault === 'failover' || this.valueOf('timeout', struck) !== undefined) return [];
    const caller = this.stops.find(({ box, buffer }) => box === struck && !buffer)?.caller;
    return caller
      ? this.asking.askAmount(
          'timeout',
          struck,
          `What is the timeout on calls from ${caller.box.name} to ${struck.name}? Type "none" for no timeout.`,
        )
      : [];
  }

  /** A backlog that drains at full speed crowds out other work, so its pace decides the run. */
  private askPace(): readonly Use[] {
    const isLimited = ({ box }: Stop): boolean => {
      const { rate, keyRate, quota, concurrency } = this.capacityOf(box);
      return (rate ?? keyRate ?? quota ?? concurrency) !== undefined;
    };
    const isPaced = (stop: Stop): boolean =>
      this.valueOf('rate-limit', stop.box) !== undefined || drawnConcurrency(stop) !== undefined;
    return this.routes.flatMap(({ traffic, stops }) => {
      const stop = traffic.mayWait ? stops.find((each) => each.buffer && isLimited(each)) : undefined;
      if (!stop?.buffer || stop.caller?.box === stop.buffer || chainTo(stop).some(isPaced)) return [];
      return this.asking.askAmount(
        'rate-limit',
        stop.buffer,
        `At what rate is ${stop.buffer.name} drained? Type "none" for no limit.`,
      );
    });
  }
}

/** A run may have another count than "API x4" says. */
function withoutCounts(model: DesignModel): DesignModel {
  const renamed = [...model.components].map(
    ([id, box]) => [id, { ...box, name: box.name.replace(/ [x×] ?\d+$/, '') }] as const,
  );
  return { ...model, components: new Map(renamed) };
}

/** Whether an in-process cache may answer an operation. */
export function mayCopyLocally({ traffic: { hitRate, cachedBy } }: Route): boolean {
  return hitRate !== undefined && (cachedBy?.includes('local copy') ?? true);
}

/** How many messages a consumer works on at a time, if the drawing says so. */
export function drawnConcurrency({ box: { role, drawnSettings }, buffer }: Stop): number | undefined {
  const { servers, workers } = drawnSettings;
  return buffer && role === 'server' && servers !== undefined && workers !== undefined ? servers * workers : undefined;
}
