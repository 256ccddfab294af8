// @tag second-half
/** A lesson, simulations, an exercise and a mock share a window, which takes longer to start than most tests. */
import assert from 'node:assert/strict';
import { insist, soon, openWorkbench, type Workbench } from '#harness/workbench.ts';
import { choose, chooseInterview, closeEditors, waitForPanel, openFile, openSimulation, title } from './learner.ts';

const DESIGN = 'flowchart LR\n  users[Users] --> cdn[CDN] --> api[API] --> db[(DynamoDB)]\n  users --> api';

describe("a newcomer's way through a window", () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench();
  });
  after(() => workbench.close());

  it('is ticked in the walkthrough, however the lesson was opened', async () => {
    await workbench.command(title('Continue'));
    await waitForPanel(workbench, 'Partial failures, networks and clocks');
    await workbench.command(title('Get Started'));
    const ticks = (step: string) =>
      workbench.page.locator('.getting-started-step', { hasText: step }).locator('.complete');
    await ticks('Read a lesson').waitFor();
    assert.equal(await ticks('Watch an algorithm').count(), 0);
  });

  it('has no commands for authors in the palette', async () => {
    const { page } = workbench;
    const rows = page.locator('.quick-input-list .monaco-list-row', { hasText: /Mastery: .*Pack/ });
    let listed: string[] = [];
    // An editor that is still opening takes the focus, which closes the palette.
    await insist('Listing the commands for packs', async () => {
      await page.keyboard.press('F1');
      await page.locator('.quick-input-widget input[type="text"]').fill(`>${title('Pack')}`, soon());
      await rows.filter({ hasText: 'New Course Pack' }).waitFor(soon());
      listed = await rows.allTextContents();
    });
    // Students add their instructor's pack with Add Pack Folder, so that command isn't only for authors.
    assert.deepEqual(listed.map((row) => /Add Pack Folder|New Course Pack/.exec(row)?.[0] ?? row).toSorted(), [
      'Add Pack Folder',
      'New Course Pack',
    ]);
    await page.keyboard.press('Escape');
  });

  it('leaves only the last simulation open, and those that are pinned', async () => {
    const tab = (name: string) => workbench.page.locator('.tab', { hasText: name });
    await openSimulation(workbench, 'Two requests, no answer');
    await workbench.command('View: Pin Editor');
    await openSimulation(workbench, 'One clock is three seconds ahead');
    await openSimulation(workbench, 'A crash in the middle of a payment');
    await tab('One clock is three seconds ahead').waitFor({ state: 'detached' });
    assert.equal(await tab('Two requests, no answer').count(), 1);
  });

  describe('leads to an exercise, which', () => {
    before(() => closeEditors(workbench));

    const start = async (exercise: string): Promise<void> => {
      await choose(workbench, 'Open Exercise', exercise);
      const instructions = await workbench.webview(exercise);
      await instructions.getByRole('heading', { name: 'How it is graded' }).waitFor();
      await instructions.getByRole('button', { name: 'Start Exercise' }).click();
    };
    const columns = () => workbench.page.locator('.editor-group-container');

    it('shows its instructions before it is started, with a button that starts it', async () => {
      await start('Lamport clocks');
      await workbench.page.locator('.monaco-editor', { hasText: 'LamportClock' }).waitFor();
      await columns().nth(1).waitFor();
      // The editor's element for input is never visible.
      await workbench.page.locator('[aria-label^="index.ts"]:focus').waitFor({ state: 'attached' });
    });

    it('has a Run Tests button above its code and in its instructions', async () => {
      await columns().nth(1).getByRole('button', { name: 'Run Tests' }).waitFor();
      await (await workbench.webview('Lamport clocks')).getByRole('button', { name: 'Run Tests' }).waitFor();
    });

    it('is graded while the focus stays in the code, and its result is read out', async () => {
      const { page } = workbench;
      await openFile(workbench, 'index.ts');
      await workbench.command(title("Run the Exercise's Tests"));
      await page
        .getByRole('status', { name: 'Lamport clocks: 0 of 2 tests pass. Failed: 1.1 Local events advance' })
        .waitFor();
      assert.match((await page.locator(':focus').getAttribute('aria-label')) ?? '', /^index\.ts/);
      assert.equal(await page.locator('.part.panel').isVisible(), false);
    });

    it('has a row for each failure, whose run is in sight and leads to the code', async () => {
      const { page } = workbench;
      const results = page.locator('.part.panel');
      await workbench.command('Test Results: Focus on Test Results View');
      await results
        .getByRole('treeitem')
        .getByText('Each clock has a counter of its own')
        .click({ position: { x: 5, y: 5 } });
      await results.locator('a', { hasText: 'Open the Failing Run' }).click();
      const calls = await workbench.webview('Lamport clocks');
      await calls.locator('[aria-current]', { hasText: '1.2 Each clock has a counter of its own' }).waitFor();
      await calls.getByRole('button', { name: 'tick()' }).first().click();
      await page.locator('.monaco-editor .selected-text').first().waitFor();
    });

    it('shows the Testing view’s failures below the code, and makes room for the failing run', async () => {
      const results = workbench.page.locator('.part.panel').getByRole('tab', { name: 'Test Results', selected: true });
      await columns().nth(1).getByRole('tab', { name: 'index.ts' }).click();
      await workbench.command('Test: Run All Tests');
      await results.waitFor();
      await workbench.page.getByRole('status', { name: '0 of 2 tests pass' }).waitFor();
      await workbench.command(title('Open the Failing Run'));
      await (
        await workbench.webview('Lamport clocks')
      )
        .locator('[aria-current]', { hasText: '1.1 Local events advance' })
        .waitFor();
      await results.waitFor({ state: 'hidden' });
    });

    it('opens in the same columns as the previous one', async () => {
      await start('Circuit breaker');
      await columns().nth(1).locator('.monaco-editor', { hasText: 'Nygard' }).waitFor();
      await columns().nth(2).waitFor({ state: 'detached' });
    });

    it('gives the room to another page, and takes it again when the list continues it', async () => {
      await workbench.command(title('Coding Exercises'));
      await columns().nth(1).waitFor({ state: 'detached' });
      await (await waitForPanel(workbench, 'Coding Exercises')).getByRole('button', { name: 'Continue' }).click();
      await columns().nth(1).locator('.monaco-editor', { hasText: 'Nygard' }).waitFor();
    });
  });

  describe('leads to a challenge on their drawing, which', () => {
    before(() => closeEditors(workbench));

    it('takes a path by keyboard, and breaks without a box', async () => {
      await chooseInterview(workbench, 'flash sale', 'flash sale');
      const interview = await waitForPanel(workbench, /^Mock interview: /u);
      const button = (name: string | RegExp) => interview.getByRole('button', { name, exact: true });
      for (const name of ['Start in writing', 'Next: Estimates', 'Next: High-level design']) await button(name).click();
      await interview.getByRole('textbox', { name: 'Explain your drawing' }).fill('A CDN answers most page views.');
      await button('Mermaid text').click();
      await interview.getByRole('textbox', { name: 'Your design as a Mermaid flowchart' }).fill(DESIGN);
      await button('Hand in the design').click();

      await interview.locator('.challenge-board .figure-box[data-box=db]').waitFor();
      await button('Change path').nth(1).click();
      for (const key of ['ArrowRight', 'Enter', 'ArrowRight', 'Enter', 'ArrowRight', 'Enter', 'ArrowRight', 'Enter'])
        await workbench.page.keyboard.press(key);
      await button('Done').press('Enter');
      await interview.getByText('Users → CDN → API → DynamoDB').first().waitFor();

      await interview.getByRole('combobox', { name: 'Which box decides' }).selectOption({ label: 'Nothing yet' });
      await interview
        .getByRole('combobox', { name: 'Which box puts an unpaid' })
        .selectOption({ label: 'Nothing yet' });
      await interview.getByText('Fix that on the board').waitFor();
      await button('Go on').click();
      await interview.getByRole('button', { name: 'It breaks', disabled: false }).click();
      assert.match(await interview.locator('.challenge-broke').innerText(), /You had no box for this/);
    });
  });
});
