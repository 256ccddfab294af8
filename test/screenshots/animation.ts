/** The story of the animation on the front pages: a puzzle is solved, and its moves are replayed on the fixed system. */
import type { Locator } from 'playwright-core';
import type { Workbench } from '../harness/workbench.ts';
import { choose, drawn } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';

const ATTACK = ['Cut off Virginia', 'Ana writes in Virginia', 'Wait 3 seconds', 'Heal the network'];
const STEP = 1_800;
const TO_READ = 4_000;

/** Goes from frame to frame in the window, and yields the milliseconds for which each one is shown. */
export async function* story(workbench: Workbench): AsyncGenerator<number, void> {
  const puzzle = await openPuzzle(workbench);
  for (const move of ATTACK) {
    yield STEP;
    await press(puzzle, move);
  }
  yield TO_READ;
  await press(puzzle, 'Replay on the fixed system');
  yield TO_READ;
}

async function openPuzzle(workbench: Workbench): Promise<Locator> {
  await closeSideBar(workbench);
  await choose(workbench, 'Open Lesson', 'CAP and PACELC');
  const puzzle = (await drawn(workbench, 'CAP and PACELC')).getByRole('figure', { name: /^Puzzle/ });
  await puzzle.scrollIntoViewIfNeeded();
  await puzzle.getByRole('group', { name: 'Moves' }).waitFor();
  await puzzle.evaluate((figure) => figure.scrollIntoView({ behavior: 'instant' }));
  return puzzle;
}

/** Presses a button of the puzzle, and waits until its effect has played. */
async function press(puzzle: Locator, name: string): Promise<void> {
  const status = puzzle.getByRole('status');
  const before = await status.innerText();
  await puzzle.getByRole('button', { name }).click();
  while ((await status.innerText()) === before) await puzzle.page().waitForTimeout(50);
  await puzzle.getByRole('button', { name: 'Replay', exact: true }).waitFor();
}
