/** A run of a design that records no trace, and what it has measured. Times are whole seconds unless they are `Micros`. */
import type { Violation } from '#engine/check/monitor.ts';
import { goalsOf, type Design } from '../run/design.ts';
import { isServiceLevel } from '../run/goals.ts';
import { allSeconds, secondsOf, usersSeconds, type ArrowSecond, type Second } from '../run/measurements.ts';
import type { DesignMessage, DesignNote } from '../run/messages.ts';
import type { Part } from '../run/part.ts';
import { planOf, type Plan } from '../run/plan.ts';
import { RequestMonitor } from '../run/request-monitor.ts';
import { designSystem } from '../run/system.ts';
import type { NodeId } from '#engine/sim/process.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { Simulator, type Checkpoint } from '#engine/sim/simulator.ts';
import { SECOND, type Micros } from '#engine/sim/time.ts';
import { applyAutoscaling } from './capacity/sizing.ts';
import type { DesignReplay } from './answers.ts';

/** The seconds from the first number up to, but not including, the second one. */
export type Span = readonly [since: number, until: number];

export interface Breach extends Violation {
  readonly replay: DesignReplay;
}

export interface Takeover {
  readonly at: Micros;
  readonly node: NodeId;
  readonly note: Extract<DesignNote, { note: 'failed-over' }> | { readonly note: 'avoiding'; readonly callee: NodeId };
}

/** The time before a failure strikes, which is the same in the trials of all failures. */
export interface WarmUp {
  readonly seconds: number;
  /** The state at its end, once a trial has run that far. */
  end?: TrialState;
}

interface TrialState {
  readonly simulator: Checkpoint<DesignMessage>;
  readonly monitor: unknown;
  readonly breaches: readonly Breach[];
  readonly takeovers: readonly Takeover[];
  readonly cutOff: readonly NodeId[];
}

type NumbersOf<Of> = { [Field in keyof Of]: Of[Field] extends number ? Field : never }[keyof Of];

/** The busy share from which a part can't keep up. */
export const SATURATED = 0.98;
/** The busy share below which a part isn't the reason for anything. */
export const STRAINED = 0.7;

const STEPS_FOR_A_SECOND = 10;
/** The number of boxes at which a step takes twice as long. */
const TWICE_AS_SLOW = 100;

export class Trial {
  readonly design: Design;
  readonly plan: Plan;
  readonly scale: number;
  /** When each goal about single requests was first missed. Only exact runs have any. */
  readonly breaches = new Map<string, Breach>();
  readonly takeovers: Takeover[] = [];
  /** The nodes to which some circuit breaker has stopped the calls. */
  readonly cutOff = new Set<NodeId>();
  /** How far the trial has run, in seconds. */
  now = 0;
  private readonly stops = new Map<number, number>();
  private readonly seed: number;
  private readonly schedule: Schedule;
  private readonly simulator: Simulator<DesignMessage>;
  private readonly monitor: RequestMonitor | undefined;

  /** @param actions the actions to schedule, in any order */
  constructor(design: Design, scale: number, actions: Schedule, seed = 1) {
    const goals = scale === 1 ? requestGoalsOf(design) : [];
    const running = applyAutoscaling(design);
    this.design = design;
    this.plan = planOf(running);
    this.scale = scale;
    this.seed = seed;
    this.schedule = actions.toSorted((one, other) => one.at - other.at);
    this.simulator = new Simulator({ system: designSystem(running, scale), seed, schedule: this.schedule });
    this.monitor = goals.length > 0 ? new RequestMonitor(this.plan, new Set(goals)) : undefined;
  }

  /** What the trial has cost so far. Unlike processor time, this is the same on every machine. */
  get steps(): number {
    return this.simulator.step;
  }

  /** The trial's steps, weighted: each box writes every second down, and a step of a large design takes longer. */
  get work(): number {
    const boxes = this.plan.parts.length;
    return (this.steps + this.now * boxes * STEPS_FOR_A_SECOND) * (1 + boxes / TWICE_AS_SLOW);
  }

  /** What the trial had cost when it stopped at this second. */
  stepsUntil(second: number): number {
    return this.stops.get(second) ?? this.steps;
  }

  runUntil(second: number): this {
    // Boxes write a second down at its very end.
    this.advance(second * SECOND + 2);
    this.now = Math.max(this.now, second);
    this.stops.set(this.now, this.steps);
    return this;
  }

  /**
   * Takes a new trial through a warm-up, which only the first trial has to simulate. All that share it must have the
   * same design, scale and seed, and the same schedule before its end.
   * @param allowed it stops at the first second by which it has taken this many steps
   */
  warmUp(shared: WarmUp, allowed = Infinity): this {
    if (shared.end && shared.end.simulator.step < allowed) {
      this.restore(shared.end);
    } else {
      while (this.now < shared.seconds - 1 && this.steps < allowed) this.runUntil(this.now + 1);
      if (this.steps >= allowed) return this;
      this.advance(shared.seconds * SECOND);
      shared.end = this.capture();
    }
    return this.runUntil(shared.seconds);
  }

  replayAt(second: number): DesignReplay {
    return { scale: this.scale, seed: this.seed, schedule: this.schedule, at: Math.round(second * SECOND) };
  }

  users([since, until]: Span): readonly Second[] {
    return usersSeconds(this.simulator, since * SECOND, until * SECOND);
  }

  everywhere([since, until]: Span): readonly Second[] {
    return allSeconds(this.simulator, since * SECOND, until * SECOND);
  }

  seconds({ node }: Part, [since, until]: Span): readonly Second[] {
    return secondsOf(this.simulator, node, since * SECOND).filter(({ at }) => at < until * SECOND);
  }

  mean(part: Part, field: NumbersOf<Second>, span: Span): number {
    return meanOf(this.seconds(part, span).map((second) => second[field]));
  }

  arrowMean(from: Part, to: Part, field: NumbersOf<ArrowSecond>, span: Span): number {
    const values = this.seconds(from, span).map(({ arrows }) => arrows.find((arrow) => arrow.to === to.node)?.[field]);
    return meanOf(values.map((value) => value ?? 0));
  }

  calleesOf({ callees }: Part): readonly Part[] {
    return [...callees.keys()].map((node) => this.plan.parts[node]!);
  }

  private advance(limit: Micros): void {
    const { simulator, monitor, breaches } = this;
    while (simulator.advance(limit)) {
      for (const note of simulator.lastNotes as readonly DesignNote[]) {
        if (note.note === 'opened') this.cutOff.add(note.callee);
        if (note.note === 'failed-over' || note.note === 'avoiding')
          this.takeovers.push({ at: simulator.now, node: simulator.lastNode, note: note as Takeover['note'] });
      }
      if (!monitor) continue;
      for (const violation of monitor.afterStep(simulator)) {
        if (!breaches.has(violation.property))
          breaches.set(violation.property, { ...violation, replay: this.replayAt(simulator.now / SECOND) });
      }
    }
  }

  private capture(): TrialState {
    return {
      simulator: this.simulator.capture()!,
      monitor: this.monitor?.capture(),
      breaches: [...this.breaches.values()],
      takeovers: [...this.takeovers],
      cutOff: [...this.cutOff],
    };
  }

  private restore({ simulator, monitor, breaches, takeovers, cutOff }: TrialState): void {
    this.simulator.restore(simulator);
    this.monitor?.restore(monitor);
    for (const breach of breaches)
      this.breaches.set(breach.property, { ...breach, replay: { ...breach.replay, schedule: this.schedule } });
    this.takeovers.push(...takeovers);
    for (const node of cutOff) this.cutOff.add(node);
  }
}

export function requestGoalsOf(design: Design) {
  return goalsOf(design).flatMap((goal) => (isServiceLevel(goal) ? [] : goal.kind));
}

export function meanOf(values: readonly number[]): number {
  return values.length > 0 ? values.reduce((sum, value) => sum + value, 0) / values.length : 0;
}
