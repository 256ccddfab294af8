/**
 * Saves the round trips of `show`. The checks of a simulation usually look at a node right after its event, so the
 * `show` can travel in one batch with that event.
 */

/**
 * How many shows have to go without effects before one is sent ahead. An `inspect()` that prints, throws or hangs has
 * usually done so by then, and is then only called when a test asks for it.
 */
export const PLAIN_SHOWS = 200;

/** A `show` that was sent ahead, and its reply. */
export interface Prefetched {
  readonly handle: number;
  readonly now: number;
  readonly id: number;
  readonly reply: string;
}

export class ShowPrefetch {
  private shows = 0;
  private hasEffects = false;
  private latestLife: number | undefined;
  private wasShown = false;
  private prefetched: Prefetched | undefined;

  /** Notes that an event begins. @returns whether its node is likely to be shown next */
  begin(life: number): boolean {
    const isLikely = this.wasShown && this.shows >= PLAIN_SHOWS && !this.hasEffects;
    this.latestLife = life;
    this.wasShown = false;
    this.prefetched = undefined;
    return isLikely;
  }

  keep(prefetched: Prefetched): void {
    this.prefetched = prefetched;
  }

  /** Notes that a test asks for a `show`. @returns the one that was sent ahead, if it is the same */
  take(life: number, handle: number, now: number): Prefetched | undefined {
    const { prefetched } = this;
    if (life !== this.latestLife) return undefined;
    this.wasShown = true;
    this.prefetched = undefined;
    return prefetched?.handle === handle && prefetched.now === now ? prefetched : undefined;
  }

  /** Notes the reply to a `show`. @param isPlain whether it has nothing but a value */
  shown(isPlain: boolean): void {
    this.shows++;
    this.hasEffects ||= !isPlain;
  }
}
