/** A copy of the checkout in which changes are tried, so that your own files stay as they are. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject, root } from '../lib/project.ts';
import { run } from '../lib/run.ts';
import { isOfPanels, textOf, type Change } from './changes.ts';
import { PanelBuilds } from './panel-builds.ts';
import type { Progress } from './play.ts';
import { recordingsFolder } from './recordings.ts';
import type { Step } from './selection.ts';

/** Tests that take this many times their usual processor time, after a start-up, are in an endless loop. */
const [SLOWDOWN, START_UP_SECONDS] = [2, 15];

export class Copy {
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'mutants-'));
  private readonly env = { ...process.env, NODE_COMPILE_CACHE: this.at('.vscode-test/compiled') };
  private readonly panels = new PanelBuilds(this.folder);

  constructor() {
    const left = ['.git', '.vscode-test', 'node_modules'].map((name) => inProject(name));
    cpSync(root, this.folder, { recursive: true, filter: (file) => !left.includes(file) });
    symlinkSync(inProject('node_modules'), this.at('node_modules'), 'junction');
    mkdirSync(this.at('.vscode-test'));
  }

  async record(tests: readonly string[]): Promise<void> {
    if (tests.some(isOfPanels)) await this.panels.buildForRecording();
    const args = ['scripts/mutants/record.ts', recordingsFolder, ...tests];
    const code = await run(process.execPath, args, { cwd: this.folder, env: this.env, stdio: ['ignore', 'ignore', 2] });
    if (code !== 0) throw new Error('The recording broke off. Start again to continue it.');
  }

  async with<Result>(change: Change, act: () => Promise<Result>): Promise<Result> {
    this.write(change.file, textOf(change));
    try {
      return await act();
    } finally {
      this.write(change.file, change.original);
    }
  }

  /** The limit is on processor time, so a busy machine changes no result. */
  async firstFailure(steps: readonly Step[]): Promise<Progress | undefined> {
    const [first] = steps;
    if (!first) return undefined;
    const [plan, progress] = [this.at('.vscode-test/plan.json'), this.at('.vscode-test/progress.json')];
    writeFileSync(plan, JSON.stringify(steps));
    writeFileSync(progress, JSON.stringify({ file: first.file }));
    try {
      if (steps.some(({ file }) => isOfPanels(file))) await this.panels.update();
    } catch {
      return { file: first.file };
    }
    const limit = Math.ceil(steps.reduce((sum, { seconds }) => sum + SLOWDOWN * seconds, START_UP_SECONDS));
    const limited = ['-c', `ulimit -c 0; ulimit -t ${limit}; exec "$@"`, 'sh', process.execPath];
    if (await this.succeeds('sh', ...limited, 'scripts/mutants/play.ts', plan, progress)) return undefined;
    return JSON.parse(readFileSync(progress, 'utf8')) as Progress;
  }

  /** Outside of functions, a change can alter a type that other files use, as it does in a schema. */
  async compiles({ file, isStatic }: Change): Promise<boolean> {
    if (!(await this.compilesAlone(file))) return false;
    if (!isStatic) return true;
    if (/^(webviews|src\/contract)\//.test(file) && !(await this.compilesWhole('webviews'))) return false;
    return isOfPanels(file) || this.compilesWhole('src');
  }

  private compilesWhole(project: string): Promise<boolean> {
    return this.tsc(project, '--incremental', '--tsBuildInfoFile', `.vscode-test/${project}.tsbuildinfo`);
  }

  /** Checks only this file and what it imports, which takes less than a second. */
  private compilesAlone(file: string): Promise<boolean> {
    const project = this.at(file.startsWith('webviews/') ? 'webviews' : '.', 'tsconfig.json');
    const single = path.join(path.dirname(project), 'tsconfig.single.json');
    writeFileSync(single, JSON.stringify({ extends: project, include: [], files: [this.at(file)] }));
    return this.tsc(single);
  }

  private tsc(project: string, ...flags: readonly string[]): Promise<boolean> {
    const tsc = 'node_modules/typescript/bin/tsc';
    return this.succeeds(process.execPath, tsc, '--project', project, '--singleThreaded', ...flags);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  private write(file: string, text: string): void {
    writeFileSync(this.at(file), text);
    this.panels.noteEdit(file);
  }

  private at(...names: readonly string[]): string {
    return path.join(this.folder, ...names);
  }

  private async succeeds(command: string, ...args: readonly string[]): Promise<boolean> {
    return (await run(command, args, { cwd: this.folder, env: this.env, stdio: 'ignore' })) === 0;
  }
}
