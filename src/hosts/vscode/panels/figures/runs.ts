/**
 * The runs behind a panel's figures. A figure loads by itself, and only people start programs, so nothing here can
 * start one.
 */
import * as v from 'valibot';
import { changeOf, type Change } from '../../../../shared/contract/changes.ts';
import { PlayInput, type Frame, type PlayState } from '../../../../shared/contract/playground.ts';
import { Notebook, SeekTarget, SimulationView, type Waypoint } from '../../../../shared/contract/simulation.ts';
import type { Scene } from '../../../../engine/scene/scene.ts';
import { yieldToEventLoop } from '../../../../shared/os/platform.ts';
import { UserError } from '../../../../shared/util/user-error.ts';
import { Playground } from '../../../../simulation/playground/playground.ts';
import { restoreSession } from '../../../../simulation/sessions/opening.ts';
import type { Session } from '../../../../simulation/sessions/session.ts';
import type { VsCode } from '../../host.ts';
import { playHere } from '../../scenario/open.ts';
import { EMPTY_NOTEBOOK, isAtEnd, newlyMissed } from '../simulation/notebook.ts';
import type { SimulationRecord } from '../simulation/record.ts';
import type { Handover } from './handover.ts';

export interface Played {
  readonly session: Session;
  readonly setting: Pick<SimulationView, 'title' | 'scene' | 'cards'>;
  /** Only for a scene with controls or a puzzle. */
  readonly playground?: Playground;
}

export interface FigureSource {
  /** If it differs from that of the figure's run, the run is outdated: an author has changed the pack. */
  readonly version: unknown;
  /** Whether each new page shows the first moment. Otherwise it finds the figure where it was. */
  readonly startsOver?: boolean;
  /** Only for a scene of the course. */
  readonly record?: SimulationRecord;
  play(closing: AbortSignal): Promise<Played>;
}

/** Looks up the source of a figure; undefined if the panel has no such figure. */
export type FindFigure = (target: string) => FigureSource | undefined;

/**
 * Plays a scene for a figure.
 * @throws UserError with a message for users if the scene needs a program
 */
export async function playedScene({ l10n }: VsCode, scene: Scene, closing: AbortSignal): Promise<Played> {
  if (scene.system.program !== undefined)
    throw new UserError(l10n.t('This scene starts a program, so it only plays in the simulator.'));
  const { session, ...setting } = await playHere(scene, scene.title, scene.seeds.first, closing);
  const pause = (): Promise<void> => yieldToEventLoop().then(() => closing.throwIfAborted());
  return {
    session: await restoreSession(session, yieldToEventLoop),
    setting,
    ...(setting.scene.playground && { playground: new Playground(scene, setting.scene, pause) }),
  };
}

export class FigureRuns {
  private readonly vscode: VsCode;
  private readonly find: FindFigure;
  private readonly runs = new Map<string, { readonly version: unknown; readonly run: Promise<FigureRun> }>();
  private readonly closing = new AbortController();

  constructor(vscode: VsCode, find: FindFigure) {
    this.vscode = vscode;
    this.find = find;
  }

  /** @throws UserError with a message for users if the figure can't play */
  async open(target: string): Promise<SimulationView> {
    const source = this.find(target);
    if (!source) throw this.missing();
    const { version } = source;
    if (this.runs.get(target)?.version !== version) {
      this.close(target);
      const run = source.play(this.closing.signal).then((played) => new FigureRun(source, played));
      this.runs.set(target, { version, run });
    }
    return (await this.opened(target)).show();
  }

  async opened(target: string): Promise<FigureRun> {
    const known = this.runs.get(target);
    if (!known) throw this.missing();
    return known.run;
  }

  /** Undefined if the figure hasn't loaded. */
  async handOver(target: string): Promise<Handover | undefined> {
    const run = await this.runs.get(target)?.run.catch(() => undefined);
    return run?.handOver();
  }

  dispose(): void {
    this.closing.abort();
    for (const target of this.runs.keys()) this.close(target);
  }

  private missing(): UserError {
    return new UserError(this.vscode.l10n.t('The pack no longer has this scene.'));
  }

  private close(target: string): void {
    this.runs.get(target)?.run.then(
      (run) => run.close(),
      () => undefined,
    );
  }
}

class FigureRun {
  private readonly source: FigureSource;
  private readonly session: Session;
  private readonly setting: Played['setting'];
  private readonly playground: Playground | undefined;
  private notebook = EMPTY_NOTEBOOK;
  /** The time that the playground shows; undefined while the reader follows the story. */
  private playedTime: number | undefined;
  /** The view that the page has. */
  private shown: SimulationView | undefined;

  constructor(source: FigureSource, { session, setting, playground }: Played) {
    this.source = source;
    this.session = session;
    this.setting = setting;
    this.playground = playground;
  }

  async show(): Promise<SimulationView> {
    const first = this.setting.scene?.moments[0];
    if (first && this.source.startsOver) await this.session.seek(first.target);
    return (this.shown = this.viewOf(await this.session.snapshot()));
  }

  async seek(to: unknown): Promise<Change | null> {
    this.playedTime = undefined;
    return this.changeTo(await this.session.seek(v.parse(SeekTarget, to)));
  }

  async answer(notebook: unknown): Promise<Change | null> {
    const before = this.notebook;
    this.notebook = v.parse(Notebook, notebook);
    for (const asked of newlyMissed(before, this.notebook, this.setting.scene, null))
      await this.source.record?.missed(asked, this.session.save());
    return this.changeTo(await this.session.snapshot());
  }

  waypoints(until: number): Promise<readonly Waypoint[]> {
    return this.session.waypoints(until);
  }

  /** Solving a puzzle finishes it. @param input null for the latest */
  async play(input: unknown): Promise<PlayState | null> {
    if (!this.playground) return null;
    const { record } = this.source;
    const state = await this.playground.play(input === null ? undefined : v.parse(PlayInput, input));
    this.playedTime = state.frame.time;
    const isSolved = input !== null && state.puzzle !== null && state.puzzle.explanation !== null;
    if (isSolved && !record?.isDone()) await record?.markDone();
    return state;
  }

  frameAt(time: number): Frame | null {
    this.playedTime = time;
    return this.playground?.frameAt(time) ?? null;
  }

  /** Of two runs side by side, the simulator gets the first. */
  handOver(): Handover {
    const { playedTime, setting, session, notebook } = this;
    const played = this.playground?.runs[0];
    if (played && playedTime !== undefined) {
      const scene = { goal: null, moments: [], claims: [] };
      return { scenario: { title: setting.title, scene, session: played.save(playedTime) } };
    }
    const { step, time } = session.save().cursor;
    return { place: { target: { step, until: time }, answers: notebook.answers } };
  }

  close(): void {
    this.session.close();
  }

  /** Only what the learner does can finish a scene, and loading it can't. */
  private async changeTo(ofSession: SimulationView): Promise<Change | null> {
    const { record } = this.source;
    let view = this.viewOf(ofSession);
    if (record && !record.isDone() && isAtEnd(view)) {
      await record.markDone();
      view = this.viewOf(ofSession);
    }
    const change = changeOf(this.shown, view);
    this.shown = view;
    return change;
  }

  /** Properties and later violations would give away how a scene ends, and any violation a question's answer. */
  private viewOf(ofSession: SimulationView): SimulationView {
    const { setting, notebook, source } = this;
    const inCourse = source.record ? { isDone: source.record.isDone(), next: null } : null;
    const violations = source.record ? ofSession.violations.filter(({ step }) => step <= ofSession.cursor.step) : [];
    return v.parse(SimulationView, {
      ...ofSession,
      ...setting,
      notebook,
      inCourse,
      properties: [],
      violations,
      ...(this.playedTime !== undefined && { isTrying: true }),
    });
  }
}
