// @tag second-half
/** The work of `npm start` moves out of the checkout's cache, and outlives restarts, in one browser profile. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '#harness/until.ts';
import { openWindow } from '#harness/workbench.ts';
import { createPlace } from '#harness/workspace.ts';
import { inProject } from '#scripts/lib/project.ts';
import { findRunningEditor, startEditor } from '#scripts/start/editor.ts';
import { ensureWorkspace, openLearnerFolder } from '#scripts/start/folder.ts';
import { moveEarlierWork } from '#scripts/start/legacy/move.ts';
import { workbenchUrl } from '#scripts/vscode-server/server.ts';
import {
  choose,
  closeEditors,
  openSimulation,
  position,
  press,
  showDetails,
  showTopics,
  title,
  treeItem,
  waitForPanel,
} from './learner.ts';

const SIMULATION = 'Two requests, no answer';

describe('the lasting folder of npm start', () => {
  let place, folder, server, window, address, step;
  const settings = ({ editor }) => readFileSync(path.join(editor, 'data/Machine/settings.json'), 'utf8');
  async function hasPack() {
    await showTopics(window);
    await treeItem(window, /Queues/).waitFor();
  }

  before(async () => {
    place = await createPlace(null);
    const root = path.join(place.folder, 'cache');
    const earlier = { root, workspace: path.join(root, 'sample-workspace'), editor: path.join(root, 'start') };
    await ensureWorkspace(earlier);
    writeFileSync(
      path.join(earlier.workspace, '.vscode/settings.json'),
      '{ "distributedSystemsMastery.openHomeOnStartup": true, "distributedSystemsMastery.showAllCommands": true, "distributedSystemsMastery.exerciseLanguage": "typescript" }',
    );
    cpSync(inProject('test/fixtures/extensions/secret-keeper'), path.join(earlier.editor, 'extensions/secret-keeper'), {
      recursive: true,
    });
    server = await startEditor(earlier, 0);
    window = await openWindow(workbenchUrl(server, earlier.workspace), { viewport: { width: 1280, height: 800 } }, () =>
      server.stop(),
    );
    const { page } = window;
    await waitForPanel(window, 'Home');
    await window.command('Store a Secret');
    await window.command(title('New Course Pack'));
    await page
      .locator('.quick-input-widget', { hasText: 'Title of the pack' })
      .locator('input[type="text"]')
      .fill('Queues');
    await page.keyboard.press('Enter');
    await until(() => settings(earlier).includes('queues'), 'the pack is in the settings');
    await page.locator('.tab.active', { hasText: 'lesson.md' }).waitFor();
    const simulation = await openSimulation(window, SIMULATION);
    await showDetails(simulation);
    await press(simulation, 'Step forward', 2);
    step = await position(simulation).textContent();
    await closeEditors(window);
    await choose(window, 'Start Exercise from Starter Code', 'Lamport clocks');
    await page.locator('.tab.active', { hasText: 'index.ts' }).waitFor();
    writeFileSync(path.join(earlier.workspace, 'exercises/lamport-clocks/index.ts'), '// mine');
    await window.reload();
    await server.stop();

    // A Mac's folder has a space in its path.
    folder = await openLearnerFolder(path.join(place.folder, 'Application Support'));
    await moveEarlierWork(root, folder, `127.0.0.1:${server.port}`);
    assert.ok(!existsSync(earlier.workspace) && !existsSync(earlier.editor));
    server = await startEditor(folder, server.port);
    address = workbenchUrl(server, folder.workspace);
    await page.goto(address);
  });
  after(async () => {
    await window?.close();
    await place.remove();
  });

  it("has the exercise's code and its open page after the move", async () => {
    const page = await waitForPanel(window, 'Lamport clocks');
    await page.getByRole('button', { name: 'Run Tests' }).waitFor();
    await window.page.locator('.editor-instance .monaco-editor').getByText('// mine').waitFor();
  });

  it('has the keys', async () => {
    await window.command('Show the Secret');
    await window.page.locator('.statusbar').getByText('Secret: open-sesame').waitFor();
  });

  it('opens a simulation where it was left', async () => {
    await closeEditors(window);
    assert.equal(await position(await openSimulation(window, SIMULATION)).textContent(), step);
  });

  it('finds a pack that has moved with the workspace', hasPack);

  it('gives a second start the address of the first', async () => {
    assert.equal(await findRunningEditor(folder), address);
  });

  it('has the same address, settings and packs after a restart', async () => {
    const before = settings(folder);
    await server.stop();
    assert.equal(await findRunningEditor(folder), undefined);
    server = await startEditor(folder, server.port);
    assert.equal(workbenchUrl(server, folder.workspace), address);
    assert.equal(settings(folder), before);
    await window.page.goto(address);
    await hasPack();
  });
});
