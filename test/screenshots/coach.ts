/** The steps of the picture of the coach. Its words are scripted, and the run is real. */
import type { Frame } from 'playwright-core';
import { insist, soon, type Workbench } from '#harness/workbench.ts';
import { answer, choose, waitForPanel } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';

const LESSON = 'Locks, leases and fencing';
const QUESTION =
  "Why not a Redis lock? I'd lock the seat for 5 s, check that it's free, and write the holder in PostgreSQL.";

export async function showCoach(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  await choose(workbench, 'Open Lesson', LESSON);
  const coach = await openScriptedCoach(workbench, await waitForPanel(workbench, LESSON));
  await coach.getByRole('textbox', { name: 'Your question' }).fill(QUESTION);
  await coach.getByRole('button', { name: 'Send', disabled: false }).click();
  await coach.getByText('The lock can expire').first().waitFor();
}

/** Opens the coach beside a page, with the stand-in model that has its script. */
export async function openScriptedCoach(workbench: Workbench, page: Frame): Promise<Frame> {
  await page.getByRole('button', { name: 'Ask' }).first().click();
  const coach = await waitForPanel(workbench, 'Coach');
  // The coach arranges its column and locks it last. Until then, it can take the focus from a list.
  await workbench.page.locator('.editor-group-container.locked').waitFor();
  const model = coach.getByText('scripted coach').first();
  await insist('Choosing the scripted coach', async () => {
    if (await model.isVisible()) return;
    if (!(await workbench.page.locator('.quick-input-widget').isVisible()))
      await coach.getByRole('button', { name: 'Change model' }).click();
    await answer(workbench, 'Choose a language model', 'scripted coach');
    await model.waitFor(soon());
  });
  return coach;
}
