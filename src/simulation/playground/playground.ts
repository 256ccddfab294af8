/** Runs a scene again for each choice of the reader, and pictures the result. */
import type { Puzzle, Scene } from '../../engine/scene/scene.ts';
import type { Micros } from '../../engine/sim/time.ts';
import type { ControlView, Frame, PlayInput, PlayState } from '../../shared/contract/playground.ts';
import type { SceneView } from '../../shared/contract/simulation.ts';
import { controlsOf, vary } from '../scenario/controls.ts';
import { whereToShow } from '../scenario/moments.ts';
import { settingOf } from '../scenario/setting.ts';
import type { YieldToEventLoop } from '../sessions/runner.ts';
import { playMoves } from './attempt.ts';
import { PlayedRun } from './played-run.ts';

/** Pictures at even intervals, which keep charts and queues moving between the notable steps. */
const EVEN_BEATS = 16;

export class Playground {
  /** At their initial positions. */
  readonly controls: readonly ControlView[];
  /** The runs of the latest input. */
  runs: readonly PlayedRun[] = [];
  private readonly scene: Scene;
  private readonly story: SceneView;
  private readonly pause: YieldToEventLoop;
  private input: PlayInput;

  /** @param story what the scene's own run tells */
  constructor(scene: Scene, story: SceneView, pause: YieldToEventLoop = async () => {}) {
    this.scene = scene;
    this.story = story;
    this.pause = pause;
    this.controls = controlsOf(scene, settingOf(scene.system).values);
    this.input = { choices: this.controls.map(({ chosen }) => chosen), withFix: false };
  }

  /** @throws UserError for choices that don't exist or don't go together; the runs stay as they were */
  async play(input = this.input): Promise<PlayState> {
    const { puzzle } = this.scene;
    const state = await (puzzle ? this.playPuzzle(puzzle, input) : this.playControls(input));
    this.input = input;
    return state;
  }

  frameAt(time: Micros): Frame {
    return { time, panes: this.runs.map((run) => run.paneAt(time)) };
  }

  private async playControls(input: PlayInput): Promise<PlayState> {
    const runs = vary(this.scene, input.choices).map(({ label, scene }) => new PlayedRun(label, scene, this.pause));
    let end = 0;
    for (const run of runs) end = Math.max(end, await this.runToLastMoment(run));
    for (const run of runs) await run.runTo(end);
    const controls = this.controls.map((control, position) => ({ ...control, chosen: input.choices[position]! }));
    return { input, controls, puzzle: null, ...this.show(runs, 0, 0, end) };
  }

  /** With other settings, the story may end at another time, or only with the scene. */
  private async runToLastMoment(played: PlayedRun): Promise<Micros> {
    const { length } = this.story.moments.flatMap(({ told }) => told).filter(({ kind }) => kind !== 'failure');
    const isTold = await played.runUntil(() => length > 0 && played.remarks.length >= length);
    return isTold ? whereToShow(played.remarks.at(-1)!, played.run.trace).time : this.scene.until;
  }

  private async playPuzzle(
    { from, moves, solution, hints, explanation, fix }: Puzzle,
    input: PlayInput,
  ): Promise<PlayState> {
    const own = await playMoves(this.scene, input.choices, this.pause);
    const fixed = input.withFix && fix ? await playMoves(this.scene, input.choices, this.pause, fix) : null;
    const puzzle = {
      moves: moves.map((move) => ({
        label: move.label,
        nodes: [...move.nodes],
        isOffered: own.offered.includes(move),
      })),
      par: solution.length,
      hints: [...hints],
      objection: own.objection,
      explanation: own.isWon ? explanation : null,
      fix: fix && { explanation: fix.explanation, holds: fixed && !fixed.isWon },
    };
    const shown = fixed
      ? this.show([own.played, fixed.played], from, from, Math.max(own.end, fixed.end))
      : this.show([own.played], from, own.changedAt, own.end);
    return { input, controls: [], puzzle, ...shown };
  }

  private show(
    runs: readonly PlayedRun[],
    start: Micros,
    changedAt: Micros,
    end: Micros,
  ): Pick<PlayState, 'frame' | 'beats' | 'changedAt'> {
    this.runs = runs;
    const beats = new Set([...this.beatsIn(start, changedAt), ...this.beatsIn(changedAt, end), end]);
    return { frame: this.frameAt(end), beats: [...beats].sort((one, other) => one - other), changedAt };
  }

  private beatsIn(from: Micros, to: Micros): readonly Micros[] {
    const even = Array.from({ length: EVEN_BEATS }, (_, beat) => from + Math.floor(((to - from) * beat) / EVEN_BEATS));
    return [...even, ...this.runs.flatMap((run) => run.waypoints(from, to))];
  }
}
