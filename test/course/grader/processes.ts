import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { until } from '../../harness/until.ts';

/** Pids of this process's children that are alive, on Linux and macOS. */
export async function listChildProcesses(): Promise<number[]> {
  const { stdout } = await promisify(execFile)('ps', ['-A', '-o', 'pid=,ppid=,stat=,args=']);
  return stdout.split('\n').flatMap((line) => {
    const [, pid, parent, state = '', command = ''] = /^\s*(\d+)\s+(\d+)\s+(\S+)\s+(.*)$/.exec(line) ?? [];
    return Number(parent) === process.pid && !state.startsWith('Z') && command.includes('lab-child')
      ? [Number(pid)]
      : [];
  });
}

/** Waits until the number of child processes is as expected, and returns their IDs. */
export function untilChildProcesses(isRight: (count: number) => boolean): Promise<number[]> {
  return until(async () => {
    const found = await listChildProcesses();
    return isRight(found.length) && found;
  }, 'its child processes');
}
