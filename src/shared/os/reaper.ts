/**
 * Ends our process groups when we are gone. No handler of ours can: SIGKILL runs none, and neither does a thread that
 * is busy or was terminated. So a shell waits beside us, on a pipe that the system closes however we end.
 */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';

/** Each line lists the groups that are running. The last line counts. */
const SCRIPT = `trap '' HUP INT QUIT TERM
groups=
while read -r line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group"; done`;

const groups = new Set<number>();
let pipe: Socket | undefined;

/**
 * Starts the reaper. Call this before a program starts. The reaper takes time to start, and a SIGKILL in that time
 * would orphan the program.
 */
export function prepareReaper(): void {
  pipe ??= startReaper();
}

/**
 * Has a process group killed when our process ends. It doesn't work on Windows.
 * @returns a function to call once the group has ended, because the system will reuse its id
 */
export function reapAfterUs(group: number): () => void {
  groups.add(group);
  tell();
  return () => {
    groups.delete(group);
    tell();
  };
}

function tell(): void {
  prepareReaper();
  pipe?.write(`${[...groups].join(' ')}\n`);
}

function startReaper(): Socket | undefined {
  const reaper = spawn('/bin/sh', ['-c', SCRIPT, 'dsim-reaper'], {
    cwd: '/',
    env: {},
    stdio: ['pipe', 'ignore', 'ignore'],
    // The reaper runs in a session of its own, which a closed terminal doesn't reach.
    detached: true,
  });
  // If it doesn't start, the next change of the groups tries again.
  reaper.on('error', () => undefined);
  if (reaper.pid === undefined) return undefined;
  reaper.once('exit', () => (pipe = undefined));
  reaper.unref();
  return (reaper.stdin as Socket).on('error', () => undefined).unref();
}
