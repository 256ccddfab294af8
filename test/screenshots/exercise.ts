/** The steps of the lab's pictures, in which the tests catch a Raft server that votes before its vote is on disk. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { inProject } from '#scripts/lib/project.ts';
import { withPatch } from '#authoring/check/patch.ts';
import type { Workbench } from '#harness/workbench.ts';
import { choose, waitForPanel } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';
import { LAPTOP } from './window.ts';

const EXERCISE = 'Raft: leader election';
const FOLDER = 'exercises/core/topics/raft/exercises/raft-election';

/** A window that ends with the failure's picture, before the heading of the first test. */
const UP_TO_FAILURE = { ...LAPTOP, height: 784 };

/** Opens the faulty code, and returns the exercise's page beside it. */
async function openFaultyElection(workbench: Workbench): Promise<Frame> {
  const { page } = workbench;
  const read = (file: string) => readFile(inProject(FOLDER, file), 'utf8');
  const files = withPatch(
    [{ path: 'index.ts', text: await read('solution/index.ts') }],
    await read('mutants/vote-sent-before-sync.patch'),
    `${FOLDER}/solution`,
  );
  const copy = path.join(workbench.workspace!, 'exercises/raft-election');
  await page.setViewportSize(UP_TO_FAILURE);
  await closeSideBar(workbench);
  await mkdir(copy, { recursive: true });
  for (const file of files) await writeFile(path.join(copy, file.path), withSaveAfterAnswer(file.text));
  await choose(workbench, 'Start Exercise from Starter Code', EXERCISE);
  await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Keep My Files' }).click();
  await page.locator('.editor-instance .view-line').first().waitFor();
  return waitForPanel(workbench, EXERCISE);
}

/** Moves `#save` up to its caller, so that all the lines that the failure marks fit on one screen. */
function withSaveAfterAnswer(code: string): string {
  const save = /\n {2}async #save\(.*?\n {2}\}\n/s.exec(code)![0];
  return code.replace(save, '').replace(/\n {2}async #answer\(.*?\n {2}\}\n/s, (answer) => answer + save);
}

async function runFailingTests(exercise: Frame): Promise<void> {
  await exercise.getByRole('button', { name: 'Run Tests' }).click();
  await exercise.getByRole('button', { name: 'Step Through This Run' }).waitFor();
  await exercise.locator('.exercise-running').waitFor({ state: 'detached' });
  // This failure names no method, so only a click marks the line that sends the vote too early.
  await exercise
    .getByText(/^first vote/)
    .first()
    .click({ force: true });
}

async function openFailingRun(workbench: Workbench, exercise: Frame): Promise<Frame> {
  await exercise.getByRole('button', { name: 'Step Through This Run' }).click();
  return waitForPanel(workbench, 'Your code: A server remembers its vote after a crash');
}

export async function showFailingExercise(workbench: Workbench): Promise<Frame> {
  const exercise = await openFaultyElection(workbench);
  await runFailingTests(exercise);
  return exercise;
}

export async function showFailingRun(workbench: Workbench): Promise<void> {
  await openFailingRun(workbench, await showFailingExercise(workbench));
}
