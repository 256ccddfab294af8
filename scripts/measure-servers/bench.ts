/** A temporary folder with servers in it, and the CPU time that they use. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect, createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

export const HOST = '127.0.0.1';

/** The unit of the times in /proc. */
const TICKS_PER_SECOND = 100;
const LONGEST_RUN_MS = 120_000;
/** PostgreSQL refuses to run as root. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

type Arguments = string | readonly string[];

export interface Server {
  /** @param load resolves to the number of operations that it has made */
  perCpuSecond(load: () => Promise<number>): Promise<number>;
}

export class Bench {
  private readonly folder: string;
  private readonly servers: ChildProcess[] = [];

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** Stops the servers and removes the folder afterward. */
  static async use<Result>(work: (bench: Bench) => Promise<Result>): Promise<Result> {
    const bench = new Bench(await mkdtemp(path.join(tmpdir(), 'measure-servers-')));
    try {
      await chmod(bench.folder, 0o777);
      return await work(bench);
    } finally {
      const running = bench.servers.filter((server) => server.exitCode === null && server.kill('SIGTERM'));
      await Promise.all(running.map((server) => once(server, 'exit')));
      await rm(bench.folder, { recursive: true });
    }
  }

  write(name: string, text: string): Promise<void> {
    return writeFile(path.join(this.folder, name), text);
  }

  /** @returns all that the program has printed */
  async run(program: string, args: Arguments): Promise<string> {
    const options = { cwd: this.folder, timeout: LONGEST_RUN_MS, ...USER };
    const { stdout, stderr } = await promisify(execFile)(program, listOf(args), options);
    return stdout + stderr;
  }

  async serve(port: number, program: string, args: Arguments): Promise<Server> {
    const server = spawn(program, listOf(args), { cwd: this.folder, stdio: 'ignore', ...USER });
    await once(server, 'spawn');
    this.servers.push(server);
    for (let attempt = 0; !(await isListening(port)); attempt++) {
      if (attempt === 60) throw new Error(`${program} doesn't listen on port ${port}.`);
    }
    return {
      async perCpuSecond(load) {
        const before = readCpuTicks(server.pid!);
        const operations = await load();
        // A process that serves one connection counts for its parent only once it has ended.
        await sleep(500);
        return Math.round((operations * TICKS_PER_SECOND) / (readCpuTicks(server.pid!) - before));
      },
    };
  }
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, HOST);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

export function numberIn(output: string, pattern: RegExp): number {
  const digits = pattern.exec(output)?.[1];
  if (digits === undefined) throw new Error(`Expected ${pattern.source} in:\n${output}`);
  return Number(digits);
}

function listOf(args: Arguments): readonly string[] {
  return typeof args === 'string' ? args.split(' ') : args;
}

async function isListening(port: number): Promise<boolean> {
  await sleep(500);
  const socket = connect(port, HOST);
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

/** User and system time of a process and of its children, running or ended: fields 14 to 17 in proc_pid_stat(5). */
function readCpuTicks(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
  const children = globSync(`/proc/${pid}/task/*/children`).flatMap(
    (file) => readFileSync(file, 'utf8').match(/\d+/g) ?? [],
  );
  const ticks = [...fields.slice(11, 15).map(Number), ...children.map((child) => readCpuTicks(Number(child)))];
  return ticks.reduce((sum, each) => sum + each, 0);
}
