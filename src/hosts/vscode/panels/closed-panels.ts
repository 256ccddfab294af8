/** Keeps the state of panels that were closed halfway through, so they continue there when they are opened again. */
import type * as vscode from 'vscode';
import * as v from 'valibot';

const KEY = 'closedPanels';
/** The most recently closed ones are kept: this many that were under way, and as many that were only looked at. */
const MAX_KEPT = 20;
/** Larger states aren't kept, because VS Code holds all of it in memory. In characters of JSON. */
const MAX_TEXT = 500_000;

/** `panel` combines the view type and the subject. Whoever restores `saved` has to validate it. */
const Kept = v.array(v.object({ panel: v.string(), saved: v.unknown(), isIdle: v.optional(v.boolean()) }));
type Kept = v.InferOutput<typeof Kept>;

export function canKeep(saved: unknown): boolean {
  return JSON.stringify(saved ?? null).length <= MAX_TEXT;
}

export class ClosedPanels {
  private readonly memento: vscode.Memento;

  /** @param memento for the workspace */
  constructor(memento: vscode.Memento) {
    this.memento = memento;
  }

  async keep(panel: string, saved: unknown, isUnderWay = true): Promise<void> {
    const others = this.all().filter((kept) => kept.panel !== panel);
    const all: Kept = [...others, ...(canKeep(saved) ? [{ panel, saved, ...(!isUnderWay && { isIdle: true }) }] : [])];
    const latest = (idle: boolean): Kept => all.filter(({ isIdle = false }) => isIdle === idle).slice(-MAX_KEPT);
    await this.memento.update(KEY, [...latest(true), ...latest(false)]);
  }

  /** Removes and returns the saved state of a panel; undefined if there is none. */
  take(panel: string): unknown {
    const all = this.all();
    const found = all.find((kept) => kept.panel === panel);
    const others = all.filter((kept) => kept !== found);
    // The memento has the new value at once, and the panel needn't wait until it is stored.
    if (found) this.memento.update(KEY, others).then(undefined, () => undefined);
    return found?.saved;
  }

  /** Data in another version's format is dropped, because it couldn't be restored. */
  private all(): Kept {
    const parsed = v.safeParse(Kept, this.memento.get(KEY));
    return parsed.success ? parsed.output : [];
  }
}
