/** The stories of the animation on the front page. Each yields the milliseconds for which a frame is shown. */
import type { Frame } from 'playwright-core';
import type { Workbench } from '../harness/workbench.ts';
import { closeEditors, openFreePlay, press } from '../host/ui/learner.ts';
import { openFailingRun, openFaultyElection, runFailingTests } from './exercise.ts';
import { closeSideBar } from './side-bar.ts';

const STEP = 1_000;
const TO_READ = 2_500;
const LAST_STEPS = 5;

export async function* playAll(workbench: Workbench): AsyncGenerator<number, void> {
  for (const story of [playCap, playBug, playFailover]) {
    await closeEditors(workbench);
    yield* story(workbench);
  }
}

/** Waits until a simulator has paused on the moment that proves its experiment. */
export async function waitForProof(frame: Frame): Promise<void> {
  await frame.getByRole('button', { name: 'Keep playing' }).waitFor();
}

/** The same three actions give a stale read and a refusal. */
export async function* playCap(workbench: Workbench): AsyncGenerator<number, void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'CAP');
  const available = frame.getByRole('group', { name: /^AP/ });
  const consistent = frame.getByRole('group', { name: /^CP/ });
  yield STEP;
  await available.locator('[data-gap]').last().click();
  await consistent.getByText('Cut off: 1 of 3').waitFor();
  yield STEP;
  const send = async (client: string, request: string): Promise<void> => {
    await available.locator('.cluster-client', { hasText: client }).click();
    await frame.getByRole('menuitem', { name: request }).click();
  };
  await send('Ana', 'Set price to 11');
  await consistent.getByText(/sets price = 11.*OK/).waitFor();
  // A request sets the time going, and a picture has to stand still.
  await frame.getByRole('button', { name: 'Pause', exact: true }).click();
  yield STEP;
  await send('Cleo', 'Read price');
  await consistent.getByText('Not available').waitFor();
  await waitForProof(frame);
  yield TO_READ * 2;
}

/** The tests find a bug in a learner's Raft, and the learner steps through the end of the failing run. */
async function* playBug(workbench: Workbench): AsyncGenerator<number, void> {
  const exercise = await openFaultyElection(workbench);
  yield STEP * 1.5;
  await runFailingTests(exercise);
  yield TO_READ * 2;
  const run = await openFailingRun(workbench, exercise);
  await press(run, 'Step back', LAST_STEPS);
  for (let step = 0; step < LAST_STEPS; step++) {
    yield STEP;
    await press(run, 'Step forward', 1);
  }
  yield TO_READ;
}

/** DynamoDB's leader crashes, and a write fails until the next leader has waited out the old lease. */
export async function* playFailover(workbench: Workbench): AsyncGenerator<number, void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'DynamoDB');
  yield STEP;
  await frame.locator('[role=img] [data-node="0"]').first().click();
  await frame.getByRole('menuitem', { name: /^Crash/ }).click();
  await frame.getByText('No leader').first().waitFor();
  yield STEP * 1.5;
  await frame.getByRole('button', { name: 'Ana: Set the stock to 20' }).click();
  await frame.getByRole('button', { name: 'Pause', exact: true }).click();
  for (const milestone of [/attempt fails/, /is elected/, /waits for the old lease/, /begins to serve/, /commits/]) {
    await stepUntil(frame, milestone);
    yield STEP * 1.5;
  }
  await stepUntil(frame, /is told.*20/);
  await waitForProof(frame);
  yield TO_READ * 2;
}

/** Steps forward until the sentence under the picture matches. */
async function stepUntil(frame: Frame, sentence: RegExp): Promise<void> {
  for (let steps = 0; steps < 30; steps++) {
    await press(frame, 'Step forward', 1);
    if (sentence.test(await frame.locator('.sentence-title').innerText())) return;
  }
  throw new Error(`No step's sentence matched ${sentence}.`);
}
