/** A scene's run that the reader has a hand in. */
import { EndlessScene, SceneRun } from '../../engine/scene/scene-run.ts';
import type { Scene, SceneAction } from '../../engine/scene/scene.ts';
import type { Scope } from '../../engine/scene/state.ts';
import type { Action } from '../../engine/sim/schedule.ts';
import type { Micros } from '../../engine/sim/time.ts';
import type { Frame } from '../../shared/contract/playground.ts';
import { UserError } from '../../shared/util/user-error.ts';
import type { SimulationDefinition, Values } from '../catalog/kit/definition.ts';
import { valuesOf } from '../catalog/parameters.ts';
import { simulationOf } from '../catalog/registry.ts';
import type { SavedSession } from '../catalog/saved.ts';
import { stageFor } from '../catalog/stage.ts';
import { sessionOf } from '../scenario/session.ts';
import { drawMainView, momentAt, presented, type PresentedSystem } from '../sessions/picture.ts';
import { SLICE, type YieldToEventLoop } from '../sessions/runner.ts';
import { violationsOf } from '../sessions/view.ts';
import { waypointsIn } from '../sessions/waypoints.ts';

export class PlayedRun extends SceneRun<unknown> {
  readonly label: string;
  readonly values: Values;
  readonly system: PresentedSystem;
  /** Why actions were skipped. */
  readonly objections: string[] = [];
  private readonly source: Scene;
  private readonly definition: SimulationDefinition<unknown>;
  private readonly pause: YieldToEventLoop;

  /** @param pause called between slices of a long run; it may throw to cancel */
  constructor(label: string, scene: Scene, pause: YieldToEventLoop) {
    const seed = scene.seeds.first;
    const stage = stageFor(scene, seed);
    super(scene, stage, seed);
    this.label = label;
    this.source = scene;
    this.pause = pause;
    this.definition = simulationOf(scene.system);
    this.values = valuesOf(this.definition.parameters, { ...scene.system.parameters, seed });
    this.system = presented(stage.system, scene.presentation);
  }

  /** Skips an impossible action, as a schedule does, so that the same moves can run on another system. */
  override act(action: SceneAction, scope: Scope): readonly Action[] {
    try {
      return super.act(action, scope);
    } catch (error) {
      if (!(error instanceof UserError) || error instanceof EndlessScene) throw error;
      this.objections.push(error.message);
      return [];
    }
  }

  /** Runs until the condition holds. @returns false if the scene ended first */
  async runUntil(isReached: () => boolean): Promise<boolean> {
    for (let steps = 1; !isReached(); steps++) {
      if (!this.advance()) return false;
      if (steps % SLICE === 0) await this.pause();
    }
    return true;
  }

  async runTo(time: Micros): Promise<void> {
    const strand = this.start([{ kind: 'wait', time: Math.max(0, time - this.time) }]);
    await this.runUntil(() => strand.hasEnded);
  }

  paneAt(time: Micros): Frame['panes'][number] {
    const { label, definition, values, system, run } = this;
    const step = run.trace.stepAt(time);
    const violations = violationsOf(definition.watched(values), run).filter((violation) => violation.step <= step);
    // The compiler has made sure that the scene has a view.
    const view = drawMainView(definition, system, momentAt(definition, this, step))!;
    return { label, view, violations: violations.map(({ title }) => title) };
  }

  /** The times of the steps worth seeing in a period. */
  waypoints(from: Micros, to: Micros): readonly Micros[] {
    const { trace } = this.run;
    return waypointsIn(trace, this.system, trace.stepAt(from), trace.stepAt(to)).map(({ time }) => time);
  }

  /** The run as the simulator opens it. */
  save(time: Micros): SavedSession {
    return { ...sessionOf(this.source, this.run.seed, this), cursor: { step: this.run.trace.stepAt(time), time } };
  }
}
