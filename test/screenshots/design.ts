/** The steps of the pictures in which a design breaks: on the whiteboard, in a drill and in a mock interview. */
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import type { Workbench } from '#harness/workbench.ts';
import { handInDesign, press } from '../host/ui/flash-sale.ts';
import { chooseInterview, waitForPanel, openFile, runDesign, title } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';
import { LAPTOP } from './window.ts';

/** Each box is listed after the one that calls it. */
const SHOP = [
  ['Load balancer', 'API x12'],
  ['API x12', 'Orders queue'],
  ['Orders queue', 'Workers x7'],
  ['API x12', 'PostgreSQL'],
  ['API x12', 'Redis'],
] as const;

const boxOf = (frame: Frame, name: string) =>
  frame.locator('.react-flow__node', { hasText: new RegExp(name.replace(' ', '\\s*')) });
const buttonOf = (frame: Frame, name: string) => frame.getByRole('button', { name, exact: true });

/** A whiteboard with only the users and a load balancer on it. */
async function openShop(workbench: Workbench): Promise<Frame> {
  const start = 'flowchart LR\n  users[Shoppers] --> lb[Load balancer]\n  %% users: 20,000 requests/s\n';
  await writeFile(path.join(workbench.workspace!, 'shop.mmd'), start);
  await closeSideBar(workbench);
  await openFile(workbench, 'shop.mmd');
  await runDesign(workbench);
  return waitForPanel(workbench, 'Design: shop.mmd');
}

async function addBox(frame: Frame, caller: string, name: string): Promise<void> {
  await boxOf(frame, caller).click();
  const field = frame.getByPlaceholder(`${caller} →`);
  await field.fill(name);
  await field.press('Enter');
  await boxOf(frame, name).waitFor();
}

/** A shop that meets its goals. */
async function drawShop(workbench: Workbench): Promise<Frame> {
  const frame = await openShop(workbench);
  for (const [caller, name] of SHOP) await addBox(frame, caller, name);
  await buttonOf(frame, 'Tidy up').click();
  await frame.getByText('the design meets both goals').waitFor();
  return frame;
}

/** Stops when the API has run out of threads. */
async function crashCache(frame: Frame): Promise<void> {
  await boxOf(frame, 'Redis').click({ button: 'right' });
  await frame.getByRole('menuitem', { name: 'Crash it' }).click();
  await frame.getByRole('list', { name: 'Chain of causes' }).getByRole('button').nth(1).click();
}

export async function showBrokenDesign(workbench: Workbench): Promise<void> {
  await crashCache(await drawShop(workbench));
}

/** Predicts the box that a hot key saturates, and watches the run. */
export async function showDrill(workbench: Workbench): Promise<void> {
  const name = 'Every server wants the same entry';
  await closeSideBar(workbench);
  await workbench.command(title('Design Drills'));
  await (await waitForPanel(workbench, 'Design Drills')).getByRole('button', { name }).first().click();
  const frame = await waitForPanel(workbench, name);
  await frame.locator('[data-box=nodes]').click();
  await waitForPlayback(frame);
}

/** Plays a mock interview until its first load has broken the candidate's drawing. */
export async function showMock(workbench: Workbench): Promise<void> {
  await workbench.page.setViewportSize(LAPTOP);
  await closeSideBar(workbench);
  await chooseInterview(workbench, 'flash sale', 'flash sale');
  const frame = await waitForPanel(workbench, /^Mock interview: /u);
  await handInDesign(frame);
  await press(frame, 'Yes, go on');
  await frame.getByRole('textbox', { name: 'How many servers' }).fill('27');
  await press(frame, 'It holds');
  await waitForPlayback(frame);
  // The database's badge is wider than its box, and needs room at the edge.
  await frame.getByRole('button', { name: 'Zoom out' }).click();
}

async function waitForPlayback(frame: Frame): Promise<void> {
  const pause = frame.getByRole('group', { name: 'Playback' }).getByRole('button', { name: 'Pause' });
  await pause.waitFor();
  await pause.waitFor({ state: 'detached' });
}
