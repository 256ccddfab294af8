/** The steps of the picture of a spoken interview. The interviewer's words are scripted, and the run is real. */
import type { Workbench } from '#harness/workbench.ts';
import { chooseInterview, talkWith, waitForPanel } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';

/** The walkthrough shows the window smaller than it is, and its text has to stay readable. */
const SMALL = { width: 1000, height: 690 };

const ANSWER = "Seats are rows in PostgreSQL. I read the seat, refuse if it's taken, and then write the holder.";

export async function showSpokenRace(workbench: Workbench): Promise<void> {
  await workbench.page.setViewportSize(SMALL);
  await closeSideBar(workbench);
  await chooseInterview(workbench, 'ticket booking', 'ticket booking');
  const frame = await waitForPanel(workbench, /^Mock interview: /u);
  await talkWith(workbench, frame, 'scripted interviewer');
  await frame.getByText('How does a fan get a seat?').waitFor();
  await frame.getByRole('textbox', { name: 'Your answer' }).fill(ANSWER);
  await frame.getByRole('button', { name: 'Send', exact: true, disabled: false }).click();
  await frame.getByText('How did it happen?').waitFor();
  await frame
    .getByRole('region', { name: 'The run' })
    .getByText('select holder')
    .filter({ visible: true })
    .first()
    .waitFor();
}
