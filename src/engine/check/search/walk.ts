/**
 * Random walks through the worlds of a model. A deep walk often quickly finds what breadth-first search reaches only
 * after millions of worlds (DSLabs, EuroSys 2019, section 4). The paths it finds are long, and are shortened
 * afterwards.
 */
import { Random } from '../../sim/random.ts';
import { judge, pathOf, THREW, type GoalFailure, type Path, type SearchGoals } from './goals.ts';
import type { SearchModel } from './model.ts';
import { Space } from './space.ts';
import { IntegerList } from './tables.ts';

export interface RandomWalkOptions {
  readonly seed: number;
  /** The steps after which a walk starts over from the first world. */
  readonly length: number;
  /** The number of choices in all walks together. */
  readonly choices: number;
  /**
   * How readily to choose a fault, from 0 (only if nothing else is possible) to 1 (like any other choice). Recovery
   * bugs show up with few faults, because a system whose nodes keep crashing gets nowhere.
   */
  readonly faults?: number;
  /**
   * How readily to let a timer fire, on the same scale. If each timer were as likely as each message, walks would
   * rarely contain anything that takes many messages between two timeouts.
   */
  readonly timers?: number;
}

export type WalkResult =
  | { readonly kind: 'unfinished' | 'not found'; readonly walks: number; readonly choices: number }
  | ({
      readonly kind: 'violated';
      readonly path: Path;
      readonly walks: number;
      readonly choices: number;
    } & GoalFailure);

export class Walk<Message> {
  readonly space: Space<Message>;
  private readonly goals: SearchGoals<Message>;
  private readonly options: RandomWalkOptions;
  private readonly random: Random;
  private readonly open = new IntegerList();
  private readonly putOff = new IntegerList();
  private readonly codes: number[] = [];
  private world: Int32Array;
  private next: Int32Array;
  private walks = 1;
  private choices = 0;
  private ended: WalkResult | undefined;

  constructor(model: SearchModel<Message>, goals: SearchGoals<Message>, options: RandomWalkOptions) {
    this.space = new Space(model);
    this.goals = goals;
    this.options = options;
    this.random = Random.fromSeed(options.seed).split('walk');
    this.world = this.space.initial.slice();
    this.next = new Int32Array(this.space.width);
  }

  /** Takes at most this many choices. The result is final unless it is `unfinished`. */
  run(choices = Infinity): WalkResult {
    for (let taken = 0; !this.ended && taken < choices; taken++) {
      if (this.choices === this.options.choices) this.ended = this.result('not found');
      else this.advance();
    }
    return this.ended ?? this.result('unfinished');
  }

  private advance(): void {
    this.choices++;
    const failure = this.takeOne();
    if (failure)
      this.ended = {
        kind: 'violated',
        ...failure,
        path: pathOf(this.space, this.codes.slice()),
        walks: this.walks,
        choices: this.choices,
      };
  }

  /** Takes a choice that changes something. If there is none, or the walk is long enough, a new walk starts. */
  private takeOne(): GoalFailure | undefined {
    const { space, open, putOff, codes, world, goals } = this;
    open.clear();
    putOff.clear();
    if (codes.length < this.options.length && goals.within?.(space.view(world)) !== false) space.choices(world, open);
    const outcome = this.takeFrom(open) ?? this.takeFrom(putOff);
    if (outcome === 'threw') return { property: THREW, message: space.thrown };
    if (outcome === 'changed') return judge(space, goals, this.world);
    this.world = space.initial.slice();
    codes.length = 0;
    this.walks++;
    return undefined;
  }

  /**
   * Takes one of these choices at random.
   * @returns undefined if no choice changes anything; those that were put off are still available then
   */
  private takeFrom(choices: IntegerList): 'changed' | 'threw' | undefined {
    const { space, world, next, random } = this;
    for (let left = choices.length; left > 0; left--) {
      const index = random.integer(left);
      const code = choices.at(index);
      choices.set(index, choices.at(left - 1));
      if (choices !== this.putOff && this.isPutOff(code)) {
        this.putOff.push(code);
        continue;
      }
      const outcome = space.apply(world, code, next);
      if (outcome === 'same') continue;
      this.codes.push(code);
      [this.world, this.next] = [next, world];
      return outcome;
    }
    return undefined;
  }

  private isPutOff(code: number): boolean {
    const { faults = 1, timers = 1 } = this.options;
    const readily = this.space.isFault(code) ? faults : this.space.isTimer(code) ? timers : 1;
    return readily < 1 && !this.random.chance(readily);
  }

  private result(kind: 'unfinished' | 'not found'): WalkResult {
    return { kind, walks: this.walks, choices: this.choices };
  }
}
