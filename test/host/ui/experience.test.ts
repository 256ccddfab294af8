/** Stories and a system that you built, in both editions: the editor beside the panel, reloads, and another folder. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { openWithoutNode, openWorkbench, type Window } from '../../harness/workbench.ts';
import { drawn, title } from './learner.ts';

const EDITIONS = {
  'with a server': () => openWorkbench({ viewport: { width: 1280, height: 800 } }),
  'in a browser': () => openWithoutNode(),
};

for (const [edition, open] of Object.entries(EDITIONS)) {
  describe(`a candidate's own work, ${edition}`, () => {
    let window: Window;
    before(async () => {
      window = await open();
    });
    after(() => window.close());

    const stories = () => drawn(window, 'Behavioral questions');
    const action = async () => (await stories()).getByRole('textbox', { name: 'Action', exact: true });
    const editor = () => window.page.locator('.editor-instance .monaco-editor');
    const tab = () => window.page.locator('.tab', { hasText: 'Action' });
    const editBeside = async () => {
      await (await stories()).getByRole('button', { name: 'Open in an editor: Action' }).click();
      await editor().locator('.view-line').first().waitFor();
      await window.page.locator('.editor-instance .monaco-editor.focused').waitFor();
    };
    const shows = async (text: string) =>
      (await stories()).waitForFunction(
        (wanted) => [...document.querySelectorAll('textarea')].some(({ value }) => value === wanted),
        text,
      );

    it('is the same in the panel and in an editor, which closes without a question', async () => {
      await window.command(title('Open Story Bank'));
      await (await stories()).getByRole('button', { name: 'New story' }).click();
      await (await action()).pressSequentially('I traced it.');
      await editBeside();
      await window.page.keyboard.type(' I fixed it.');
      await shows('I traced it. I fixed it.');
      await (await action()).fill('I led it.');
      await editor().getByText('I led it.').waitFor();
      await editor().click();
      await window.page.keyboard.type(' Twice.');
      await tab().click({ button: 'middle' });
      await tab().waitFor({ state: 'detached' });
      await shows('I led it. Twice.');
    });

    it('survives a reload in the middle of a sentence', async () => {
      await editBeside();
      await window.page.keyboard.type(' And');
      await window.reload();
      // Without a folder, VS Code restores no tabs.
      if (!window.workspace) {
        await window.command(title('Open Story Bank'));
        await (await stories()).getByRole('button', { name: 'Untitled story' }).click();
      }
      await shows('I led it. Twice. And');
      await tab().waitFor({ state: 'detached' });
    });

    it('survives a killed window, and with a server a change of folder', async () => {
      await window.command(title('Rehearse a Project Deep Dive'));
      const project = await drawn(window, 'A system that you built');
      await project.getByLabel('What is the system called?').fill('Webhooks');
      await project.getByRole('tab', { name: 'Drawing' }).click();
      await project.getByRole('button', { name: 'Start with users, an API and a database' }).click();
      await project.locator('.react-flow__node', { hasText: 'Database' }).waitFor();
      // The last change is saved within 300 ms, and VS Code then writes its storage.
      await window.page.waitForTimeout(2000);
      const folder = window.workspace && path.join(window.workspace, 'other');
      if (folder) mkdirSync(folder);
      await window.kill(folder);
      await window.command(title('Rehearse a Project Deep Dive'));
      await window.page.locator('.quick-input-list').getByText('Webhooks').click();
      const again = await drawn(window, 'A system that you built');
      await again.getByRole('tab', { name: 'Drawing' }).click();
      await again.locator('.react-flow__node', { hasText: 'Database' }).waitFor();
      await window.command(title('Open Story Bank'));
      await (await stories()).getByRole('button', { name: 'Untitled story' }).click();
      assert.equal(await (await action()).inputValue(), 'I led it. Twice. And');
    });
  });
}
