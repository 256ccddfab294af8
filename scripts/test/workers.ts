/** The processes that run test files. They are reused, because loading the product takes longer than most files do. */
import { fork, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { isGreen, type Report } from '#harness/counts.ts';
import type { FileRun } from '#harness/mocha-worker.ts';
import { cacheFolder, inProject, root } from '../lib/project.ts';

export type Environment = Readonly<Record<string, string>>;

/** The compile cache is shared with the processes that tests start. */
const compileCache = path.join(cacheFolder, 'compiled');

/** Most code here runs only briefly. With V8's default threshold, optimizing it takes a quarter of the CPU time. */
const OPTIMIZE_LATER = '--invocation-count-for-turbofan=30000';

/** A pool of processes that run test files. They end with this process. */
export class Workers {
  private readonly env: Environment;
  private readonly idle = new Set<ChildProcess>();

  constructor(env: Environment) {
    this.env = env;
  }

  /** Runs a test file in a worker. Resolves to undefined if the process ended before the tests did. */
  async run(fileRun: FileRun): Promise<Report | undefined> {
    const [worker = this.start()] = this.idle;
    this.idle.delete(worker);
    const report = await requestReport(worker, fileRun);
    // A failed test may have left anything behind, and a second try has to load its file anew.
    if (report && isGreen(report)) this.idle.add(worker);
    else if (worker.connected) worker.disconnect();
    return report;
  }

  private start(): ChildProcess {
    const worker = fork(inProject('test/harness/mocha-worker.ts'), {
      cwd: root,
      execArgv: [...process.execArgv, OPTIMIZE_LATER],
      env: { NODE_COMPILE_CACHE: compileCache, ...process.env, ...this.env },
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    return worker.once('exit', () => this.idle.delete(worker));
  }
}

function requestReport(worker: ChildProcess, fileRun: FileRun): Promise<Report | undefined> {
  return new Promise((resolve) => {
    const onExit = (_: unknown, signal: string | null): void => {
      if (signal === 'SIGKILL')
        console.error(`A test in ${fileRun.files.join()} took far longer than usual. Look for an endless loop.`);
      resolve(undefined);
    };
    worker.once('exit', onExit).once('message', (report) => {
      worker.off('exit', onExit);
      resolve(report as Report);
    });
    worker.send(fileRun, (error) => error && resolve(undefined));
  });
}
