/** A learner's actions in the window, for the tests from outside and for the screenshots. */
import { errors, type Frame, type Locator } from 'playwright-core';
import { stretched } from '#scripts/lib/machine-load.ts';
import { insist, soon, type Window } from '#harness/workbench.ts';

/** A command's title in the palette. */
export function title(command: string): string {
  return `Distributed Systems Mastery: ${command}`;
}

/** Runs a command that asks what to open, and chooses the entry of this label. */
export async function choose(workbench: Window, command: string, entry: string): Promise<void> {
  await insist(`Choosing "${entry}"`, async () => {
    await workbench.command(title(command));
    await answer(workbench, 'Choose', entry);
  });
}

/** Opens the first entry of *Mock Interview* with this name. @param search what to type first */
export async function chooseInterview(workbench: Window, entry: string, search = ''): Promise<void> {
  await workbench.command(title('Mock Interview'));
  const list = await waitForPanel(workbench, 'Mock Interview');
  await list.getByRole('textbox', { name: 'Search' }).fill(search);
  await list.getByRole('button', { name: entry }).first().click();
}

/** Opens the first entry of *Interview Questions* with this name. @param search what to type first */
export async function openQuestion(workbench: Window, entry: string, search = entry): Promise<Frame> {
  await workbench.command(title('Interview Questions'));
  const list = await waitForPanel(workbench, 'Interview Questions');
  await list.getByRole('textbox').first().fill(search);
  await list.getByRole('button', { name: entry }).first().click();
  return waitForPanel(workbench, /^Practice/u);
}

/** Starts the round on a start page as a conversation with the model of this name. */
export async function talkWith(workbench: Window, start: Frame, model: string): Promise<void> {
  await start.getByRole('button', { name: 'Change model' }).click();
  await answer(workbench, 'Choose a language model', model);
  await start.getByText(`Your interviewer: ${model}`).waitFor();
  await start.getByRole('button', { name: 'Start the interview' }).press('Enter');
}

/** Connects a model on a start page, in four actions. */
export async function connectKey(
  workbench: Window,
  start: Frame,
  host: string,
  key: string,
  model: string,
): Promise<void> {
  await start.getByRole('button', { name: 'Enter a key' }).click();
  await fieldOf(workbench, 'Which service').waitFor();
  await answer(workbench, 'Which service', host);
  await workbench.page.locator('.quick-input-widget input[type="password"]').fill(key);
  await workbench.page.keyboard.press('Enter');
  await fieldOf(workbench, 'Choose a model').waitFor();
  await answer(workbench, 'Choose a model', model);
  await start.getByText(`Your interviewer: ${model}`).waitFor();
}

/** Chooses from the list with this question. */
export async function answer(workbench: Window, question: string, entry: string): Promise<void> {
  // Only the visible part of a long list is drawn until something is typed.
  await fieldOf(workbench, question).fill(entry, soon());
  await accept(workbench, question, entry);
}

/** The field above a list. Its question is the list's title, or the field's placeholder. */
function fieldOf({ page }: Window, question: string): Locator {
  const asked = page.locator(`.quick-input-title:text("${question}"), input[placeholder^="${question}"]`);
  return page.locator('.quick-input-widget', { has: asked }).locator('input[type="text"]');
}

/** Accepts the selected entry of the list with this question. */
async function accept(workbench: Window, question: string, entry: string): Promise<void> {
  const { page } = workbench;
  await fieldOf(workbench, question).waitFor(soon());
  // The entry is accepted by keyboard, because a hover at the mouse would cover the opened editor.
  await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: entry }).waitFor(soon());
  await page.keyboard.press('Enter');
}

export async function openSimulation(workbench: Window, name: string): Promise<Frame> {
  await insist(`Opening "${name}"`, async () => {
    await workbench.command(title('Open Simulation'));
    // The topic can be found by the names of its simulations.
    await answer(workbench, 'Choose a topic', name);
    await accept(workbench, 'Choose a simulation', name);
  });
  return waitForPanel(workbench, name);
}

/** Opens a simulator, and stops its time. */
export async function openFreePlay(workbench: Window, name: string): Promise<Frame> {
  await insist(`Opening "${name}"`, async () => {
    await workbench.command(title('Open Simulation'));
    await answer(workbench, 'Choose a topic', 'Free play');
    await answer(workbench, 'Choose a simulator', name);
  });
  const frame = await waitForPanel(workbench, name);
  // A simulator waits at its opening, but would go on after a click unless it's paused.
  for (const name of ['Play', 'Pause']) await frame.getByRole('button', { name, exact: true }).click();
  return frame;
}

/** Opens a file of the workspace in an editor. */
export async function openFile(workbench: Window, name: string): Promise<void> {
  const { page } = workbench;
  await insist(`Opening ${name}`, async () => {
    await workbench.command('Go to File...');
    await page.locator('.quick-input-widget input[placeholder^="Search files"]').fill(name, soon());
    await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: name }).waitFor(soon());
    await page.keyboard.press('Enter');
    await page.locator('.tab.active', { hasText: name }).waitFor(soon());
  });
}

export async function closeEditors(workbench: Window): Promise<void> {
  await workbench.command('View: Close All Editor Groups');
  await workbench.page.locator('.editor-group-container .tab').first().waitFor({ state: 'detached' });
}

/** Clicks the open drawing's code lens. A click can get lost while VS Code is still refreshing its lenses. */
export async function runDesign({ page }: Window): Promise<void> {
  const tab = page.locator('.tab', { hasText: 'Design: ' }).first();
  await insist('Running the design', async () => {
    if (!(await tab.isVisible())) await page.getByText('Run This Design').click(soon());
    await tab.waitFor(soon());
  });
}

/** Waits until the panel with this title shows something, and returns its frame. */
export async function waitForPanel(workbench: Window, name: string | RegExp): Promise<Frame> {
  const frame = await workbench.webview(name);
  await frame.locator('h1, .transport').first().waitFor();
  return frame;
}

/** The position of a simulation, such as `step 3 of 5`. */
export function position(frame: Frame): Locator {
  return frame.locator('.scrubber-text').getByText(/step \d+ of \d+/);
}

export async function press(frame: Frame, button: 'Step forward' | 'Step back', times: number): Promise<void> {
  for (let count = 0; count < times; count++) {
    const before = await position(frame).innerText();
    await frame.getByRole('button', { name: button, exact: true }).click();
    // A narrow player has the position in its page without showing it.
    await frame.locator('.scrubber-text', { hasNotText: stepOf(before) }).waitFor({ state: 'attached' });
  }
}

/** Opens a simulation's details, unless the panel has remembered that they are open. */
export async function showDetails(frame: Frame): Promise<void> {
  const details = frame.getByRole('button', { name: 'Details', exact: true, expanded: false });
  if (await details.isVisible()) await details.click();
}

/** Leaves out a rule of Raft, and searches a small system for the consequences. */
export async function searchForSplitBrain(frame: Frame): Promise<void> {
  await showDetails(frame);
  const tab = (name: string) => frame.getByRole('tab', { name, exact: true });
  await tab('Parameters').click();
  await frame.getByLabel('Broken rule').selectOption({ label: 'forgets its vote in a crash' });
  await frame.getByRole('button', { name: 'Apply and restart' }).click();
  await frame.getByText('The simulation starts over with these parameters.').first().waitFor();
  await tab('Search').click();
  for (const [label, value] of [
    ['Commands', '0'],
    ['Terms', '1'],
    ['Entries in a log', '1'],
  ] as const)
    await frame.getByLabel(label, { exact: true }).fill(value);
  await frame.getByRole('button', { name: 'Search for a violation' }).click();
  await frame.getByRole('button', { name: 'Open the run' }).waitFor();
}

function stepOf(text: string): string {
  return /step \d+ of/.exec(text)?.[0] ?? text;
}

export async function showTopics({ page }: Window): Promise<void> {
  // A click on the visible view would hide it.
  const label = '[aria-label^="Distributed Systems"]';
  if ((await page.locator(`.activitybar .action-item.checked ${label}`).count()) === 0)
    await page.locator(`.activitybar ${label}`).first().click();
  await page.getByRole('treeitem').first().waitFor();
}

export async function expand(workbench: Window, topic: string): Promise<void> {
  const item = await revealInTree(workbench, new RegExp(`^${topic}`));
  if ((await item.getAttribute('aria-expanded')) === 'false') await item.click();
}

/**
 * Finds an item of the tree, and scrolls it into view. VS Code only draws the visible part of a long tree, in which the
 * user's own packs come first and problems last.
 */
export async function revealInTree(workbench: Window, name: string | RegExp): Promise<Locator> {
  const item = treeItem(workbench, name);
  const { page } = workbench;
  for (let key = 'Home'; ; key = key === 'Home' ? 'End' : 'Home') {
    try {
      await item.waitFor({ timeout: stretched(1_000) });
      return item;
    } catch (error) {
      if (!(error instanceof errors.TimeoutError)) throw error;
      await page.getByRole('tree', { name: 'Topics' }).focus();
      await page.keyboard.press(key);
    }
  }
}

export function treeItem({ page }: Window, name: string | RegExp): Locator {
  return page.getByRole('treeitem', { name }).first();
}
