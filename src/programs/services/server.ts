/** The process of one node, through its crashes and restarts. */
import { mkdir, rm } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { LoggedState } from '../runtime/logged-state.ts';
import { ProgramError } from '../runtime/program.ts';
import { quoted, start, type CommandTemplate, type Started } from './command.ts';
import { probePort } from './ports.ts';

/** How long a process may take to end and give up its ports, and how often we look, in milliseconds. */
const ENDING = 2000;
const POLL = 20;

const MAX_FIELDS = 20;

export interface ServerPlan {
  readonly name: string;
  readonly command: CommandTemplate;
  readonly ports: readonly number[];
  /** The server's disk: a folder that survives crashes. */
  readonly disk: string;
  readonly failed: (error: Error) => void;
}

export class ServerProcess {
  /** Called when the server logs fields, which conditions may depend on. */
  onFields: ((hasNewRole: boolean) => void) | undefined;
  private crashes = 0;
  private readonly plan: ServerPlan;
  private program: Started | undefined;
  /** Chains the server's operations so that they run one after another, because starting takes a while. */
  private work = Promise.resolve();
  private onEnd: (() => void) | undefined;
  private state = new LoggedState(MAX_FIELDS);

  constructor(plan: ServerPlan) {
    this.plan = plan;
  }

  /** The server's process group, while it runs. */
  get group(): number | undefined {
    return this.program?.pid;
  }

  get lastWords(): string {
    return this.program?.lastWords() ?? '';
  }

  start(): Promise<void> {
    const { name, command, disk, failed } = this.plan;
    const { crashes } = this;
    return this.next(async () => {
      await this.waitForPorts(
        `${name} can't start`,
        'If its last process left a daemon behind, run that in the foreground.',
      );
      await mkdir(disk, { recursive: true, mode: 0o700 });
      this.program = start(command, {
        // The last lines of a killed process may come after its restart.
        logged: (line) => crashes === this.crashes && this.log(line),
        ended: (how) => {
          this.program = undefined;
          if (this.onEnd) this.onEnd();
          else failed(new ProgramError(`${name} ${how}`));
        },
      });
    });
  }

  crash(): void {
    this.state = new LoggedState(MAX_FIELDS);
    this.crashes++;
    void this.next(() => {
      this.program?.kill();
      this.program = undefined;
      return this.waitForPorts(
        `The crash of ${this.plan.name} didn't take effect`,
        'Run the server in the foreground, and not as a daemon or in a container.',
      );
    });
  }

  pause(): void {
    void this.next(() => this.program?.pause());
  }

  resume(): void {
    void this.next(() => this.program?.resume());
  }

  tell(line: string): void {
    void this.next(() => this.program?.write(line));
  }

  loseDisk(): void {
    void this.next(() => rm(this.plan.disk, { recursive: true, force: true, maxRetries: 5 }));
  }

  /** Returns the server's logged state, or undefined if it has logged nothing since the last call. */
  takeShown(): unknown {
    return this.state.take();
  }

  /** Asks the server to end before it's killed, so that it can give back what no kill frees, such as shared memory. */
  async stop(): Promise<void> {
    await this.work;
    const { program } = this;
    if (!program) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ENDING);
      this.onEnd = () => {
        clearTimeout(timer);
        resolve();
      };
      program.terminate();
    });
    program.kill();
  }

  private next(step: () => void | Promise<void>): Promise<void> {
    return (this.work = this.work.then(step).catch(this.plan.failed));
  }

  /** Waits until the server's ports are free. A process that was just killed may still hold them. */
  private async waitForPorts(problem: string, remedy: string): Promise<void> {
    const { ports } = this.plan;
    const end = performance.now() + ENDING;
    for (const port of ports)
      for (let objection; (objection = await probePort(port)) !== undefined; await delay(POLL))
        if (performance.now() > end) throw new ProgramError(`${problem}: ${objection}. ${remedy}`);
  }

  private log(line: string): void {
    const news = this.state.add(quoted(line));
    if (news !== 'text') this.onFields?.(news === 'role');
  }
}
