/** The moment on screen: a step of the current branch, and a time from that step up to the next. */
import type { SeekTarget } from '../../shared/contract/simulation.ts';
import type { Command } from '../../engine/scene/vocabulary.ts';
import type { Run } from '../../engine/sim/run.ts';
import type { Micros } from '../../engine/sim/time.ts';
import type { Branches } from './branches.ts';
import { commandsIn } from './commands.ts';

export interface Position {
  readonly step: number;
  readonly time: Micros;
}

export class Cursor {
  private readonly branches: Branches;
  private step = 0;
  private time: Micros = 0;

  constructor(branches: Branches) {
    this.branches = branches;
  }

  get position(): Position {
    return { step: this.step, time: this.time };
  }

  /** The time of the next step; infinity at the end of the run. */
  get nextTime(): Micros {
    const { run, step } = this;
    const next = step < run.steps ? run.trace.timeOf(step + 1) : run.nextTime;
    return next <= this.horizon ? next : Infinity;
  }

  /** Whether the run stopped here only because of its length. */
  get isCutShort(): boolean {
    return this.step >= this.branches.runner.mostSteps && this.nextTime !== Infinity;
  }

  /** The commands up to here. */
  get told(): readonly Command[] {
    const { run, step } = this;
    return commandsIn(run.schedule.slice(0, run.at(step).schedulePosition));
  }

  /** Goes to a step, a time or an event. If necessary, the run continues to that point, up to its horizon. */
  async seek(target: SeekTarget): Promise<void> {
    const { trace } = this.run;
    if ('time' in target) await this.seekTime(target.time);
    else await this.seekStep('step' in target ? target.step : trace.stepOf(trace.at(target.event).id));
    if ('until' in target) this.time = Math.max(this.time, Math.min(target.until, this.nextTime, this.horizon));
  }

  /** Goes to the time of another run's cursor. If that one waits between two scheduled actions, so does this one. */
  async follow(leader: Cursor): Promise<void> {
    const { run, step, time } = leader;
    await this.seekTime(time);
    if (run.schedule[run.at(step).schedulePosition]?.at !== time || this.time !== time) return;
    const taken = step - run.trace.stepAt(time - 1);
    this.step = Math.min(this.step, this.run.trace.stepAt(time - 1) + taken);
  }

  /** Goes to a moment that the run has already reached, or to its end. */
  moveTo({ step, time }: Position): void {
    this.goTo(step);
    if (time >= this.time && time <= this.nextTime) this.time = time;
  }

  /** Goes to the same moment on another branch, or to its end. @throws UserError for an unknown branch */
  async switchTo(branch: number): Promise<void> {
    await this.branches.select(branch);
    this.moveTo({ step: this.run.trace.stepAt(this.time), time: this.time });
  }

  private async seekStep(step: number): Promise<void> {
    await this.branches.runner.carryOn(this.run, (run) => run.steps < step && run.nextTime <= this.horizon);
    this.goTo(step);
  }

  private async seekTime(time: Micros): Promise<void> {
    const { trace } = this.run;
    const reached = Math.min(time, this.horizon);
    await this.branches.runner.carryOn(this.run, (run) => run.nextTime <= reached);
    this.step = trace.stepAt(reached);
    this.time = Math.min(reached, Math.max(this.nextTime - 1, trace.timeOf(this.step)));
  }

  private goTo(step: number): void {
    this.step = Math.min(step, this.run.steps);
    this.time = this.run.trace.timeOf(this.step);
  }

  private get run(): Run<unknown> {
    return this.branches.current.run;
  }

  private get horizon(): Micros {
    return this.branches.horizon;
  }
}
