/**
 * A level being played. The run stands still between two turns, with its messages halfway. The player then intervenes,
 * or lets the next thing happen. A game is a function of its choices, which are positions among what was offered.
 */
import type { Level, Puzzle, Scene } from '../../../engine/scene/scene.ts';
import { namesOf, type NameOf } from '../../../engine/sim/names.ts';
import type { Micros } from '../../../engine/sim/time.ts';
import type { Envelope, TraceEvent } from '../../../engine/sim/trace.ts';
import { MAX_CHOICES } from '../../../shared/contract/playground.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { withParameters } from '../../scenario/controls.ts';
import { hasWon, watchFor } from '../attempt.ts';
import { PlayedRun, type Setup } from '../played-run.ts';
import { actionsOf, faultsAt, sourceOf, touchable, type Intervention, type Position } from './interventions.ts';

/** The choices that let time pass. Those of interventions follow them. */
export const STEP = 0;
export const PLAY_ON = 1;
export const FIRST_INTERVENTION = 2;

export interface Made {
  readonly intervention: Intervention;
  readonly at: Micros;
}

export class Game {
  readonly played: PlayedRun;
  readonly choices: number[] = [];
  readonly made: Made[] = [];
  /** When the latest choice was made. */
  changedAt: Micros;
  /** The end of the latest turn. Nothing worth seeing may follow it for the rest of the run. */
  lastNotableAt: Micros = 0;
  readonly puzzle: Puzzle;
  readonly setup: Setup;
  private readonly level: Level;
  private readonly end: Micros;
  private hasEnded = false;
  private offers: readonly Intervention[] | undefined;

  /** @param fix the fixed system to play on */
  constructor(scene: Scene, setup: Setup, fix?: Puzzle['fix']) {
    this.puzzle = scene.puzzle!;
    this.level = this.puzzle.level!;
    this.setup = setup;
    this.end = scene.until;
    const watched = { ...scene, claims: watchFor(this.puzzle.win), plots: [] };
    this.played = new PlayedRun(withParameters(watched, fix?.parameters ?? {}), setup);
    this.passTo(this.puzzle.from + 1);
    this.settle();
    this.changedAt = this.played.time;
  }

  /** @throws UserError for a choice that the level doesn't offer */
  static after(scene: Scene, setup: Setup, choices: readonly number[]): Game {
    const game = new Game(scene, setup);
    for (const choice of choices) game.choose(choice);
    return game;
  }

  get nameOf(): NameOf {
    return namesOf(this.position.simulator.system);
  }

  get isWon(): boolean {
    return (this.hasEnded || this.puzzle.win.kind !== 'finally') && hasWon(this.puzzle.win, this.played);
  }

  get isOver(): boolean {
    return this.hasEnded || this.isWon;
  }

  /** The interventions that count toward par. */
  get cost(): number {
    return this.made.filter(({ intervention }) => sourceOf(intervention) !== undefined).length;
  }

  /** The last choice is kept for playing on. */
  get offered(): readonly Intervention[] {
    if (this.isOver || this.choices.length >= MAX_CHOICES - 1) return [];
    return (this.offers ??= [
      ...this.puzzle.moves
        .filter((move) => this.timesUsed(move) === 0 && (move.condition === null || this.played.holds(move.condition)))
        .map((move) => ({ kind: 'move', move }) as const),
      ...faultsAt(this.position, this.level.allowances).filter(
        (fault) => !('allowance' in fault) || this.timesUsed(fault.allowance) < fault.allowance.times,
      ),
    ]);
  }

  timesUsed(source: ReturnType<typeof sourceOf>): number {
    return this.made.filter(({ intervention }) => sourceOf(intervention) === source).length;
  }

  /** @throws UserError for a choice that the level doesn't offer */
  choose(choice: number): void {
    const intervention = choice >= FIRST_INTERVENTION ? this.offered[choice - FIRST_INTERVENTION] : undefined;
    if (this.isOver || (choice >= FIRST_INTERVENTION && !intervention))
      throw new UserError('The puzzle no longer has this move.', 'Start over.');
    this.changedAt = this.played.time;
    this.choices.push(choice);
    if (intervention) this.intervene(intervention);
    else if (choice === STEP && this.choices.length < MAX_CHOICES) this.step();
    else this.playOn();
    this.offers = undefined;
  }

  /** Makes another game's interventions at their times, as far as they are possible here, and plays on. */
  repeat(made: readonly Made[]): void {
    for (const { intervention, at } of made) {
      this.passTo(at);
      const same = faultsAt(this.position, this.level.allowances).find((fault) => isSameFault(fault, intervention));
      if (!this.isOver && (same || intervention.kind === 'move')) this.perform(same ?? intervention);
    }
    this.playOn();
  }

  private get position(): Position {
    const { run, time } = this.played;
    return { simulator: run.at(run.steps), time, end: this.end, isIgnored: this.isIgnored, typeOf: this.typeOf };
  }

  private readonly typeOf = (message: unknown): string => this.setup.definition.vocabulary.typeOf(message);

  /** A heartbeat may have the same type as a message that matters, so it's known by the timer that sent it. */
  private readonly isIgnored = (envelope: Envelope): boolean => {
    const { ignored } = this.level;
    if (ignored.length === 0) return false;
    const cause = this.causeOf(envelope);
    const origin = cause?.kind === 'deliver' ? this.causeOf(cause.payload as Envelope) : cause;
    return (
      ignored.includes(this.typeOf(envelope.message)) ||
      (origin?.kind === 'timer' && ignored.includes(String(origin.payload)))
    );
  };

  private causeOf({ id }: Envelope): TraceEvent | undefined {
    const { trace } = this.played.run;
    const { cause } = trace.at(id);
    return cause === null ? undefined : trace.at(cause);
  }

  private intervene(intervention: Intervention): void {
    this.perform(intervention);
    if (this.isSpent) this.playOn();
    else if (!isPassive(intervention)) this.settle();
  }

  /** Whether the player has nothing left to decide. */
  private get isSpent(): boolean {
    return (
      this.puzzle.moves.every((move) => this.timesUsed(move) > 0) &&
      this.level.allowances.every((allowance) => this.timesUsed(allowance) === allowance.times) &&
      touchable(this.position).every(({ envelope }) => envelope.arrivesAt <= this.end)
    );
  }

  private perform(intervention: Intervention): void {
    const { played } = this;
    this.made.push({ intervention, at: played.time });
    if (intervention.kind === 'move') {
      const strand = played.start(intervention.move.body);
      while (!strand.hasEnded && played.advance(played.time + 1));
    }
    for (const action of actionsOf(intervention, this.position)) played.perform(action);
  }

  /** Goes through the next instant at which something happens that the level doesn't ignore. */
  private step(): void {
    const { played } = this;
    for (let isNotable = false; !isNotable && !this.isOver;) {
      const before = played.run.steps;
      this.hasEnded = !played.advance();
      while (played.advance(played.time + 1));
      for (let step = before + 1; step <= played.run.steps; step++)
        isNotable ||= this.isNotable(played.run.trace.eventsOf(step));
      if (isNotable) this.lastNotableAt = played.time;
    }
    this.settle();
  }

  private playOn(): void {
    while (!this.isOver) this.step();
  }

  /** @param events of one step, of which the first is its cause */
  private isNotable(events: readonly TraceEvent[]): boolean {
    const messages = events.filter(({ kind }) => kind === 'send' || kind === 'deliver');
    if (messages.some(({ payload }) => !this.isIgnored(payload as Envelope))) return true;
    return events[0]?.kind !== 'deliver' && events.some(({ kind }) => kind === 'note');
  }

  /** Lets the messages get halfway to the first arrival, where they can be seen and clicked. */
  private settle(): void {
    const { time } = this.played;
    const first = Math.min(...touchable(this.position).map(({ envelope }) => envelope.arrivesAt));
    if (first <= this.end && !this.isOver) this.passTo(time + Math.floor((first - time) / 2));
  }

  /** It looks at nothing from that time on, because the player may still change it. */
  private passTo(time: Micros): void {
    while (this.played.advance(time));
    this.played.time = Math.max(this.played.time, Math.min(time, this.end));
  }
}

/** Nothing follows from it at once and no time passes, so the order of such interventions doesn't matter. */
export function isPassive({ kind }: Intervention): boolean {
  return kind === 'drop' || kind === 'hold' || kind === 'crash';
}

/** Another run numbers its messages differently, so they are matched by their way and type. */
function isSameFault(one: Intervention, other: Intervention): boolean {
  return keyOf(one) === keyOf(other);
}

function keyOf(intervention: Intervention): string {
  const { kind } = intervention;
  if (kind === 'move') return intervention.move.label;
  if ('envelope' in intervention)
    return [kind, intervention.type, intervention.envelope.from, intervention.envelope.to].join();
  return [kind, intervention.node, 'timer' in intervention ? intervention.timer : ''].join();
}
