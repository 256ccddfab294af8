/** Progress as a file that people can read, keep and move to another machine. */
import * as v from 'valibot';
import { parseProgress, PROGRESS_VERSION, type Progress } from './progress.ts';

const FORMAT = 'distributed-systems-mastery.progress';

/** Everything that a learner has done and written. */
export interface LearnerRecord {
  readonly progress: Progress;
  /** The learner's written answers, by question id. */
  readonly written: Readonly<Record<string, string>>;
  /** Wrong predictions in simulations, in the format of the code that stores them. */
  readonly predictions: readonly unknown[];
}

/** Why a file can't be read. */
export type ProgressFileFault = 'damaged' | 'foreign';

const ProgressFile = v.object({
  format: v.literal(FORMAT),
  version: v.number(),
  items: v.record(v.string(), v.unknown()),
  written: v.fallback(v.record(v.string(), v.string()), {}),
  predictions: v.fallback(v.array(v.unknown()), []),
});

/** Times have a readable format in the file. A test case may have one of these names, too. */
const TIMES = ['at', 'changedAt'];

export function writeProgressFile({ progress: { version, items }, written, predictions }: LearnerRecord): string {
  const readable: unknown = JSON.parse(JSON.stringify(items), (key, value: unknown) =>
    TIMES.includes(key) && typeof value === 'number' ? new Date(value).toISOString() : value,
  );
  return `${JSON.stringify({ format: FORMAT, version, items: readable, written, predictions }, null, 2)}\n`;
}

/**
 * Parses a file of exported progress.
 * @returns the reason why the file is invalid, or its content with the number of entries that this version can't read
 */
export function readProgressFile(text: string): ProgressFileFault | (LearnerRecord & { readonly leftOut: number }) {
  let data: unknown;
  try {
    data = JSON.parse(text.replace(/^\uFEFF/, ''), (key, value: unknown) =>
      TIMES.includes(key) && typeof value === 'string' && /^\d{4}-/.test(value) ? Date.parse(value) : value,
    );
  } catch {
    return 'damaged';
  }
  const file = v.safeParse(ProgressFile, data);
  if (!file.success) return 'foreign';
  const { items, written, predictions } = file.output;
  const { progress } = parseProgress({ version: PROGRESS_VERSION, items });
  return { progress, written, predictions, leftOut: Object.keys(items).length - Object.keys(progress.items).length };
}
