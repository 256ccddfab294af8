// @tag second-half
import assert from 'node:assert/strict';
import { mkdtemp } from 'node:fs/promises';
import type { Frame } from 'playwright-core';
import { openWorkbench, type Workbench } from '#harness/workbench.ts';
import { choose, waitForPanel } from './learner.ts';

describe('an exercise in a new folder, which VS Code opens in Restricted Mode', () => {
  let workbench: Workbench;
  let exercise: Frame;

  before(async () => {
    workbench = await openWorkbench({ trusted: false, viewport: { width: 1280, height: 800 } });
  });
  after(() => workbench.close());

  const button = (name: string) => exercise.getByRole('button', { name, exact: true });
  const trustPage = () => workbench.page.locator('.workspace-trust-editor');

  async function startExercise(): Promise<void> {
    await choose(workbench, 'Start Exercise from Starter Code', 'Lamport clocks');
    exercise = await waitForPanel(workbench, 'Lamport clocks');
    await button('Run Tests').waitFor();
    await button('Trust Folder…').waitFor();
  }

  /** Older versions show the page in a tab, which unloads the exercise behind it. */
  async function backAtExercise(): Promise<void> {
    await trustPage().waitFor({ state: 'detached' });
    exercise = await waitForPanel(workbench, 'Lamport clocks');
  }

  async function turnBack(): Promise<void> {
    await trustPage().waitFor();
    const tab = workbench.page.locator('.tab.active', { hasText: 'Workspace Trust' });
    if (await tab.isVisible()) await tab.click({ button: 'middle' });
    else await workbench.page.keyboard.press('Escape');
    await backAtExercise();
  }

  async function grantTrust(): Promise<void> {
    await trustPage()
      .getByRole('button', { name: /^Trust\b/ })
      .first()
      .click();
    await backAtExercise();
    await button('Trust Folder…').waitFor({ state: 'detached' });
  }

  it('runs its tests as soon as trust is granted', async () => {
    await startExercise();
    await button('Run Tests').click();
    await grantTrust();
    await exercise.locator('.exercise-failure', { hasText: 'tick() is yours to write' }).waitFor();
  });

  it('runs nothing when a learner who has turned back grants trust from the notice', async () => {
    await workbench.kill(await mkdtemp(`${workbench.workspace}-`));
    await startExercise();
    await button('Run Tests').click();
    await turnBack();
    await button('Trust Folder…').click();
    await grantTrust();
    // The hint's way through the extension is behind a run that trust would have started.
    await button('Hint').click();
    await exercise.locator('.exercise-hints').waitFor();
    assert.equal(await exercise.locator('.exercise-running, .exercise-failure').count(), 0);
  });
});
