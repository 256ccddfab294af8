/** The steps of the pictures in which a design breaks: on the whiteboard, in a drill and in a mock interview. */
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import type { Workbench } from '../harness/workbench.ts';
import { handInDesign, playFlashSaleIn, press } from '../host/ui/flash-sale.ts';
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

async function tidyUp(frame: Frame): Promise<void> {
  await buttonOf(frame, 'Tidy up').click();
  await frame.getByText('the design meets both goals').waitFor();
}

async function openMenuOfCache(frame: Frame): Promise<void> {
  await boxOf(frame, 'Redis').click({ button: 'right' });
  await frame.getByRole('menuitem', { name: 'Crash it' }).waitFor();
}

/** Stops when the API has run out of threads. */
async function crashCache(frame: Frame): Promise<void> {
  await frame.getByRole('menuitem', { name: 'Crash it' }).click();
  await frame.getByRole('list', { name: 'Chain of causes' }).getByRole('button').nth(1).click();
}

export async function showBrokenDesign(workbench: Workbench): Promise<void> {
  const frame = await openShop(workbench);
  for (const [caller, name] of SHOP) await addBox(frame, caller, name);
  await tidyUp(frame);
  await openMenuOfCache(frame);
  await crashCache(frame);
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

const QUESTIONS = [
  'How many consoles are for sale?',
  'How many buyers come?',
  'Can we oversell?',
  'How long do people take to pay?',
];

const NOTES = {
  'API notes': 'POST /reservations { sku, requestId } → 201, or 409 if sold out\nPOST /reservations/{id}/payment → 200',
  'Data model notes': 'stock(id, available)\nreservation(id, user_id, state, expires_at)',
  'Explain your drawing':
    'The order service reserves a console with a conditional update in PostgreSQL, and then charges the card. ' +
    'A worker returns unpaid reservations to the stock. Redis caches the product page.',
};

/** Plays a whole mock, with questions and notes. The clock moves on by three minutes for each thing that is done. */
export async function showReview(workbench: Workbench): Promise<void> {
  const think = () => workbench.command('Fast Forward: Skip Three Minutes');
  // The course keeps the clock that it starts with, so the fixture has to start first.
  await think();
  await workbench.page.setViewportSize({ ...LAPTOP, height: 960 });
  await closeSideBar(workbench);
  await chooseInterview(workbench, 'flash sale', 'flash sale');
  const frame = await waitForPanel(workbench, /^Mock interview: /u);
  const type = (name: string, text: string) => frame.getByRole('textbox', { name }).fill(text);
  await playFlashSaleIn(frame, think, async (stage) => {
    if (stage === 'requirements') {
      for (const question of QUESTIONS) await type('A clarifying question', question).then(() => press(frame, 'Ask'));
      await type('Sum up the requirements', 'Sell 50,000 consoles to 500,000 buyers, and never oversell.');
    }
    if (stage === 'design') for (const [name, text] of Object.entries(NOTES)) await type(name, text);
    for (let times = stage === 'design' ? 3 : 1; times > 0; times--) await think();
  });
  await frame.getByRole('tab', { name: 'API' }).click();
  await frame.evaluate('scrollTo(0, 0)');
}

async function waitForPlayback(frame: Frame): Promise<void> {
  const pause = frame.getByRole('group', { name: 'Playback' }).getByRole('button', { name: 'Pause' });
  await pause.waitFor();
  await pause.waitFor({ state: 'detached' });
}
