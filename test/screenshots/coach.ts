/** The steps of the picture of the coach. Its words are scripted, and the run is real. */
import type { Workbench } from '#harness/workbench.ts';
import { answer, choose, waitForPanel } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';

const LESSON = 'Locks, leases and fencing';
const QUESTION =
  "Why not a Redis lock? I'd lock the seat for 5 s, check that it's free, and write the holder in PostgreSQL.";

export async function showCoach(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  await choose(workbench, 'Open Lesson', LESSON);
  const lesson = await waitForPanel(workbench, LESSON);
  await lesson.getByRole('button', { name: 'Ask' }).first().click();
  const coach = await waitForPanel(workbench, 'Coach');
  await coach.getByRole('button', { name: 'Change model' }).click();
  await answer(workbench, 'Choose a language model', 'scripted coach');
  await coach.getByText('scripted coach').first().waitFor();
  await coach.getByRole('textbox', { name: 'Your question' }).fill(QUESTION);
  await coach.getByRole('button', { name: 'Send', disabled: false }).click();
  await coach.getByText('The lock can expire').first().waitFor();
}
