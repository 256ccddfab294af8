/** Keeps a process of play.ts for as long as the tests leave it in order. */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Plan, Progress, TestRunResult } from './play.ts';

/** Node never frees a module, so a process grows with each plan. */
const MAX_PLANS = 50;

export class Player {
  private readonly folder: string;
  private readonly env: NodeJS.ProcessEnv;
  private child: ChildProcess | undefined;
  private plans = 0;

  constructor(folder: string, env: NodeJS.ProcessEnv) {
    this.folder = folder;
    this.env = env;
  }

  async firstFailure(plan: Plan): Promise<Progress | undefined> {
    const progress = path.join(this.folder, '.vscode-test/progress.json');
    writeFileSync(progress, JSON.stringify({ file: plan.steps[0]!.file }));
    if (this.plans >= MAX_PLANS || !this.child?.connected) this.stop();
    this.child ??= fork('scripts/mutants/play.ts', [progress], { cwd: this.folder, env: this.env, stdio: 'ignore' });
    this.plans++;
    const done = new AbortController();
    this.child.send(plan, () => undefined);
    const [outcome] = (await Promise.race([
      once(this.child, 'message', done),
      once(this.child, 'exit', done).then(() => []),
    ])) as [TestRunResult?];
    done.abort();
    if (!outcome?.isTidy) this.stop();
    return outcome?.hasPassed ? undefined : (JSON.parse(readFileSync(progress, 'utf8')) as Progress);
  }

  stop(): void {
    this.child?.kill();
    [this.child, this.plans] = [undefined, 0];
  }
}
