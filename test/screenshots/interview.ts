/** The steps of a spoken interview. The interviewer's words are scripted, and the runs are real. */
import type { Frame, Locator } from 'playwright-core';
import type { Workbench } from '#harness/workbench.ts';
import { chooseInterview, talkWith, waitForPanel } from '../host/ui/learner.ts';
import { Recorder, type RecordedFrame } from './recorder.ts';
import { closeSideBar } from './side-bar.ts';

/** The README shows the window smaller than it is, and its text has to stay readable. */
export const SMALL = { width: 1000, height: 690 };

/** The stand-in model that has this interview's script. */
const MODEL = 'scripted interviewer';
const CARELESS = "Seats are rows in PostgreSQL. I read the seat, refuse if it's taken, and then write the holder.";
const FIXED = 'I set the holder only where it is null, and refuse if no row changed.';

const answerBox = (frame: Frame): Locator => frame.getByRole('textbox', { name: 'Your answer' });
const button = (frame: Frame, name: string | RegExp): Locator =>
  frame.getByRole('button', { name, exact: true, disabled: false }).first();

export async function showSpokenRace(workbench: Workbench): Promise<void> {
  await workbench.page.setViewportSize(SMALL);
  const frame = await startInterview(workbench);
  await answerBox(frame).fill(CARELESS);
  await button(frame, 'Send').click();
  await waitForRun(frame);
}

/** The front page's recording: a design breaks, the debrief appears, and the candidate redoes the answer. */
export async function recordInterview(workbench: Workbench): Promise<readonly RecordedFrame[]> {
  const frame = await startInterview(workbench);
  const recorder = new Recorder(workbench.page);
  for (const act of [breakDesign, readDebrief, redoAnswer]) await act(frame, recorder);
  return recorder.frames;
}

async function breakDesign(frame: Frame, recorder: Recorder): Promise<void> {
  await recorder.caption('1. You describe your design to the interviewer');
  await recorder.hold(1_000);
  await recorder.type(answerBox(frame), CARELESS);
  await recorder.click(button(frame, 'Send'));
  await waitForRun(frame);
  await recorder.cover('A mock interview that runs your design, and finds its flaw', 2_800);
  await recorder.caption('2. Code runs your design, and two fans get the same seat');
  await button(frame, 'Next step').click();
  for (let step = 0; step < 5; step++) {
    await recorder.hold(700);
    await button(frame, 'Next step').click();
  }
  await recorder.hold(3_000);
}

async function readDebrief(frame: Frame, recorder: Recorder): Promise<void> {
  await button(frame, 'End the interview').click();
  await recorder.caption('3. You end the interview, and the debrief names the flaw');
  await recorder.click(button(frame, 'End it, and get the feedback'));
  await frame.getByText('Your booking flow sells a seat twice.').first().waitFor();
  await recorder.hold(1_200);
  // The link to the lesson comes last, once the round is recorded.
  await button(frame, /^Lesson: /).waitFor();
  await recorder.hold(4_500);
}

async function redoAnswer(frame: Frame, recorder: Recorder): Promise<void> {
  await recorder.caption('4. You redo the answer');
  await recorder.click(button(frame, /^Redo: /));
  await answerBox(frame).waitFor();
  await recorder.hold(1_500);
  await recorder.type(answerBox(frame), FIXED);
  await recorder.click(button(frame, 'Send'));
  await frame.getByRole('log').getByText('Now meets the bar').first().waitFor();
  await recorder.caption('5. The same race runs again, and your fix holds');
  await recorder.hold(5_000);
}

async function startInterview(workbench: Workbench): Promise<Frame> {
  await closeSideBar(workbench);
  await chooseInterview(workbench, 'ticket booking', 'ticket booking');
  const frame = await waitForPanel(workbench, /^Mock interview: /u);
  await talkWith(workbench, frame, MODEL);
  await frame.getByText('How does a fan get a seat?').waitFor();
  return frame;
}

async function waitForRun(frame: Frame): Promise<void> {
  await frame.getByText('How did it happen?').waitFor();
  await frame
    .getByRole('region', { name: 'The run' })
    .getByText('select holder')
    .filter({ visible: true })
    .first()
    .waitFor();
}
