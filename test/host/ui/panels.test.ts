// @tag second-half
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Workbench } from '#harness/workbench.ts';
import {
  choose,
  waitForPanel,
  expand,
  revealInTree,
  openFile,
  openSimulation,
  position,
  press,
  searchForSplitBrain,
  showTopics,
  title,
} from './learner.ts';
import { windowSharer } from './shared-window.ts';

const shareWindow = windowSharer();

const ELECTIONS =
  'scenario "Elections"\nsystem raft\nseeds 1..3\nuntil 2s\nsweep nodes 3, 5\nplot "First leader": time of first leader\nfinally: some server is leader\n';

describe('panels in a window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await shareWindow();
  });

  it('are restored at their positions after a reload of the window', async () => {
    const before = await openSimulation(workbench, 'Three servers');
    await before.getByRole('button', { name: 'Details', exact: true }).click();
    await press(before, 'Step forward', 5);
    await press(before, 'Step back', 2);
    assert.match(await position(before).innerText(), /step 7 of /);
    await before.getByRole('button', { name: 'Both', exact: true }).click();
    await workbench.reload();
    const after = await waitForPanel(workbench, 'Three servers');
    assert.match(await position(after).innerText(), /step 7 of /);
    await after.getByRole('button', { name: 'Both', exact: true, pressed: true }).waitFor();
    await after.getByRole('listbox', { name: /^Space-time diagram, \d+ events/ }).waitFor();
    await press(after, 'Step forward', 1);
  });

  it('have one Home, even if it was hidden during a reload', async () => {
    const openHome = () => workbench.command(title('Home')).then(() => waitForPanel(workbench, 'Home'));
    await openHome();
    await openSimulation(workbench, 'Three servers');
    await workbench.reload();
    await waitForPanel(workbench, 'Three servers');
    await openHome();
    assert.equal(await workbench.page.locator('.tabs-container .tab', { hasText: /^Home$/ }).count(), 1);
  });

  it('are restored at their positions, with their layout, when they are opened again after they were closed', async () => {
    const before = await openSimulation(workbench, 'Three servers');
    await before.getByRole('tab', { name: 'Branches', exact: true }).click();
    await before.getByLabel('Speed').selectOption('0.25');
    const where = (await position(before).textContent()) ?? '';
    await workbench.command('View: Close Editor');
    await workbench.page.getByRole('tab', { name: 'Three servers' }).waitFor({ state: 'detached' });
    const after = await openSimulation(workbench, 'Three servers');
    await position(after).filter({ hasText: where }).waitFor({ state: 'attached' });
    await after.getByRole('button', { name: 'Both', exact: true, pressed: true }).waitFor();
    await after.getByRole('tab', { name: 'Branches', exact: true, selected: true }).waitFor();
    assert.equal(await after.getByLabel('Speed').inputValue(), '0.25');
  });

  it('show the latest state when they were hidden behind another one', async () => {
    await choose(workbench, 'Open Questions', 'Doubling');
    const questions = await workbench.webview('Questions: Doubling');
    await questions.getByText('What is twice two?').first().waitFor();
    await workbench.page.getByRole('tab', { name: 'Three servers' }).click();
    const simulation = await waitForPanel(workbench, 'Three servers');
    assert.match(await position(simulation).innerText(), /step 8 of /);
    await simulation.getByRole('button', { name: 'Both', exact: true, pressed: true }).waitFor();
  });

  it('lead from a lesson to its simulation, and draw its diagrams', async () => {
    await choose(workbench, 'Open Lesson', 'Doubling');
    const lesson = await waitForPanel(workbench, 'Doubling');
    await lesson.locator('img[src^="data:image/svg+xml"]').waitFor();
    await lesson.getByRole('link', { name: 'in a cluster' }).click();
    await workbench.page.locator('.tab.active', { hasText: 'Three servers' }).first().waitFor();
    await waitForPanel(workbench, 'Three servers');
  });

  it('run the scenario of a lesson in place, and open its run', async () => {
    await choose(workbench, 'Open Lesson', 'Doubling');
    const lesson = await waitForPanel(workbench, 'Doubling');
    await lesson.getByRole('button', { name: 'Run', exact: true }).click();
    await lesson.getByText(/It holds with 10 seeds/).waitFor();
    await lesson.getByRole('button', { name: 'Open in panel' }).click();
    await waitForPanel(workbench, 'Somebody leads soon');
  });

  it('update the tree as they are used', async () => {
    await showTopics(workbench);
    await expand(workbench, 'Doubling');
    await revealInTree(workbench, /^Lesson, in progress/);
    // With several columns, VS Code adds the tab's group to its name.
    await workbench.page.getByRole('tab', { name: /^Doubling(,|$)/ }).click();
    await waitForPanel(workbench, 'Doubling');
    await workbench.command(title('Mark as Done'));
    await revealInTree(workbench, /^Lesson, done/);
  });

  it('play a scene, and mark it as done in the tree', async () => {
    await openSimulation(workbench, 'Somebody leads');
    await showTopics(workbench);
    await expand(workbench, 'Doubling');
    await revealInTree(workbench, /^Somebody leads, scene, in progress/);
    const scene = await waitForPanel(workbench, 'Somebody leads');
    await scene.getByLabel('Two of three.').check();
    await scene.getByRole('button', { name: 'Answer', exact: true }).click();
    await scene.getByText('1 of 1 right.').waitFor();
    await revealInTree(workbench, /^Somebody leads, scene, done/);
    // The next simulation would replace this panel unless it's pinned.
    await workbench.command('View: Pin Editor');
  });

  it('search for a violation, and open the run that shows it', async () => {
    const simulation = await openSimulation(workbench, 'Three servers');
    await searchForSplitBrain(simulation);
    await simulation.getByRole('button', { name: 'Open the run' }).click();
    const found = await waitForPanel(workbench, 'Found: Two leaders were elected in one term after 8 steps');
    await found.getByRole('heading', { name: 'Two leaders were elected in one term after 8 steps.' }).waitFor();
    await found.getByRole('region', { name: 'Violation', exact: true }).waitFor();
  });

  it('plot a scenario at all of its points', async () => {
    const { page } = workbench;
    await writeFile(path.join(workbench.workspace!, 'elections.dsim'), ELECTIONS);
    await openFile(workbench, 'elections.dsim');
    await page.getByRole('button', { name: 'Plot', exact: true }).click();
    const plots = await waitForPanel(workbench, 'Plots: Elections');
    await plots.getByText(/It holds in all 6 runs at 2 points/).waitFor();
    await plots.getByRole('img', { name: /^First leader\. Servers 3: / }).waitFor();
  });

  it("keep the plot's results, the found run and the scene's answers across a reload", async () => {
    const results = async () => (await waitForPanel(workbench, 'Plots: Elections')).getByRole('table').innerText();
    const reveal = async (name: string) => {
      await workbench.page.locator('.tab').getByText(name, { exact: true }).click();
      return waitForPanel(workbench, name);
    };
    const shown = await results();
    await workbench.reload();
    assert.equal(await results(), shown);
    const found = await reveal('Found: Two leaders were elected in one term after 8 steps');
    await found.getByRole('region', { name: 'Violation', exact: true }).waitFor();
    await (await reveal('Somebody leads')).getByText('Two of three are a majority.').waitFor();
  });

  it("have VS Code's find box", async () => {
    await choose(workbench, 'Open Lesson', 'Raft');
    const { page } = workbench;
    const lesson = await workbench.webview(
      await page.locator('.tab.active .label-name', { hasText: 'Raft' }).innerText(),
    );
    await lesson.locator('h1').first().click();
    await page.keyboard.press('Control+F');
    await page.locator('.simple-find-part.visible').waitFor();
  });
});
