/** Runs the host tests of a scenario in the extension host of a VS Code server, with its workbench in Chromium. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { format } from 'node:util';
import type { Browser, BrowserContext } from 'playwright-core';
import { LoadedClock } from '#scripts/lib/machine-load.ts';
import { inProject, root } from '#scripts/lib/project.ts';
import { startServer, workbenchUrl, type VSCodeServer } from '#scripts/vscode-server/server.ts';
import { usualSettings, type Scenario } from '../host/scenarios.ts';
import type { Report } from './counts.ts';
import { minimal } from './minimal-window.ts';
import { readReport } from './mocha.ts';
import { createPlace } from './workspace.ts';

export const testModule = inProject('dist/test/host.cjs');
const scenarioMilliseconds = 600_000;

export interface HostRun {
  /** code-server's version. */
  readonly version: string;
  readonly browser: Browser;
  /** Runs only tests whose full title contains this. */
  readonly grep?: string | undefined;
}

/** The environment for test/host/index.ts. The run leaves its report and its counts in `folder`. */
export function testEnvironment(scenario: Scenario, folder: string, grep?: string): Record<string, string> {
  return {
    DSM_TEST_SCENARIO: scenario.name,
    DSM_TEST_REPORT: path.join(folder, 'report.txt'),
    DSM_TEST_RESULTS: path.join(folder, 'results.json'),
    ...(grep === undefined ? {} : { DSM_TEST_GREP: grep }),
  };
}

/**
 * Prints the tests' results in `folder` as they come.
 * @returns the function that prints the rest, and gives the counts; undefined if the tests never finished
 */
export function followResults(folder: string): () => Promise<Report | undefined> {
  const report = path.join(folder, 'report.txt');
  let printed = 0;
  const printNew = (): void => {
    const bytes = existsSync(report) ? readFileSync(report) : Buffer.alloc(0);
    if (bytes.length > printed) process.stdout.write(bytes.subarray(printed));
    printed = bytes.length;
  };
  const timer = setInterval(printNew, 500).unref();
  return () => {
    clearInterval(timer);
    printNew();
    return readReport(path.join(folder, 'results.json'));
  };
}

export function extensionFolders(scenario: Pick<Scenario, 'extensions'>): readonly string[] {
  return (scenario.extensions ?? []).map((name) => inProject('test/fixtures/extensions', name));
}

/** Resolves to the counts; undefined if the tests never finished. After a failure, prints the output of VS Code. */
export async function runScenario(scenario: Scenario, run: HostRun): Promise<Report | undefined> {
  const place = await createPlace(scenario.workspace);
  const server = await startServer(
    minimal({
      version: run.version,
      underTest: true,
      dataFolder: place.dataFolder,
      trusted: scenario.trusted,
      settings: { ...usualSettings, ...scenario.settings?.(inProject('test/fixtures')) },
      extensions: extensionFolders(scenario),
      env: testEnvironment(scenario, place.folder, run.grep),
    }),
  );
  // A separate context is a separate browser profile.
  const context = await run.browser.newContext();
  const url = workbenchUrl(server, place.workspace, { extensionFolder: root, testModule });
  const collectResults = followResults(place.folder);
  let chatter: readonly string[] = [];
  try {
    chatter = await openAndWait(context, server, url);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
  } finally {
    await context.close();
    await server.stop();
  }
  const counts = await collectResults();
  if (counts === undefined || counts.failed > 0)
    console.error(['What VS Code said:', ...chatter, server.log()].join('\n'));
  await place.remove();
  return counts;
}

/**
 * Opens the workbench and returns its output. The workbench calls two functions of the page: one for each line that it
 * or the extension host prints, and one when the tests have ended.
 */
async function openAndWait(context: BrowserContext, server: VSCodeServer, url: string): Promise<readonly string[]> {
  const page = await context.newPage();
  const chatter: string[] = [];
  await page.exposeFunction('codeAutomationLog', (type: string, args: readonly unknown[]) => {
    chatter.push(`[${type}] ${format(...args)}`);
  });
  const ended = Promise.withResolvers<void>();
  await page.exposeFunction('codeAutomationExit', () => ended.resolve());
  const clock = new LoadedClock((milliseconds) => {
    if (milliseconds > scenarioMilliseconds)
      ended.reject(new Error(`The tests did not end within ${scenarioMilliseconds / 1000} s.\n${chatter.join('\n')}`));
  });
  page.once('crash', () => ended.reject(new Error('The page of the workbench crashed.')));
  void server.ended.then(() => ended.reject(new Error('The VS Code server ended before the tests did.')));
  try {
    // Awaited together, because after a failed load, the server's end would otherwise be an unhandled rejection.
    await Promise.all([page.goto(url), ended.promise]);
  } finally {
    clock.stop();
  }
  return chatter;
}
