/**
 * Starts a program and talks to it line by line. Grading is synchronous, so it waits for each answer, while Node's pipes
 * are made for programs that don't wait.
 */
import { readSync, writeSync } from 'node:fs';
import type { ProgramCommand } from '../messages.ts';
import { ProgramEnded } from '../realm/program-ended.ts';
import { waitForExit, LONGEST_LINE, start, type AnswerLimit, type LineExchange } from './program-process.ts';
import { openThread } from './thread-exchange.ts';

const CHUNK = 65_536;
const NEWLINE = 10;

/**
 * Starts a program, and opens a blocking exchange of lines with it.
 * @param script this process's own program, which also runs the thread that Windows needs
 * @param limit applies only on Windows
 */
export function openLineExchange(command: ProgramCommand, script: string, limit?: AnswerLimit): LineExchange {
  return process.platform === 'win32' ? openThread(command, script, limit) : openPipes(command);
}

/** A stream's own handle. Reading it directly is ten times as fast as going through a thread. */
interface PipeHandle {
  readonly fd: number;
  setBlocking(isBlocking: boolean): void;
  readStop(): void;
}

function openPipes(command: ProgramCommand): LineExchange {
  const program = start(command);
  const [input, output] = [program.stdin, program.stdout].map(
    (stream) => (stream as unknown as { _handle: PipeHandle })._handle,
  ) as [PipeHandle, PipeHandle];
  output.readStop();
  input.setBlocking(true);
  output.setBlocking(true);
  const chunk = Buffer.alloc(CHUNK);
  const ended = (): ProgramEnded => new ProgramEnded('', () => waitForExit(program));

  const read = (): string => {
    const parts: Buffer[] = [];
    for (let size = 0; size < LONGEST_LINE;) {
      const count = readPatiently(output.fd, chunk);
      if (count === 0) throw ended();
      // The program answers each line with a single one, so a newline can only be at the end.
      if (chunk[count - 1] === NEWLINE) {
        if (parts.length === 0) return chunk.toString('utf8', 0, count - 1);
        return Buffer.concat([...parts, chunk.subarray(0, count - 1)]).toString();
      }
      parts.push(Buffer.from(chunk.subarray(0, count)));
      size += count;
    }
    throw new ProgramEnded(`Your program wrote a line of more than ${LONGEST_LINE / 1_000_000} MB.`);
  };

  return {
    pid: program.pid,
    read,
    exchange(line) {
      try {
        writeSync(input.fd, `${line}\n`);
        return read();
      } catch (error) {
        // A write fails when the program has ended.
        throw error instanceof ProgramEnded ? error : ended();
      }
    },
    close: () => void program.kill('SIGKILL'),
  };
}

/**
 * Reads from a pipe, and retries if a signal interrupts the read. The signal that ends a run then takes effect here.
 */
function readPatiently(fd: number, chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(fd, chunk);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EINTR') throw error;
    }
  }
}
