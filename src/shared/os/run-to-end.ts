/** Runs a tool, such as a compiler, and collects what it prints. */
import type { SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { ProcessGroup } from './process-group.ts';

export interface Ending {
  /** Why the tool failed, as a sentence; undefined if it succeeded. */
  readonly failure: string | undefined;
  readonly isTimedOut: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunToEndOptions extends Pick<SpawnOptions, 'cwd' | 'env' | 'signal'> {
  /** The tool's time limit, in milliseconds. */
  readonly timeout: number;
}

/** How many characters of each stream are kept. */
const KEPT = 1_000_000;
/** How long the rest of a tool's output may take to arrive after its exit. */
const DRAIN_MS = 1_000;

/** Runs a tool until it ends. It also ends what the tool has started, where the system allows that. Never rejects. */
export async function runToEnd(command: readonly string[], options: RunToEndOptions): Promise<Ending> {
  try {
    return await run(command, options);
  } catch (error) {
    const [file] = command;
    const { code, message } = error as NodeJS.ErrnoException;
    const failure = code === 'ENOENT' ? `There is no "${file}" here.` : `"${file}" can't be started: ${message}.`;
    return { failure, isTimedOut: false, stdout: '', stderr: '' };
  }
}

async function run(
  [file = '', ...args]: readonly string[],
  { timeout, signal, ...options }: RunToEndOptions,
): Promise<Ending> {
  const group = new ProcessGroup(file, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  const { leader } = group;
  const [stdout, stderr] = [collect(leader.stdout), collect(leader.stderr)];
  const end = (): void => group.end();
  // A daemon that has left the group may hold the streams open, and so may any orphan on Windows.
  const closeStreams = (): void => {
    leader.stdout?.destroy();
    leader.stderr?.destroy();
  };
  let isTimedOut = false;
  let timer = setTimeout(() => {
    isTimedOut = true;
    end();
    closeStreams();
  }, timeout);
  if (signal?.aborted) end();
  signal?.addEventListener('abort', end);
  leader.once('exit', () => {
    end();
    clearTimeout(timer);
    // After a stall, timers run before I/O. The extra turn reads the output that is waiting.
    timer = setTimeout(() => setImmediate(closeStreams), DRAIN_MS);
  });
  try {
    const [code, name] = (await once(leader, 'close')) as [number | null, NodeJS.Signals | null];
    const how = name === null ? `exited with code ${code}` : `was ended by ${name}`;
    return { failure: code === 0 ? undefined : `"${file}" ${how}.`, isTimedOut, stdout: stdout(), stderr: stderr() };
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', end);
  }
}

function collect(stream: Readable | null): () => string {
  let text = '';
  stream?.setEncoding('utf8').on('data', (more: string) => {
    if (text.length < KEPT) text += more;
  });
  return () => text;
}
