/**
 * Undo and redo, as the texts that the drawing had, each with the panel's attachment. Changes from outside the
 * whiteboard are steps, too. VS Code discards the page of a hidden panel, so the steps are kept in the session's
 * storage.
 */
import { computed, signal } from '@preact/signals';
import * as v from 'valibot';

const MAX_STEPS = 200;
/** All whiteboards share the storage, which takes a few megabytes. */
const STORED = { key: 'whiteboard histories', histories: 8, characters: 200_000 };

const Step = v.object({ text: v.string(), attached: v.optional(v.string()) });
type Step = v.InferOutput<typeof Step>;
const History = v.object({ owner: v.string(), steps: v.array(Step), at: v.number(), isOutside: v.boolean() });
type History = v.InferOutput<typeof History>;

/**
 * Creates a whiteboard's undo history, or resumes a stored one.
 * @param key the same in each page of a panel. Without it, a history is recognized by its present text
 */
export function createHistory(first: string, key: string | undefined) {
  const earlier = storedHistories().find(({ owner, steps, at }) =>
    key === undefined ? steps[at]?.text === first && first.trim() !== '' : owner === key,
  );
  const owner = earlier?.owner ?? key ?? String(Math.random());
  const state = signal<History>(earlier ?? { owner, steps: [{ text: first }], at: 0, isOutside: false });
  const present = (): Step => state.value.steps[state.value.at]!;
  const neighbor = (direction: 1 | -1): Step | undefined => state.value.steps[state.value.at + direction];
  const change = (changes: Partial<History>): void => store((state.value = { ...state.value, ...changes }));
  const append = (step: Step, after: number, isOutside: boolean): void => {
    const steps = [...state.value.steps.slice(0, after + 1), step].slice(-MAX_STEPS);
    change({ steps, at: steps.length - 1, isOutside });
  };
  /** Typing in the text arrives in many small changes, which become one step. */
  const record = (text: string, isOutside: boolean): void => {
    const { at, isOutside: wasOutside } = state.value;
    if (text !== present().text) append({ ...present(), text }, isOutside && wasOutside ? at - 1 : at, isOutside);
  };
  record(first, true);
  return {
    neighbor,
    canUndo: computed(() => neighbor(-1) !== undefined),
    canRedo: computed(() => neighbor(1) !== undefined),
    record,
    /** Begins a step, which the outside changes that follow then fill. */
    begin: (): void => append(present(), state.value.at, true),
    /** Keeps the panel's attachment with the present step. */
    attach(attached: string | undefined): void {
      const { steps, at } = state.value;
      if (attached !== undefined && attached !== present().attached)
        change({ steps: steps.with(at, { ...present(), attached }) });
    },
    /** @param text as it came back, since the editor may have changed its line endings */
    moved(direction: 1 | -1, text: string): void {
      const at = state.value.at + direction;
      change({ steps: state.value.steps.with(at, { ...neighbor(direction), text }), at, isOutside: false });
    },
  };
}

/** Reads the stored histories, the latest first. */
function storedHistories(): readonly History[] {
  try {
    return v.parse(v.array(History), JSON.parse(sessionStorage.getItem(STORED.key) ?? '[]'));
  } catch {
    return [];
  }
}

function store(history: History): void {
  const { steps, at } = history;
  const reach = Math.floor(STORED.characters / JSON.stringify(steps[at]).length / 2);
  const start = Math.max(0, at - reach);
  const nearest = { ...history, steps: steps.slice(start, at + reach + 1), at: at - start };
  const others = storedHistories().filter(({ owner }) => owner !== history.owner);
  try {
    sessionStorage.setItem(STORED.key, JSON.stringify([nearest, ...others].slice(0, STORED.histories)));
  } catch {
    // Where storage is blocked or full, the history lasts as long as the page.
  }
}
