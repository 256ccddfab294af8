import assert from 'node:assert/strict';
import { simulationPanels, type Panel } from './panel.ts';

describe('the simulation panel: branches and bookmarks', () => {
  const { showLeader } = simulationPanels();

  it('begins a branch when the learner acts in the past, and keeps the old one', async () => {
    const panel = await showLeader();
    const { page } = panel;
    await panel.stepForward(5);
    const oldHead = await panel.asText();
    await panel.stepBack(10);
    const fork = await panel.step();
    await panel.choose('n1', 'Crash n1');
    await page.getByText('so a new branch begins here').first().waitFor();
    assert.equal(await panel.step(), fork + 1);
    await page.getByRole('tab', { name: 'Branches' }).click();
    const branches = page.getByRole('tabpanel').getByRole('listitem');
    assert.equal(await branches.count(), 2);
    assert.match((await page.locator('.branch[aria-current=true]').textContent()) ?? '', /crash n1/i);
    await page.getByRole('button', { name: /^first run/ }).click();
    await panel.until(async () => !(await panel.asText()).includes('crashed'), 'the old branch');
    await panel.button('Go to the latest step').click();
    await panel.until(async () => (await panel.asText()) === oldHead, 'all that had happened there');
  });

  describe('comparing branches', () => {
    /**
     * A branch in which n1 crashed a few steps ago, beside the first run, and the last step that they have in common.
     */
    async function showBranched(): Promise<{ readonly panel: Panel; readonly fork: number }> {
      const panel = await showLeader();
      await panel.stepBack(10);
      const fork = await panel.step();
      await panel.choose('n1', 'Crash n1');
      await panel.untilNow('n1 crashes');
      await panel.stepForward(3);
      await panel.page.getByRole('tab', { name: 'Branches' }).click();
      return { panel, fork };
    }

    it('lists both side by side, marks where they diverge, and leads to each event', async () => {
      const { panel, fork } = await showBranched();
      const { page } = panel;
      await page.getByRole('button', { name: 'Compare with “first run”' }).click();
      const table = page.getByRole('table', { name: 'Side by side' });
      await table.getByRole('columnheader', { name: 'first run' }).waitFor();
      assert.deepEqual(await table.getByText('First difference').count(), 2);
      const marked = table.getByRole('row').filter({ hasText: 'First difference' });
      assert.equal(await marked.count(), 1, 'beside each other');
      await marked.getByRole('cell').nth(1).getByRole('button').press('Enter');
      await panel.untilStep(fork + 1);
      await panel.until(async () => !(await panel.asText()).includes('crashed'), 'the first run is shown');
      await marked.getByRole('button', { name: /^n1 crashes/ }).click();
      await panel.untilNow('n1 crashes');
      await panel.opened.expectAccessibleInThemes('[role=tabpanel]');
      const cells = async () => {
        const [left, right] = [
          await marked.getByRole('cell').nth(0).boundingBox(),
          await marked.getByRole('cell').nth(1).boundingBox(),
        ];
        const around = await table.boundingBox();
        assert.ok(left && right && around);
        return { left, right, around };
      };
      const wide = await cells();
      assert.ok(
        wide.right.y === wide.left.y && wide.left.width + wide.right.width > wide.around.width * 0.9,
        'two columns share the width',
      );
      await page.setViewportSize({ width: 320, height: 800 });
      const { left, right, around } = await cells();
      assert.ok(right.y >= left.y + left.height && left.width > around.width * 0.9, 'a narrow panel stacks them');
    });
  });
});
