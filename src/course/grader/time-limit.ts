/**
 * A run's time limit counts the processor time that its child process has used, so a program doesn't fail because the
 * machine is busy with something else. Where processor time can't be read, as on Windows, real time counts.
 */
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';

/** A child is ended after this many times its limit, however little processor time it got. */
const PATIENCE = 5;
/** Linux reports processor time in these ticks, on every platform. */
const TICKS_PER_SECOND = 100;

const isMeasured = process.platform === 'linux' || process.platform === 'darwin';

/** The longest real time of a run with this limit, in seconds. */
export function longestRun(seconds: number): number {
  return isMeasured ? seconds * PATIENCE : seconds;
}

/**
 * Calls `onOver` once a process has used this much processor time.
 * @param timeOf measures how much it has used, in seconds
 * @returns stops watching
 */
export function watchTime(pid: number, seconds: number, onOver: () => void, timeOf = processorTime): () => void {
  if (!isMeasured) return () => undefined;
  let timer: NodeJS.Timeout | undefined;
  let isWatched = true;
  const lookIn = (left: number): void => {
    timer = setTimeout(() => void look(), left * 1_000);
  };
  const look = async (): Promise<void> => {
    const used = await timeOf(pid).catch(() => undefined);
    if (!isWatched || used === undefined) return;
    // It can't reach the limit any sooner.
    if (used < seconds) return lookIn(seconds - used);
    onOver();
  };
  lookIn(seconds);
  return () => {
    isWatched = false;
    clearTimeout(timer);
  };
}

/** The processor time that a process has used, in seconds. */
export async function processorTime(pid: number): Promise<number> {
  if (process.platform === 'linux') {
    const text = await readFile(`/proc/${pid}/stat`, 'utf8');
    // The second field is the program's name in brackets, which may contain anything.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
  }
  const { stdout } = await promisify(execFile)('ps', ['-o', 'time=', '-p', String(pid)]);
  // [hours:]minutes:seconds, with hundredths on macOS.
  return stdout
    .trim()
    .split(':')
    .reduce((sum, part) => sum * 60 + Number(part), 0);
}
