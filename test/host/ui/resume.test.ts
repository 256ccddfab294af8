// @tag second-half
/** What a candidate has written outlives reloads, crashes and a change of folder, in both editions. */
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { stretched } from '#scripts/lib/machine-load.ts';
import { openWithoutNode, openWorkbench } from '#harness/workbench.ts';
import { chooseInterview, waitForPanel, title } from './learner.ts';

/** A server saves work every 300 ms, and a browser writes a drawing a moment after its edit. */
const SAVING_MS = 2_000;

const EDITIONS = {
  'with a server': () => openWorkbench({ viewport: { width: 1280, height: 800 } }),
  'in a browser': () => openWithoutNode(),
};

for (const [edition, open] of Object.entries(EDITIONS))
  describe(`a window ${edition}`, () => {
    let window;
    before(async () => {
      window = await open();
    });
    after(() => window.close());

    /** Kills the window. In the edition that has folders, it reopens in another folder. */
    const kill = () => window.kill(window.workspace && mkdtempSync(path.join(window.workspace, 'other-')));

    describe("has a candidate's own work, which", () => {
      const stories = () => waitForPanel(window, 'Story bank');
      const action = async () => (await stories()).getByRole('textbox', { name: 'Action', exact: true });
      const editor = () => window.page.locator('.editor-instance .monaco-editor');
      const tab = () => window.page.locator('.tab', { hasText: 'Action' });
      const editBeside = async () => {
        await (await action()).click();
        await window.command(title('Open Answer in Editor'));
        await editor().locator('.view-line').first().waitFor();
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
        await window.page.locator('.editor-instance .monaco-editor.focused').waitFor();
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
        await editor().click();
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
        const project = await waitForPanel(window, 'A system that you built');
        await project.getByLabel('What is the system called?').fill('Webhooks');
        await project.getByRole('tab', { name: 'Drawing' }).click();
        await project.getByRole('button', { name: 'Start with users, an API and a database' }).click();
        await project.locator('.react-flow__node', { hasText: 'Database' }).waitFor();
        await setTimeout(stretched(SAVING_MS));
        await kill();
        await window.command(title('Rehearse a Project Deep Dive'));
        await window.page.locator('.quick-input-list').getByText('Webhooks').click();
        const again = await waitForPanel(window, 'A system that you built');
        await again.getByRole('tab', { name: 'Drawing' }).click();
        await again.locator('.react-flow__node', { hasText: 'Database' }).waitFor();
        await window.command(title('Open Story Bank'));
        await (await stories()).getByRole('button', { name: 'Untitled story' }).click();
        assert.equal(await (await action()).inputValue(), 'I led it. Twice. And');
      });
    });

    describe('has an unfinished interview, which', () => {
      const interview = () => waitForPanel(window, /^Mock interview: /u);
      const notes = async () => (await interview()).getByRole('textbox', { name: 'Sum up the requirements' });
      const write = async (text: string): Promise<void> => {
        await (await notes()).fill(text);
        if (window.workspace) await setTimeout(stretched(SAVING_MS));
      };
      const resume = () => chooseInterview(window, 'Resume: Design a URL shortener');
      const isWhole = async (text: string): Promise<void> => {
        assert.equal(await (await notes()).inputValue(), text);
        await (await interview()).getByText('Links never expire.').waitFor();
        await (await interview()).locator('.figure-box', { hasText: 'Database' }).waitFor();
      };

      before(async () => {
        await chooseInterview(window, 'URL shortener', 'tinyurl');
        const page = await interview();
        await page.getByRole('button', { name: 'Start in writing', exact: true }).click();
        await page.getByRole('textbox', { name: 'A clarifying question' }).fill('Do links expire?');
        await page.getByRole('button', { name: 'Ask', exact: true }).click();
        await page.getByRole('button', { name: 'Start with users' }).click();
      });

      it('is whole after a reload', async () => {
        await write('Before the reload.');
        await window.reload();
        // Without a folder, VS Code restores no tabs.
        if (!window.workspace) await resume();
        await isWhole('Before the reload.');
      });

      it('can be resumed after the window was killed, in another folder where there are folders', async () => {
        await write('Before the crash.');
        await kill();
        await resume();
        await isWhole('Before the crash.');
      });
    });
  });
