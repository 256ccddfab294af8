/** The story of the animation on the front pages: the same three actions give a stale read and a refusal. */
import type { Workbench } from '../harness/workbench.ts';
import { openFreePlay } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';

const STEP = 1_500;
const TO_READ = 4_500;

/** Goes from frame to frame in the window, and yields the milliseconds for which each one is shown. */
export async function* playCap(workbench: Workbench): AsyncGenerator<number, void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'CAP');
  const available = frame.getByRole('group', { name: /^AP/ });
  const consistent = frame.getByRole('group', { name: /^CP/ });
  yield STEP;
  await available.locator('[data-gap]').last().click();
  await consistent.getByText('Cut off: 1 of 3').waitFor();
  yield STEP;
  for (const [client, request, outcome] of [
    ['Ana', 'Set price to 11', '2 served'],
    ['Cleo', 'Read price', '1 refused'],
  ] as const) {
    await available.locator('.cluster-client', { hasText: client }).click();
    await frame.getByRole('menuitem', { name: request }).hover();
    yield STEP;
    await frame.getByRole('menuitem', { name: request }).click();
    await consistent.getByText(outcome).waitFor();
    // A request sets the time going, and a picture has to stand still.
    await frame.getByRole('button', { name: 'Pause', exact: true }).click();
    yield client === 'Cleo' ? TO_READ : STEP;
  }
}
