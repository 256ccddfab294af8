/** Watches the claims of a scene from its beginning to its end. */
import type { Micros } from '../sim/time.ts';
import type { ConditionResult } from './moment.ts';
import { RisingEdge } from './rising-edge.ts';
import type { Claim, Condition } from './scene.ts';

const STATUSES = ['up', 'paused', 'crashed'];

/** The present value of a condition. */
type Asked = (condition: Condition) => Pick<ConditionResult, 'holds' | 'stays' | 'vacuous' | 'nodes'>;

export interface ClaimWatch {
  /** Called after each step, and when the deadline has passed. @returns why the claim is broken, if it is */
  look(asked: Asked, time: Micros): string | undefined;
  /** Called when the scene ends. @returns why the claim is broken, if it is */
  end(asked: Asked): string | undefined;
  /** When to look again even if nothing happens; infinity if there is no need to. */
  readonly deadline: Micros;
  /** Whether the claim may be broken undetected, because part of it was undecided. */
  readonly isDoubtful: boolean;
  /** Why the claim couldn't have been broken so far, if that is so. */
  readonly whyUntested?: string | undefined;
}

/** The condition that a claim requires, which shows why it was broken. */
export function conditionOf({ claim }: Claim): Condition | undefined {
  if (claim.kind === 'violated') return undefined;
  return claim.kind === 'leads to' ? claim.effect : claim.condition;
}

/** Creates the watcher of a claim. Returns undefined for a claim about a property, which the run's monitor checks. */
export function createClaimWatch({ claim }: Claim): ClaimWatch | undefined {
  switch (claim.kind) {
    case 'always':
      return new AtEachMoment(claim.condition, false, 'It is false.');
    case 'never':
      return new AtEachMoment(claim.condition, true, 'It happened.');
    case 'finally':
      return new InTheEnd(claim.condition);
    case 'eventually':
      return new Eventually(claim.condition, claim.within ?? Infinity);
    case 'leads to':
      return new LeadsTo(claim.cause, claim.effect, claim.within);
    case 'violated':
      return undefined;
  }
}

/** Checks a condition that must always hold, or never. */
class AtEachMoment implements ClaimWatch {
  readonly deadline = Infinity;
  isDoubtful = false;
  private readonly condition: Condition;
  private readonly forbidden: boolean;
  private readonly why: string;
  /** Whether the claim ever applied to any node. */
  private isJudged = false;
  private hasHeldForNode = false;

  constructor(condition: Condition, forbidden: boolean, why: string) {
    this.condition = condition;
    this.forbidden = forbidden;
    this.why = why;
  }

  look(asked: Asked): string | undefined {
    const { holds, vacuous, nodes } = asked(this.condition);
    if (vacuous) return vacuous.isMissed && this.isJudged && !this.forbidden ? vacuous.why : undefined;
    this.isJudged = true;
    this.hasHeldForNode ||= nodes.length > 0;
    if (holds === 'undecided') this.isDoubtful = true;
    return holds === this.forbidden ? this.why : undefined;
  }

  end(asked: Asked): string | undefined {
    // Every prefix of a linearizable history is linearizable, so the last answer settles all earlier ones.
    if (this.isAboutLinearizability) this.isDoubtful = false;
    return this.look(asked) ?? (this.isJudged ? undefined : asked(this.condition).vacuous?.why);
  }

  /** "At most 1 server is leader" says nothing about a run without a leader. */
  get whyUntested(): string | undefined {
    const { condition } = this;
    if (this.forbidden || this.hasHeldForNode || condition.kind !== 'nodes') return undefined;
    const { quantity, are } = condition;
    const isLimit = quantity.kind === 'at most' && quantity.count > 0;
    return isLimit && are.kind === 'is' && !STATUSES.includes(are.word) ? `No node was ever ${are.word}.` : undefined;
  }

  private get isAboutLinearizability(): boolean {
    return !this.forbidden && this.condition.kind === 'history' && this.condition.model === 'linearizable';
  }
}

class InTheEnd implements ClaimWatch {
  readonly deadline = Infinity;
  isDoubtful = false;
  private readonly condition: Condition;

  constructor(condition: Condition) {
    this.condition = condition;
  }

  look(): undefined {}

  end(asked: Asked): string | undefined {
    const { holds, vacuous } = asked(this.condition);
    this.isDoubtful = holds === 'undecided';
    return holds === false ? because('It is false at the end.', vacuous) : undefined;
  }
}

class Eventually implements ClaimWatch {
  deadline: Micros;
  isDoubtful = false;
  private isOpen = true;
  private vacuous: ConditionResult['vacuous'];
  private readonly condition: Condition;

  constructor(condition: Condition, deadline: Micros) {
    this.condition = condition;
    this.deadline = deadline;
  }

  look(asked: Asked, time: Micros): string | undefined {
    if (!this.isOpen) return undefined;
    if (time > this.deadline) return this.close(because("It didn't happen in time.", this.vacuous));
    const { holds, vacuous } = asked(this.condition);
    this.vacuous = vacuous;
    if (holds === 'undecided') this.isDoubtful = true;
    if (holds !== true) return undefined;
    this.isDoubtful = false;
    return this.close();
  }

  end(asked: Asked): string | undefined {
    this.look(asked, 0);
    return this.isOpen ? this.close(because('It never happened.', this.vacuous)) : undefined;
  }

  /**
   * Stops watching the claim.
   * @param why the reason why the claim is broken, unless the condition may have held while it was undecided
   */
  private close(why?: string): string | undefined {
    this.isOpen = false;
    this.deadline = Infinity;
    return this.isDoubtful ? undefined : why;
  }
}

function because(what: string, vacuous: ConditionResult['vacuous']): string {
  return vacuous ? `${what} ${vacuous.why}` : what;
}

class LeadsTo implements ClaimWatch {
  deadline = Infinity;
  isDoubtful = false;
  whyUntested: string | undefined = 'Its cause never happened.';
  private readonly rising = new RisingEdge();
  /** Whether the expected effect may have occurred undecided. */
  private mayHaveCome = false;
  private readonly cause: Condition;
  private readonly effect: Condition;
  private readonly within: Micros;

  constructor(cause: Condition, effect: Condition, within: Micros) {
    this.cause = cause;
    this.effect = effect;
    this.within = within;
  }

  look(asked: Asked, time: Micros): string | undefined {
    if (time > this.deadline) return this.close("The effect didn't follow in time.");
    const cause = asked(this.cause);
    if (cause.holds === 'undecided') this.isDoubtful = true;
    // The earliest cause without an effect sets the deadline.
    if (this.rising.detect(cause)) this.deadline = Math.min(this.deadline, time + this.within);
    if (this.deadline === Infinity) return undefined;
    this.whyUntested = undefined;
    const { holds } = asked(this.effect);
    if (holds === 'undecided') this.mayHaveCome = true;
    if (holds === true) this.close();
    return undefined;
  }

  end(): string | undefined {
    return this.deadline === Infinity ? undefined : this.close('The scenario ended before the effect followed.');
  }

  /**
   * Stops watching the claim.
   * @param why the reason why the claim is broken, unless the effect may have occurred while it was undecided
   */
  private close(why?: string): string | undefined {
    const isExcused = why !== undefined && this.mayHaveCome;
    if (isExcused) this.isDoubtful = true;
    this.deadline = Infinity;
    this.mayHaveCome = false;
    return isExcused ? undefined : why;
  }
}
