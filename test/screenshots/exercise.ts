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

/** A window that ends just below the failure's picture. */
const UP_TO_FAILURE = { ...LAPTOP, height: 784 };

export function readElection(file: string): Promise<string> {
  return readFile(inProject(FOLDER, file), 'utf8');
}

/** Opens the exercise with this code as the learner's, and returns its page. */
export async function openElection(workbench: Workbench, code: string): Promise<Frame> {
  const { page } = workbench;
  const copy = path.join(workbench.workspace!, 'exercises/raft-election');
  await mkdir(copy, { recursive: true });
  await writeFile(path.join(copy, 'index.ts'), code);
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

export async function waitForFailure(exercise: Frame): Promise<void> {
  await exercise.getByRole('button', { name: 'Step Through This Run' }).waitFor();
  await exercise.locator('.exercise-running').waitFor({ state: 'detached' });
}

async function openFailingRun(workbench: Workbench, exercise: Frame): Promise<Frame> {
  await exercise.getByRole('button', { name: 'Step Through This Run' }).click();
  return waitForPanel(workbench, 'Your code: A server remembers its vote after a crash');
}

export async function showFailingExercise(workbench: Workbench): Promise<Frame> {
  const [faulty] = withPatch(
    [{ path: 'index.ts', text: await readElection('solution/index.ts') }],
    await readElection('mutants/vote-sent-before-sync.patch'),
    `${FOLDER}/solution`,
  );
  await workbench.page.setViewportSize(UP_TO_FAILURE);
  await closeSideBar(workbench);
  const exercise = await openElection(workbench, withSaveAfterAnswer(faulty!.text));
  await exercise.getByRole('button', { name: 'Run Tests' }).click();
  await waitForFailure(exercise);
  // This failure names no method, so only a click marks the line that sends the vote too early.
  await exercise
    .getByText(/^first vote/)
    .first()
    .click({ force: true });
  return exercise;
}

export async function showFailingRun(workbench: Workbench): Promise<void> {
  await openFailingRun(workbench, await showFailingExercise(workbench));
}
