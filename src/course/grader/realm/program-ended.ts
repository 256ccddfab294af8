/** The error for a program from which nothing more can come. Its message says why, if that is known. */
export class ProgramEnded extends Error {
  /** Finds out how the process ended, such as "exit code 3"; undefined if it is still running. */
  readonly exit: (() => Promise<string | undefined>) | undefined;

  constructor(message?: string, exit?: ProgramEnded['exit']) {
    super(message);
    this.exit = exit;
  }
}

/** The error for a program that the system refuses to start. */
export class ProgramNotStarted extends ProgramEnded {}
