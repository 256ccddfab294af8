/** The tables of entry points: a line for each, with the wait for a small and for a large input. */
import { existsSync, readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { stopwatch } from './rows.ts';
import { headingOf, lineOf } from './tables.ts';

export const DSIM = inProject('dist/cli/dsim.js');

/** Both are in seconds. */
interface Wait {
  readonly elapsed: number;
  readonly processor?: number;
}

/** An entry point's inputs by their names, the small one first. */
type Inputs<Input> = Readonly<Record<string, Input>>;

const TICKS_PER_SECOND = 100;

/** The processor time of a process, with its threads and its children that have ended. Only Linux tells it. */
function processorSecondsOf(pid: number): number {
  const file = `/proc/${pid}/stat`;
  if (!existsSync(file)) return NaN;
  const ticks = readFileSync(file, 'utf8').split(') ')[1].split(' ').slice(11, 15);
  return ticks.reduce((sum, each) => sum + Number(each), 0) / TICKS_PER_SECOND;
}

/** @param pid the process that does the work, or starts it */
export async function waitFor(work: () => unknown, pid = process.pid): Promise<Wait> {
  const [before, seconds] = [processorSecondsOf(pid), stopwatch()];
  await work();
  return { elapsed: seconds(), processor: processorSecondsOf(pid) - before };
}

/** @param only parts of the names of the entries to measure */
export function chosen<Entry>(entries: Readonly<Record<string, Entry>>, only: readonly string[] = ['']) {
  return Object.entries(entries).filter(([name]) => only.some((part) => name.includes(part)));
}

/** Measures the chosen entry points, and yields the lines of a Markdown table. */
export async function* tableOf<Input>(
  heading: string,
  entries: Readonly<Record<string, Inputs<Input>>>,
  measure: (input: Input) => Promise<Wait>,
  only?: readonly string[],
): AsyncIterable<string> {
  yield headingOf(heading, 'small input', 'seconds', 'large input', 'seconds');
  for (const [name, inputs] of chosen(entries, only)) {
    const cells = [name, '', '', '', ''];
    for (const [index, [size, input]] of Object.entries(inputs).entries()) {
      const { elapsed, processor = NaN } = await measure(input);
      const seconds = elapsed.toFixed(1) + (Number.isNaN(processor) ? '' : ` (${processor.toFixed(1)})`);
      cells.splice(1 + 2 * index, 2, size, elapsed < 0.05 ? 'under 0.1' : seconds);
    }
    yield lineOf(...cells);
  }
}
