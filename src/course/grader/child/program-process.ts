/** A program that is driven line by line. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { ProgramCommand } from '../messages.ts';
import { ProgramNotStarted } from '../realm/program-ended.ts';

export interface LineExchange {
  readonly pid: number | undefined;
  /** Waits for the program's next line. @throws ProgramEnded */
  read(): string;
  /** Sends a line and returns the program's next one. @throws ProgramEnded */
  exchange(line: string): string;
  /** Ends the program. */
  close(): void;
}

/** The longest line that a program may write, in bytes. One event may write hundreds of orders, each time all of them. */
export const LONGEST_LINE = 100_000_000;

/** Limits how long a program may take for one answer, where the grader can't see that from outside. */
export interface AnswerLimit {
  readonly seconds: number;
  /** Called when an answer is overdue. The exchange then ends. */
  onOver(): void;
}

/**
 * Starts the process of a learner's program.
 * @throws ProgramNotStarted
 */
export function start({ file, args, folder, env }: ProgramCommand): ChildProcess & { stdin: Socket; stdout: Socket } {
  // Node would pass this process's permission flags on in NODE_OPTIONS, which an older Node refuses to start with. But
  // programs run with the user's rights, in JavaScript as in any other language.
  const flags = process.execArgv.splice(0);
  let reason = `there is no "${file}" here, or it may not run`;
  try {
    const program = spawn(file, args, {
      cwd: folder,
      env,
      // The grader reads stderr to find out why a program ended.
      stdio: ['pipe', 'pipe', 'inherit'],
      windowsHide: true,
    }) as ReturnType<typeof start>;
    // A missing id already shows a failed start. This event would come too late.
    program.once('error', () => undefined);
    if (program.pid !== undefined) return program;
  } catch (error) {
    reason = `the system refuses to run "${file}" (${(error as Error).message})`;
  } finally {
    process.execArgv.push(...flags);
  }
  throw new ProgramNotStarted(`Your program could not be started: ${reason}.`);
}

/** How long a program may take to exit after it has closed its output, in milliseconds. */
const EXIT_MS = 2_000;

/** Waits for a program's end. @returns undefined if it goes on */
export async function waitForExit(program: ChildProcess): Promise<string | undefined> {
  if (program.exitCode === null && program.signalCode === null)
    await once(program, 'exit', { signal: AbortSignal.timeout(EXIT_MS) }).catch(() => undefined);
  return describeExit(program.exitCode, program.signalCode);
}

/** How a process ended, such as "exit code 3"; undefined if that isn't known. */
export function describeExit(code: number | null, signal: NodeJS.Signals | null): string | undefined {
  return signal ? `signal ${signal}` : code === null ? undefined : `exit code ${code}`;
}
