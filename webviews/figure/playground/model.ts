/** The state of a figure's controls or puzzle, and the playback of its runs. */
import { batch, signal, type ReadonlySignal } from '@preact/signals';
import { messageOf } from '../../../src/shared/contract/errors.ts';
import type { Frame, PlayInput, PlayState } from '../../../src/shared/contract/playground.ts';
import { RequestQueue } from '../../simulation/requests.ts';

/** How long the effect of a move, and a whole run, take on the screen. */
const MOVE_MS = 1200;
const REPLAY_MS = 7000;
/** With reduced motion, the time between two pictures of a replay. */
const CALM_BEAT_MS = 400;

export interface PlayHost {
  /** @param input null for the latest */
  play(input: PlayInput | null): Promise<PlayState>;
  frameAt(time: number): Promise<Frame>;
}

export class PlayModel {
  /** Both are null until the first run. */
  readonly state = signal<PlayState | null>(null);
  readonly frame = signal<Frame | null>(null);
  readonly time = signal(0);
  readonly isPlaying = signal(false);
  readonly failure = signal<string | null>(null);
  private readonly host: PlayHost;
  private readonly calm: ReadonlySignal<boolean>;
  private readonly queue = new RequestQueue();
  /** Aborted by whatever the reader does next, so that a late picture never replaces a newer one. */
  private activity = new AbortController();

  constructor(host: PlayHost, calm: ReadonlySignal<boolean>) {
    this.host = host;
    this.calm = calm;
  }

  /** Shows where the reader left off. */
  open(): Promise<void> {
    this.stop();
    return this.request(async () => this.accept(await this.host.play(null)));
  }

  setControl(control: number, position: number): Promise<void> {
    return this.change(({ input }) => ({ ...input, choices: input.choices.with(control, position) }));
  }

  /** A second click may come before the first has had its effect, so the move is checked when its turn comes. */
  move(move: number): Promise<void> {
    return this.change(({ input, puzzle }) => {
      const isAllowed = puzzle?.explanation === null && puzzle.moves[move]!.isOffered;
      return isAllowed ? { choices: [...input.choices, move], withFix: false } : input;
    }, MOVE_MS);
  }

  undo(): Promise<void> {
    return this.change(({ input }) => ({ choices: input.choices.slice(0, -1), withFix: false }));
  }

  reset(): Promise<void> {
    return this.change(() => ({ choices: [], withFix: false }));
  }

  replayOnFix(): Promise<void> {
    return this.change(({ input }) => ({ ...input, withFix: true }), REPLAY_MS);
  }

  seek(time: number): Promise<void> {
    return this.show(time, this.stop());
  }

  /** Plays from the moment on screen, or from the start if that is the last one. */
  replay(): Promise<void> {
    const { beats, frame } = this.state.value!;
    const rest = beats.filter((beat) => this.time.value >= frame.time || beat >= this.time.value);
    return this.animate(rest, this.calm.value ? CALM_BEAT_MS : REPLAY_MS / beats.length, this.stop());
  }

  /** Ends the playback. @returns the signal of the activity that follows */
  stop(): AbortSignal {
    this.activity.abort();
    this.activity = new AbortController();
    this.isPlaying.value = false;
    return this.activity.signal;
  }

  /** @param duration of the playback in milliseconds; without one, the result appears at once */
  private change(next: (state: PlayState) => PlayInput, duration = 0): Promise<void> {
    const activity = this.stop();
    return this.request(async () => {
      const state = await this.host.play(next(this.state.value!));
      if (duration === 0 || this.calm.value || activity.aborted) return this.accept(state);
      const beats = state.beats.filter((beat) => beat >= state.changedAt);
      batch(() => {
        this.state.value = state;
        void this.animate(beats, duration / beats.length, activity);
      });
    });
  }

  private async animate(beats: readonly number[], beatMs: number, activity: AbortSignal): Promise<void> {
    this.isPlaying.value = true;
    for (const [position, from] of beats.entries()) {
      const began = performance.now();
      await this.show(from, activity);
      const to = beats[position + 1];
      for (let share = 0; to !== undefined && share < 1 && !activity.aborted;) {
        if (!this.calm.value) this.time.value = Math.floor(from + (to - from) * share);
        await new Promise(requestAnimationFrame);
        share = (performance.now() - began) / beatMs;
      }
      if (activity.aborted) return;
    }
    this.isPlaying.value = false;
  }

  private show(time: number, activity: AbortSignal): Promise<void> {
    return this.request(async () => {
      if (!activity.aborted) this.draw(await this.host.frameAt(time));
    });
  }

  private accept(state: PlayState): void {
    batch(() => {
      this.state.value = state;
      this.draw(state.frame);
    });
  }

  private draw(frame: Frame): void {
    batch(() => {
      this.frame.value = frame;
      this.time.value = frame.time;
      this.failure.value = null;
    });
  }

  private request(work: () => Promise<void>): Promise<void> {
    return this.queue.add(() => work().catch((error: unknown) => void (this.failure.value = messageOf(error))));
  }
}
