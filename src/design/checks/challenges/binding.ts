/** Adds the mechanisms to a challenge's layout: those that are drawn or added, and the numbers that we ask for. */
import {
  isAbout,
  MECHANISM_IDS,
  type Approach,
  type MechanismId,
  type MisplacedMechanism,
} from '../../../shared/contract/design/challenge.ts';
import { formatNumber } from '../../../shared/util/numbers.ts';
import { affirms } from '../../drawing/model/mentions.ts';
import type { Component, Connection } from '../../drawing/model/model.ts';
import { isVaried, type ChallengeInput, type Need, type Traffic } from './challenge.ts';
import {
  amountIn,
  drawnUses,
  effectOf,
  idOfUse,
  MECHANISMS,
  parseAmount,
  tellUse,
  type Effect,
  type Use,
} from '../mechanisms.ts';
import { findLimiterBeside, findStandInArrow } from './beside.ts';
import { cachesOn } from './demand.ts';
import { Layout } from './layout.ts';
import { chainTo, nameRoutes, type Stop } from './routes.ts';

/** A challenge as it applies to one drawing and its author's answers. */
export class Binding extends Layout {
  /** The TTL in seconds of each cache whose copies have to be fresh. */
  readonly ttls = new Map<Component, number>();
  /** The arrow to the box that answers instead of the one in trouble. */
  standIn: Connection | undefined;
  /** The mechanisms that labels name on the paths, but that the run doesn't have. */
  readonly ignored: readonly Use[];
  /** The remarks that say why the run caps a use of a mechanism or leaves it out, by the id of the use. */
  readonly refusals = new Map<string, string>();
  /** The mechanisms that the candidate has added where they can't act. */
  readonly misplaced: MisplacedMechanism[] = [];
  /** The ids of the questions about boxes beside the paths. A run without their answers leaves those boxes out. */
  readonly optionalQuestions: readonly string[];
  private readonly estimatedRate: number | undefined;
  private drawn: readonly Use[] = [];
  private readonly used = new Map<string, Use>();

  /** @throws UserError if the challenge names a number that it doesn't have */
  constructor(input: ChallengeInput) {
    super(input);
    this.estimatedRate = isVaried(input.challenge, input.variant) ? undefined : input.challenge.estimatedRate;
    const drawn = this.findDrawnUses();
    this.useMechanisms(drawn, input.approach);
    for (const use of [...this.askServers(), ...this.askTimeout(), ...this.askPace(), ...this.askOverflow()])
      this.use(use);
    this.askTtls();
    const asked = this.questions.length;
    for (const use of [...this.askAboutLimiter(), ...this.askAboutStandIn()]) this.use(use);
    this.optionalQuestions = this.questions.slice(asked).map(({ id }) => id);
    // A fallback only starts at a timeout.
    for (const use of this.askTimeout()) this.use(use);
    this.ignored = this.findIgnored(drawn);
  }

  get uses(): readonly Use[] {
    return [...this.used.values()];
  }

  /** What the drawing alone says about each question or use, if anything, by its id. */
  get drawnFacts(): ReadonlyMap<string, string | number | undefined> {
    const uses = this.boxes.flatMap((box) =>
      MECHANISM_IDS.map((mechanism) => [idOfUse(mechanism, box.id), this.findDrawn(mechanism, box)?.value] as const),
    );
    return new Map<string, string | number | undefined>([...this.asking.drawnAnswers, ...uses]);
  }

  /** Whether a second box does the work of the one that the incident strikes. */
  get hasStandIn(): boolean {
    return this.uses.some((use) => use.box === this.struck && this.standInFor(use) !== undefined);
  }

  /** The arrow that a caller of the box in trouble takes instead, if its label or that of its box says so. */
  private get drawnFallback(): Connection | undefined {
    const { connections, components } = this.model;
    const callers = this.stops.filter(({ box }) => box === this.struck).flatMap(chainTo);
    return connections.find(
      ({ from, to, words }) =>
        callers.some(({ box }) => box.id === from && box !== this.struck) &&
        !this.boxes.some(({ id }) => id === to) &&
        affirms([...words, ...components.get(to)!.words], MECHANISMS.fallback.words!),
    );
  }

  /** The mechanisms at a box. With a caller, one that guards calls has the number of that caller's arrow, if any. */
  usesAt(box: Component, caller?: Component): readonly Use[] {
    return this.uses.flatMap((use) => {
      if (use.box !== box) return [];
      if (!caller || !use.byCaller) return use;
      const value = use.byCaller.get(caller.id);
      return value === undefined ? [] : { ...use, value };
    });
  }

  /** The mechanisms that act on an operation at one of its stops. */
  usesOn({ box, caller }: Stop, traffic: Traffic): readonly Use[] {
    const isSpared = ({ mechanism }: Use): boolean =>
      MECHANISMS[mechanism].sparesUrgentWork === true && this.isUrgent(traffic);
    return this.usesAt(box, caller?.box).filter((use) => !isSpared(use));
  }

  /** What the mechanisms at a box do to it, and to an operation there. */
  effectAt(box: Component, traffic?: Traffic): Effect {
    const passing = this.routes.filter(({ stops }) => stops.some((stop) => stop.box === box));
    const stop = passing.find((route) => route.traffic === traffic)?.stops.find((each) => each.box === box);
    const { callSeconds } = this.targetsAt(box).find((target) => target.callSeconds !== undefined) ?? {};
    const effect = effectOf(this.usesAt(box, stop?.caller?.box), {
      rate: passing.reduce((sum, route) => sum + this.numbers.of(route.traffic.rate), 0),
      needsWholeKey: traffic?.wholeKey === true,
      isUrgent: traffic !== undefined && this.isUrgent(traffic),
      callSeconds: callSeconds !== undefined && stop && !stop.buffer ? this.numbers.of(callSeconds) : undefined,
    });
    const copies = this.copiesIn(box);
    return copies > 1 ? { ...effect, keys: (effect.keys ?? 1) * copies } : effect;
  }

  serversOf(box: Component): number {
    return this.capacityOf(box).servers ?? this.effectAt(box).servers ?? 1;
  }

  /** Whether a mechanism can act at a box at all, although the challenge may still cap it or leave it out. */
  canAct(mechanism: MechanismId, box: Component): boolean {
    return (
      this.placesFor(mechanism).includes(box) && this.explainMisplacement({ mechanism, box, value: 1 }) === undefined
    );
  }

  /** Whether a mechanism can change the run at a box, or on one caller's arrow to it. */
  isEffective(mechanism: MechanismId, box: Component, caller?: Component): boolean {
    const matters = MECHANISMS[mechanism].matters?.(this.buildPlacement(box)) ?? true;
    return (
      matters && this.maxOf({ mechanism, box, value: 1, ...(caller && { byCaller: new Map([[caller.id, 1]]) }) }) > 0
    );
  }

  /** Whether the run takes a mechanism from its setting on a box, or on a caller's arrow to that box. */
  readsSetting(mechanism: MechanismId, box: Component, caller?: Component): boolean {
    const isStated = MECHANISMS[mechanism].isStatedAt?.(box) ?? true;
    return isStated && this.isEffective(mechanism, box, caller) && this.isMeantForThis({ mechanism, box, value: 1 });
  }

  /** Whether the run has a mechanism with the drawing's number, as far as the challenge allows it. */
  isAsDrawn(mechanism: MechanismId, box: Component): boolean {
    const drawn = this.findDrawn(mechanism, box);
    return drawn !== undefined && Math.min(drawn.value, this.maxOf(drawn)) === this.amountOf(mechanism, box);
  }

  /** Why a mechanism is capped or left out at a box. It is empty if nobody has given a reason. */
  explainLimitOn(mechanism: MechanismId, box: Component, byCaller?: Use['byCaller']): string {
    const misplacement = this.explainMisplacement({ mechanism, box, value: 1, ...(byCaller && { byCaller }) });
    const excuse = misplacement || MECHANISMS[mechanism].excuse?.(this.buildPlacement(box));
    return excuse || this.numbers.fill(this.challenge.because[mechanism] ?? '');
  }

  /** The number that the candidate has given for a mechanism in the estimates, if it was for this load. */
  estimateFor(mechanism: MechanismId): string | undefined {
    return mechanism === 'rate-limit' ? this.estimatedRate?.toString() : undefined;
  }

  /** Why a mechanism can't act where it is. It's empty if only the challenge says why, and undefined if it can act. */
  private explainMisplacement({ mechanism, box, byCaller }: Use): string | undefined {
    const { place, sparesUrgentWork, misplacement } = MECHANISMS[mechanism];
    if (place !== 'call') {
      const reason = misplacement?.(this.buildPlacement(box));
      return reason === false ? undefined : reason;
    }
    const isGuarded = ({ box: callee, caller }: Stop): boolean =>
      callee === box && caller !== undefined && (byCaller?.has(caller.box.id) ?? true);
    const calling = this.routes.filter(({ stops }) => stops.some(isGuarded));
    if (calling.length === 0) return `No tested request calls ${box.name}.`;
    return sparesUrgentWork && calling.every(({ traffic }) => this.isUrgent(traffic))
      ? `Only ${nameRoutes(calling)} requests make those calls, so it holds back no “${this.limitedBy(mechanism)}” request.`
      : undefined;
  }

  private askAmount(mechanism: MechanismId, box: Component, text: string): readonly Use[] {
    const value = this.estimateFor(mechanism);
    return this.asking.askAmount(mechanism, box, text, value === undefined ? undefined : { value, source: 'estimate' });
  }

  private findDrawn(mechanism: MechanismId, box: Component): Use | undefined {
    return this.drawn.find((use) => use.mechanism === mechanism && use.box === box);
  }

  private findDrawnUses(): readonly Use[] {
    return this.boxes.flatMap((box) => {
      const callers = this.stops.flatMap((stop) => (stop.box === box && stop.caller?.box) || []);
      const fallback: Use[] =
        box === this.struck && this.drawnFallback ? [{ mechanism: 'fallback', box, value: 1 }] : [];
      const uses = drawnUses(box, callers, this.model, this.findAttachedCaches(box));
      return [...uses.map((use) => this.withReplicas(use)), ...fallback];
    });
  }

  /** The caches that a box calls, except those that the run has as boxes of their own. */
  private findAttachedCaches({ id }: Component): readonly Component[] {
    const { connections, components } = this.model;
    return connections
      .flatMap(({ from, to }) => (from === id ? components.get(to)! : []))
      .filter((cache) => cache.role === 'cache' && !this.boxes.includes(cache));
  }

  private findIgnored(drawn: readonly Use[]): readonly Use[] {
    // One label can name a mechanism at several boxes, so it counts as read if any of them takes it.
    const isRead = (use: Use): boolean =>
      this.isMeantForThis(use) || this.refusals.has(idOfUse(use.mechanism, use.box.id));
    const read = [...this.uses, ...drawn.filter(isRead)].map(({ mechanism }) => mechanism);
    // A name such as "Video bucket" says what a box is, and states no mechanism.
    const unread = drawn.filter(
      ({ mechanism, box, isOnlyNamed }) =>
        isOnlyNamed && !read.includes(mechanism) && !Number.isNaN(amountIn([box.name], mechanism)),
    );
    return unread.filter((use) => use === unread.find(({ mechanism }) => mechanism === use.mechanism));
  }

  private useMechanisms(drawn: readonly Use[], { mechanisms }: Approach): void {
    const fitting = drawn.filter((use) => this.isMeantForThis(use));
    this.drawn = fitting.filter(({ value }) => !Number.isNaN(value));
    for (const use of this.drawn) this.use(use);
    const stated = mechanisms.filter((each) => isAbout(each, this.limitedBy(each.mechanism)));
    for (const { mechanism, box: id, value: typed = '' } of stated) {
      const [box, value] = [this.model.components.get(id), parseAmount(mechanism, typed)];
      // A mechanism on a box that can't have it here is for another challenge.
      if (!box || value === undefined || !this.placesFor(mechanism).includes(box)) continue;
      if (this.isRuledOut({ mechanism, box, value }))
        this.objections.push(this.tellRuledOut({ mechanism, box, value }));
      else this.use({ mechanism, box, value });
      if (this.canAct(mechanism, box)) continue;
      const reason = this.refusals.get(idOfUse(mechanism, id));
      if (reason) this.misplaced.push({ mechanism, label: MECHANISMS[mechanism].label, box: id, reason });
    }
    // A setting that can't act is listed as untested, but a candidate who drew it as the fix has to hear why.
    for (const use of drawn)
      if (
        isDrawnInVain(use, this.uses) &&
        this.placesFor(use.mechanism).includes(use.box) &&
        this.explainMisplacement(use)
      )
        this.use(use);
    for (const { mechanism, box } of fitting) {
      const standsIn = (use: Use): boolean => use.box === box && MECHANISMS[use.mechanism].standsInFor === mechanism;
      if (this.uses.some((use) => use.mechanism === mechanism || standsIn(use))) continue;
      const text = `Your drawing suggests “${MECHANISMS[mechanism].label}” for ${box.name}. With what number? Type "none" if it doesn’t apply.`;
      for (const use of this.askAmount(mechanism, box, text)) this.use(use);
    }
  }

  /** Where a box only gets reads, the replicas of its shards share them. */
  private withReplicas(use: Use): Use {
    return use.mechanism === 'servers' ? { ...use, value: use.value * this.copiesIn(use.box) } : use;
  }

  private use(use: Use): void {
    const max = this.maxOf(use);
    if (max > 0) this.used.set(idOfUse(use.mechanism, use.box.id), { ...use, value: Math.min(use.value, max) });
    if (max > 0) this.findStandIn(use);
    if (use.value <= max) return;
    const effect =
      max > 0
        ? `this challenge allows at most ${formatNumber(max)}, so the run uses that`
        : `${this.explainMisplacement(use) === undefined ? 'that doesn’t apply here' : 'it can’t act there'}, so the run leaves it out`;
    const reason = this.explainLimitOn(use.mechanism, use.box, use.byCaller);
    const note = `The design has ${tellUse(use)}, but ${effect}. ${reason}`.trim();
    this.refusals.set(idOfUse(use.mechanism, use.box.id), note);
  }

  /** Leaving out a fallback that the operation can't have would hide that users get wrong answers. */
  private isRuledOut(use: Use): boolean {
    const isFalseAnswer =
      use.box === this.struck && MECHANISMS[use.mechanism].standsInForBox === true && this.maxOf(use) === 0;
    return isFalseAnswer || this.challenge.rulesOut?.includes(use.mechanism) === true;
  }

  private tellRuledOut(use: Use): string {
    const reason = this.challenge.because[use.mechanism] ?? `This operation can’t do without ${use.box.name}.`;
    return `With ${tellUse(use)}, users get wrong answers. ${this.numbers.fill(reason)}`;
  }

  /** A fallback to another box needs that box, and an arrow to it from the path. */
  private findStandIn(use: Use): void {
    const [{ box }, need] = [use, this.standInFor(use)];
    if (MECHANISMS[use.mechanism].standsInForBox && box === this.struck) this.standIn = this.drawnFallback;
    if (!need) return;
    this.standIn = findStandInArrow(this, need);
    const standIn = this.model.components.get(this.standIn?.to ?? '');
    if (standIn) this.notes.push(`We assumed that ${standIn.name} answers what ${box.name} doesn’t.`);
    else
      this.objections.push(`A fallback for ${box.name} needs ${need.what}, and no arrow leads from the path to one.`);
  }

  private standInFor({ mechanism, box }: Use): Need | undefined {
    const allowed = this.targetsAt(box)[0]?.allows.fallback;
    return MECHANISMS[mechanism].standsInForBox && typeof allowed === 'object' ? allowed : undefined;
  }

  /** The largest value that a mechanism may have at a box, or 0 if it doesn't apply there. */
  private maxOf(use: Use): number {
    const { mechanism, box } = use;
    if (!this.placesFor(mechanism).includes(box) || this.explainMisplacement(use) !== undefined) return 0;
    return MECHANISMS[mechanism].most?.(this.buildPlacement(box)) ?? Infinity;
  }

  private isMeantForThis(drawn: Use): boolean {
    return (
      this.maxOf(drawn) > 0 && (MECHANISMS[drawn.mechanism].isMeant?.(this.buildPlacement(drawn.box), drawn) ?? true)
    );
  }

  private askServers(): readonly Use[] {
    return this.boxes
      .filter((box) => this.scalesOut(box))
      .flatMap((box) => {
        const use = this.used.get(idOfUse('servers', box.id));
        // Where idle servers count against a design, a drawn count is only a proposal.
        const isProposed =
          this.drawn.some((each) => each.mechanism === 'servers' && each.box === box && each.value === use?.value) &&
          this.targetsAt(box).some(({ sized, utilization }) => sized || utilization?.atLeast !== undefined);
        if (use && !isProposed) return [];
        return this.asking.askAmount(
          'servers',
          box,
          `How many ${box.role === 'server' ? 'servers' : 'servers or shards'} of ${box.name} share this load?`,
          use && { value: String(use.value), source: 'drawing' },
        );
      });
  }

  private askTimeout(): readonly Use[] {
    const { struck, challenge } = this;
    if (!struck || challenge.incident?.fault === 'failover') return [];
    // Behind a queue nobody waits for the call, but a fallback only starts at its timeout, and an answer stays.
    const matters = this.amountOf('fallback', struck) !== undefined || this.asking.hasAnswerFor('timeout', struck);
    const isUnbounded = ({ box, caller }: Stop): boolean =>
      box === struck && !this.usesAt(box, caller?.box).some(({ mechanism }) => mechanism === 'timeout');
    const open = this.stops.filter(isUnbounded);
    const caller = open.find(({ buffer }) => !buffer || matters)?.caller;
    if (!caller) return [];
    const text = `What is the timeout on calls from ${caller.box.name} to ${struck.name}? Type "none" for no timeout.`;
    const drawn = this.used.get(idOfUse('timeout', struck.id))?.byCaller;
    return this.asking.askAmount('timeout', struck, text).map((use) => {
      const answered = open.flatMap((stop) => (stop.caller ? [[stop.caller.box.id, use.value] as const] : []));
      return drawn ? { ...use, byCaller: new Map([...drawn, ...answered]) } : use;
    });
  }

  /** A waiting room or a rate limiter is often drawn beside the path, where a gateway asks it whom to let in. */
  private askAboutLimiter(): readonly Use[] {
    const route = this.routes.find(({ traffic }) => traffic.mayWait);
    const isAsked = this.questions.some(({ id, answer }) => !answer && id.startsWith(idOfUse('rate-limit', '')));
    if (!route || this.challenge.incident || isAsked || this.uses.some(({ mechanism }) => mechanism === 'rate-limit'))
      return [];
    const { limiter, host } = findLimiterBeside(this, route) ?? {};
    if (!limiter || !host) return [];
    const text = `Your drawing has ${limiter.name} beside the path of “${route.traffic.name}”. How many of those requests does it let in? Type "none" if it doesn’t limit them.`;
    return this.askAmount('rate-limit', limiter, text).map((use) => ({ ...use, box: host, decider: limiter }));
  }

  /** A second provider may be drawn without a word on when it's used. */
  private askAboutStandIn(): readonly Use[] {
    const box = this.struck;
    const use: Use | undefined = box && { mechanism: 'fallback', box, value: 1 };
    const need = use && this.amountOf('fallback', use.box) === undefined && this.standInFor(use);
    const standIn = need && this.model.components.get(findStandInArrow(this, need)?.to ?? '');
    if (!use || !standIn) return [];
    const text = `Does ${standIn.name} take over when a call to ${use.box.name} fails?`;
    return this.asking.askWhether(idOfUse('fallback', use.box.id), text) ? [use] : [];
  }

  /** Under a load, nothing fails by itself, so the candidate says when the fallback begins. */
  private askOverflow(): readonly Use[] {
    const route = this.routes.find(({ traffic }) => traffic.mayWait);
    if (!route || this.challenge.incident) return [];
    const has = (mechanism: MechanismId) => route.stops.find(({ box }) => this.amountOf(mechanism, box) !== undefined);
    const box = has('fallback')?.box;
    if (!box || route.stops.some(({ buffer }) => buffer) || has('rate-limit') || has('bulkhead')) return [];
    return this.askAmount('rate-limit', box, `Beyond what rate does “${route.traffic.name}” get the fallback?`);
  }

  private askTtls(): void {
    const strict = this.routes.filter(({ traffic }) => traffic.goals.fresh !== undefined);
    for (const box of strict.flatMap((route) => cachesOn(this, route))) {
      const seconds = this.asking.askTtl(box);
      if (seconds !== undefined) this.ttls.set(box, seconds);
    }
  }

  private amountOf(mechanism: MechanismId, { id }: Component): number | undefined {
    return this.used.get(idOfUse(mechanism, id))?.value;
  }

  /** A backlog that drains at full speed crowds out other work, so its pace decides the run. */
  private askPace(): readonly Use[] {
    const isLimited = ({ box }: Stop): boolean => {
      const { rate, keyRate, quota, concurrency } = this.capacityOf(box);
      return (rate ?? keyRate ?? quota ?? concurrency) !== undefined;
    };
    const isPaced = (stop: Stop): boolean =>
      (['rate-limit', 'bulkhead'] as const).some((each) => this.amountOf(each, stop.box) !== undefined) ||
      drawnConcurrency(stop) !== undefined;
    return this.routes.flatMap(({ traffic, stops }) => {
      const stop = traffic.mayWait ? stops.find((each) => each.buffer && isLimited(each)) : undefined;
      if (!stop?.buffer || stop.caller?.box === stop.buffer || chainTo(stop).some(isPaced)) return [];
      return this.askAmount(
        'rate-limit',
        stop.buffer,
        `At what rate is ${stop.buffer.name} drained? Type "none" for no limit.`,
      );
    });
  }
}

/** Whether a drawn mechanism could be meant as the fix, and no other box has it. A count of servers isn't one. */
function isDrawnInVain({ mechanism, value }: Use, uses: readonly Use[]): boolean {
  const isPlaced = mechanism === 'priority' || mechanism === 'jitter' || mechanism === 'bulkhead';
  return isPlaced && !Number.isNaN(value) && !uses.some((use) => use.mechanism === mechanism);
}

/** How many messages a consumer works on at a time, if the drawing says so. */
export function drawnConcurrency({ box: { role, drawnSettings }, buffer }: Stop): number | undefined {
  const { servers = 1, workers } = drawnSettings;
  return buffer && role === 'server' && workers !== undefined ? servers * workers : undefined;
}
