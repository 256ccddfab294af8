import { RecordedChoices } from '../steps/choices.ts';
import type { StepPlan } from '../steps/plan.ts';
import type { Swarm } from './swarm.ts';

/**
 * The choices behind a history. Only a run shows where the learner's code waits and what it calls, so the first run
 * makes them as it goes. Later runs repeat them, or fewer and smaller ones.
 */
export class HistoryScript {
  readonly setting: RecordedChoices;
  private readonly steps: RecordedChoices[] = [];
  private readonly swarm: Swarm;
  private readonly given: StepPlan | undefined;
  private readonly length: number;

  /** @param source the choices to repeat, or the number of steps to draw */
  constructor(swarm: Swarm, source: StepPlan | number) {
    this.swarm = swarm;
    this.given = typeof source === 'number' ? undefined : source;
    this.length = typeof source === 'number' ? source : source.steps.length;
    this.setting = new RecordedChoices(this.given?.setting ?? swarm.setting());
  }

  /** The choices so far. */
  get plan(): StepPlan {
    return { setting: this.setting.made, steps: this.steps.map(({ made }) => made) };
  }

  /** The choices of the step that is going on. */
  get present(): RecordedChoices {
    return this.steps.at(-1) ?? this.setting;
  }

  /** Begins the next step. @returns undefined after the last one */
  next(): RecordedChoices | undefined {
    if (this.steps.length === this.length) return undefined;
    const step = new RecordedChoices(this.given?.steps[this.steps.length] ?? this.swarm.source());
    this.steps.push(step);
    return step;
  }

  /** Chooses a number below the bound, as a part of the current step. */
  choose(bound: number, draw: (swarm: Swarm) => number): number {
    return this.present.biased(bound, () => draw(this.swarm));
  }
}
