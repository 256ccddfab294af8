/** Shrinks a failing run: its events, its nodes, its duration and its unusual parameters. */
import type { Schedule } from '../../sim/schedule.ts';
import type { Micros } from '../../sim/time.ts';
import { judgeRun, scriptOfRun, type RunCase, type RunFailure, type ShrinkSubject } from './failing-run.ts';
import { runPasses } from './run-passes.ts';
import { Shrinker, type Simplest, type Sliced } from './shrinker.ts';

export interface FailingInput<Parameters> {
  readonly parameters: Parameters;
  readonly seed: number;
  readonly schedule: Schedule;
  /** The violated property. A smaller run that violates the same one counts as the same failure. */
  readonly property: string;
  /** The time by which the violation occurs. */
  readonly until: Micros;
}

export interface RunSize {
  /** Items of the schedule: faults of nodes, links and messages, and commands. */
  readonly faults: number;
  readonly commands: number;
  readonly nodes: number;
  /** The time until the violation. */
  readonly time: Micros;
  readonly steps: number;
}

/** A run no larger than the given one, and how it violates the property. */
export interface SmallerRun<Parameters> {
  readonly parameters: Parameters;
  readonly seed: number;
  readonly schedule: Schedule;
  readonly failure: RunFailure;
  readonly size: RunSize;
}

export type RunShrinkResult<Parameters> =
  | { readonly kind: 'unfinished' }
  /** The given run doesn't violate the property in time. */
  | { readonly kind: 'holds' }
  /** `minimal`: no single thing can be removed, weakened or shortened. Otherwise the budget ended the search. */
  | { readonly kind: 'minimal' | 'cut short'; readonly smallest: SmallerRun<Parameters> };

export interface RunShrinkProgress {
  readonly tries: number;
  /** The current pass; undefined at the beginning. */
  readonly pass: string | undefined;
  /** The size of the given run, or undefined until that run has been tried. */
  readonly before: RunSize | undefined;
  readonly now: RunSize | undefined;
  /** How often each pass made progress. */
  readonly simplifications: readonly { readonly pass: string; readonly count: number }[];
}

type Shrinking<Parameters> = Shrinker<RunCase<Parameters>, RunFailure>;

export class RunShrinker<Parameters, Message> {
  private readonly subject: ShrinkSubject<Parameters, Message>;
  private readonly naming: Sliced<RunCase<Parameters>>;
  private readonly property: string;
  private readonly budget: number;
  private shrinker: Shrinking<Parameters> | undefined;
  private first: RunSize | undefined;

  /**
   * @param budget how many runs to try
   * @throws UserError for an invalid run
   */
  constructor(
    subject: ShrinkSubject<Parameters, Message>,
    { parameters, seed, schedule, property, until }: FailingInput<Parameters>,
    budget = 5_000,
  ) {
    this.subject = subject;
    this.property = property;
    this.budget = budget;
    const system = subject.build(parameters);
    const past = schedule.filter(({ at }) => at <= until);
    this.naming = (function* () {
      return { parameters, seed, script: yield* scriptOfRun(system, seed, past, until), until };
    })();
  }

  get progress(): RunShrinkProgress {
    const { shrinker } = this;
    const now = shrinker?.simplest && this.sizeOf(shrinker.simplest);
    return {
      tries: shrinker?.tries ?? 0,
      pass: shrinker?.pass,
      before: this.first,
      now,
      simplifications: shrinker?.simplifications ?? [],
    };
  }

  /** The smallest run so far; undefined until the given one has been tried. */
  get smallest(): SmallerRun<Parameters> | undefined {
    const best = this.shrinker?.simplest;
    return best && this.smallerRun(best);
  }

  /** Continues for at most this many slices of a few hundred steps. The result is final unless it is `unfinished`. */
  run(slices = Infinity): RunShrinkResult<Parameters> {
    for (let slice = 0; slice < slices; slice++) {
      const result = this.shrinker ? this.shrinker.run(1) : this.begin();
      this.first ??= this.progress.now;
      if (result.kind === 'holds') return result;
      if (result.kind !== 'unfinished') return { kind: result.kind, smallest: this.smallerRun(result) };
    }
    return { kind: 'unfinished' };
  }

  private begin(): { readonly kind: 'unfinished' } {
    const { done, value } = this.naming.next();
    if (done) {
      const { subject, property } = this;
      this.shrinker = new Shrinker(
        value,
        runPasses(subject),
        (candidate) => judgeRun(subject, candidate, property),
        this.budget,
      );
    }
    return { kind: 'unfinished' };
  }

  private smallerRun(best: Simplest<RunCase<Parameters>, RunFailure>): SmallerRun<Parameters> {
    const { parameters, seed } = best.simplest;
    return { parameters, seed, schedule: best.failure.schedule, failure: best.failure, size: this.sizeOf(best) };
  }

  private sizeOf({ simplest: { parameters, script }, failure }: Simplest<RunCase<Parameters>, RunFailure>): RunSize {
    const commands = script.filter(({ action }) => action.kind === 'command').length;
    return {
      faults: script.length - commands,
      commands,
      nodes: this.subject.build(parameters).nodes.length,
      time: failure.at,
      steps: failure.step,
    };
  }
}
