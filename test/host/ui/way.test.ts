import assert from 'node:assert/strict';
import { insist, LIST_PATIENCE_MS, openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { drawn, openSimulation, title } from './learner.ts';

describe("a newcomer's way through a window", () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench();
  });
  after(() => workbench.close());

  it('is ticked in the walkthrough, however the lesson was opened', async () => {
    await workbench.command(title('Continue'));
    await drawn(workbench, 'Partial failures, networks and clocks');
    await workbench.command(title('Get Started'));
    const ticks = (step: string) =>
      workbench.page.locator('.getting-started-step', { hasText: step }).locator('.complete');
    await ticks('Read a lesson').waitFor();
    assert.equal(await ticks('Watch an algorithm').count(), 0);
  });

  it('has no commands for authors in the palette', async () => {
    const { page } = workbench;
    const rows = page.locator('.quick-input-list .monaco-list-row', { hasText: /Mastery: .*Pack/ });
    const soon = { timeout: LIST_PATIENCE_MS };
    let listed: string[] = [];
    // An editor that is still opening takes the focus, which closes the palette.
    await insist('Listing the commands for packs', async () => {
      await page.keyboard.press('F1');
      await page.locator('.quick-input-widget input[type="text"]').fill(`>${title('Pack')}`, soon);
      await rows.filter({ hasText: 'New Course Pack' }).waitFor(soon);
      listed = await rows.allTextContents();
    });
    assert.equal(listed.length, 1, listed.join(', '));
    await page.keyboard.press('Escape');
  });

  it('leaves only the last simulation open, and those that are pinned', async () => {
    const tab = (name: string) => workbench.page.locator('.tab', { hasText: name });
    await openSimulation(workbench, 'Two requests, no answer');
    await workbench.command('View: Pin Editor');
    await openSimulation(workbench, 'Retrying a donation');
    await openSimulation(workbench, 'A crash in the middle of a payment');
    await tab('Retrying a donation').waitFor({ state: 'detached' });
    assert.equal(await tab('Two requests, no answer').count(), 1);
  });
});
