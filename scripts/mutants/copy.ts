/** A copy of the checkout in which changes are tried, so that your own files stay as they are. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject, root } from '../lib/project.ts';
import { run } from '../lib/run.ts';
import { findDependents } from '../test/dependencies.ts';
import { filesIn, isOfPanels, textOf, type Change } from './changes.ts';
import { PanelBuilds } from './panel-builds.ts';
import type { Progress } from './play.ts';
import { Player } from './player.ts';
import { recordingsFolder } from './recordings.ts';
import type { Step } from './selection.ts';
import { TypeChecker, type Scope } from './type-checker.ts';

/** This helper takes seconds to parse the built-in course, so it stays loaded unless a change can reach it. */
const COURSE_LOADER = 'test/course/pack/loaded.ts';

export class Copy {
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'mutants-'));
  private readonly env = { ...process.env, NODE_COMPILE_CACHE: this.at('.vscode-test/compiled') };
  private readonly panels = new PanelBuilds(this.folder);
  private readonly player = new Player(this.folder, this.env);
  private readonly reachable = [...filesIn('src'), ...filesIn('webviews'), COURSE_LOADER];
  private readonly tests = filesIn('test').filter((file) => file !== COURSE_LOADER);
  private types: TypeChecker | undefined;
  private changed: string | undefined;

  constructor() {
    const left = ['.git', '.vscode-test', 'node_modules'].map((name) => inProject(name));
    cpSync(root, this.folder, { recursive: true, filter: (file) => !left.includes(file) });
    symlinkSync(inProject('node_modules'), this.at('node_modules'), 'junction');
    mkdirSync(this.at('.vscode-test'));
  }

  /** Whether the copy has a file. It lacks those that were added to the checkout during the run. */
  has(file: string): boolean {
    return existsSync(this.at(file));
  }

  async record(tests: readonly string[]): Promise<void> {
    if (tests.some(isOfPanels)) await this.panels.buildForRecording();
    const args = ['scripts/mutants/record.ts', recordingsFolder, ...tests];
    const code = await run(process.execPath, args, { cwd: this.folder, env: this.env, stdio: ['ignore', 'ignore', 2] });
    if (code !== 0) throw new Error('The recording broke off. Start again to continue it.');
  }

  async with<Result>(change: Change, act: () => Promise<Result>): Promise<Result> {
    this.write(change.file, textOf(change));
    this.changed = change.file;
    try {
      return await act();
    } finally {
      this.write(change.file, change.original);
      this.changed = undefined;
    }
  }

  async firstFailure(steps: readonly Step[]): Promise<Progress | undefined> {
    const [first] = steps;
    if (!first) return undefined;
    try {
      if (steps.some(({ file }) => isOfPanels(file))) await this.panels.update();
    } catch {
      return { file: first.file };
    }
    const reached = this.changed === undefined ? [] : findDependents(this.changed, this.reachable);
    return this.player.firstFailure({ steps, outdated: [...reached, ...this.tests] });
  }

  /** The next tests run in a new process. */
  startOver(): void {
    this.player.stop();
  }

  compiles(change: Change, scope: Scope): boolean {
    return (this.types ??= new TypeChecker(this.folder)).accepts(change, scope);
  }

  remove(): void {
    this.types?.close();
    this.player.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private write(file: string, text: string): void {
    writeFileSync(this.at(file), text);
    this.panels.noteEdit(file);
  }

  private at(...names: readonly string[]): string {
    return path.join(this.folder, ...names);
  }
}
