/** The kinds of jobs that suites consist of. */
import { messageOf } from '#shared/contract/messaging/errors.ts';
import { isEmpty, maySkip, nothing, type Counts, type Report } from '#harness/counts.ts';
import { TIMEOUT_MS } from '#harness/mocha.ts';
import type { FileRun } from '#harness/mocha-worker.ts';
import type { Scenario } from '../../test/host/scenarios.ts';
import { installNode, oldestNode } from '../lib/node-version.ts';
import { ensurePinned, type Toolchains } from '../lib/pinned-toolchains.ts';
import { inProject } from '../lib/project.ts';
import { run } from '../lib/run.ts';
import { newestServer, serverCommand } from '../vscode-server/install.ts';
import { isInSecondHalf, needsOldestNode, needsToolchains, opensBrowser, opensEditor, readsBuild } from './files.ts';
import type { Job } from './run-suites.ts';
import { inWindow } from './second-try.ts';
import { Workers, type Environment } from './workers.ts';

export interface TestOptions {
  /** Version of VS Code: of code-server, or of the desktop's in the electron suite. */
  readonly vscode?: string | undefined;
  /** Runs only tests whose full title contains this text. */
  readonly grep?: string | undefined;
}

/** Makes the job for a tool that either succeeds or fails: a static check or the build. */
export function toolJob(name: string, command: readonly [script: string, ...args: string[]], env = process.env): Job {
  const [script, ...args] = command;
  return {
    name,
    isEarly: true,
    async run() {
      const code = await run(process.execPath, [inProject(script), ...args], { env });
      return code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
    },
  };
}

/** The name of the job that writes `dist/`. In a run without one, tests use the last build. */
export const BUILD = 'build';

let lacksBrowser = false;

/**
 * Wraps a job that needs a browser. Without a browser, its installation says so once, and each job that needs it counts
 * as skipped.
 */
function inBrowser(run: Job['run']): Job['run'] {
  return async (): Promise<Counts | undefined> => (lacksBrowser ? { ...nothing, skipped: 1 } : run());
}

// The job that installs Chromium. Playwright takes a second to load, which a run of one unit test shouldn't pay.
const chromium: Job = {
  name: 'install Chromium',
  lock: 'apt',
  isBackground: true,
  async run() {
    try {
      await (await import('../lib/chromium.ts')).ensureChromium();
    } catch (error) {
      lacksBrowser = true;
      if (!maySkip) throw error;
      console.log(`The tests of panels and of the editor are skipped. ${messageOf(error)}`);
    }
    return nothing;
  },
};
/**
 * Makes the job that installs pinned toolchains. It is part of the first phase, so that no later test sees the versions
 * change while it runs.
 */
function pinnedJob(name: Toolchains): Job {
  return {
    name: `install the ${name} toolchains`,
    lock: 'conda',
    isEarly: true,
    isBackground: true,
    run: () => ensurePinned(name).then(() => nothing),
  };
}
export const INSTALL_PINNED = { newest: pinnedJob('newest'), oldest: pinnedJob('oldest') };
const toolchains: Job = {
  name: 'install Python, Java and Go',
  lock: 'apt',
  after: Object.values(INSTALL_PINNED).map(({ name }) => name),
  isBackground: true,
  run: async () => (await import('../lib/toolchains.ts')).ensureToolchains().then(() => nothing),
};
const server: Job = {
  name: 'install VS Code',
  isBackground: true,
  run: () => serverCommand(newestServer).then(() => nothing),
};
const oldNode: Job = {
  name: 'install the oldest Node',
  isBackground: true,
  run: () => installNode(oldestNode).then(() => nothing),
};

/** These jobs, and the installations that they wait for. */
export function withInstallations(jobs: readonly Job[]): readonly Job[] {
  const isNeeded = ({ name }: Job): boolean => jobs.some(({ after }) => after?.includes(name));
  return [...[server, chromium, toolchains, oldNode].filter(isNeeded), ...jobs];
}

/** One editor keeps more than a core busy while it starts, so a second one would make both miss their deadlines. */
const IN_EDITOR = { lock: 'editor', after: [BUILD, chromium.name, server.name] } as const;

export interface FileOptions extends TestOptions {
  /** The timeout for each test, in milliseconds. */
  readonly timeout?: number;
  readonly env?: Environment;
  /** What holds for one file only. A `grep` for all files overrides its own. */
  readonly optionsOf?: (file: string) => Pick<FileRun, 'grep' | 'cpuSeconds'>;
}

export function fileJobs(files: readonly string[], options: FileOptions): readonly Job[] {
  const { timeout = TIMEOUT_MS, env, vscode = newestServer } = options;
  const workers = new Workers({ DSM_VSCODE_SERVER: vscode, ...env });
  return files.map((file): Job => {
    const own = options.optionsOf?.(file);
    const grep = options.grep ?? own?.grep;
    // A filter may leave a file without tests, and so may a system on which they don't apply.
    const expectsTests = grep === undefined && !env?.['DSM_CHANGED'] && process.platform === 'linux';
    const attempt = async () => {
      const report = await workers.run({ ...own, files: [file], timeout, grep, isVerbose: files.length === 1 });
      return report && expectsTests ? requireTests(file, report) : report;
    };
    const job = { name: file, isInSecondHalf: isInSecondHalf(file) };
    if (opensEditor(file)) return { ...job, ...IN_EDITOR, run: inBrowser(() => inWindow(attempt)) };
    if (opensBrowser(file)) return { ...job, after: [BUILD, chromium.name], run: inBrowser(() => inWindow(attempt)) };
    const after = [
      needsToolchains(file) ? toolchains.name : [],
      needsOldestNode(file) ? oldNode.name : [],
      readsBuild(file) ? BUILD : [],
    ].flat();
    return { ...job, after, run: attempt };
  });
}

/** A file that declares its tests in a loop would otherwise pass once the loop's list has become empty. */
export function requireTests(file: string, report: Report): Report {
  if (!isEmpty(report)) return report;
  return { ...report, failed: 1, failures: [`${file} has declared no test.`] };
}

/** Runs test files one after another in the same editor. */
export function sharedWindowJob(files: readonly string[], { grep, vscode = newestServer }: TestOptions): Job {
  const workers = new Workers({ DSM_VSCODE_SERVER: vscode });
  const attempt = () => workers.run({ files, timeout: TIMEOUT_MS, grep, isVerbose: false });
  return {
    name: 'shared window',
    isInSecondHalf: files.every(isInSecondHalf),
    ...IN_EDITOR,
    run: inBrowser(() => inWindow(attempt)),
  };
}

/** Makes a job wait for the build. This is for tests that run the built product, in Node or in Chromium. */
export function afterBuild(job: Job): Job {
  return { ...job, after: [...(job.after ?? []), BUILD, chromium.name] };
}

/** The tests of a scenario, inside the extension host of a VS Code server. */
export function serverJob(scenario: Scenario, { vscode = newestServer, grep }: TestOptions): Job {
  return {
    name: `window ${scenario.name}`,
    isInSecondHalf: scenario.isInSecondHalf === true,
    lock: IN_EDITOR.lock,
    after: [...IN_EDITOR.after, ...(scenario.needsToolchains ? [toolchains.name] : [])],
    run: inBrowser(async () => {
      const { launchChromium } = await import('../lib/chromium.ts');
      const { runScenario } = await import('#harness/host.ts');
      const browser = await launchChromium();
      return inWindow(() => runScenario(scenario, { version: vscode, browser, grep })).finally(() => browser.close());
    }),
  };
}

export function desktopJob(scenario: Scenario, options: TestOptions): Job {
  return {
    name: `desktop window ${scenario.name}`,
    lock: IN_EDITOR.lock,
    after: [BUILD],
    async run() {
      const { runScenarioInDesktop } = await import('#harness/electron.ts');
      return inWindow(() => runScenarioInDesktop(scenario, options));
    },
  };
}
