import assert from 'node:assert/strict';
import { simulationPanels } from './panel.ts';

describe('the simulation panel: faults with dialogs', () => {
  const { showLeader } = simulationPanels();

  it('degrades one direction of a link, and restores it', async () => {
    const panel = await showLeader();
    await panel.button('One link…').click();
    await panel.dialog.getByLabel('From').selectOption('n2');
    await panel.dialog.getByLabel('To').selectOption('n4');
    await panel.dialog.getByLabel('Mean latency').fill('50');
    await panel.dialog.getByLabel('Loss').fill('25');
    await panel.dialog.getByRole('button', { name: 'Change the link' }).click();
    await panel.until(
      async () => (await panel.asText()).includes('Changed: n2 → n4 (about 50 ms (exponential), 25 % lost).'),
      'the change',
    );
    assert.equal(await panel.page.locator('.link-changed').count(), 1);
    await panel.button('One link…').click();
    await panel.dialog.getByLabel('From').selectOption('n2');
    await panel.dialog.getByLabel('To').selectOption('n4');
    await panel.dialog.getByRole('button', { name: 'Restore the link' }).click();
    await panel.until(async () => !(await panel.asText()).includes('Changed'), 'the recovery');
  });

  it('delays a message by keyboard, from the picture and from the list', async () => {
    const panel = await showLeader();
    const { keyboard } = panel.page;
    await panel.stepUntil(/heartbeat.*heartbeat/);
    await panel.messages.first().focus();
    await keyboard.press('Enter');
    await keyboard.press('ArrowDown');
    await keyboard.press('ArrowDown');
    await keyboard.press('Enter');
    await panel.dialog.waitFor();
    await keyboard.press('Tab');
    assert.equal(await panel.dialog.getByLabel('Delay by').evaluate((input) => input === document.activeElement), true);
    await keyboard.type('0');
    await panel.dialog.getByText('Enter a number of milliseconds above 0').waitFor();
    await keyboard.press('Enter');
    assert.equal(await panel.dialog.count(), 1);
    await keyboard.type('.5');
    await keyboard.press('Enter');
    await panel.untilNow('Delayed: heartbeat');
    await panel.until(
      () => panel.page.locator('.stage-picture').evaluate((picture) => picture.contains(document.activeElement)),
      'the focus is back in the picture',
    );
    await panel.page.getByRole('tab', { name: 'Messages' }).click();
    await panel.page
      .getByRole('button', { name: /^Delay heartbeat/ })
      .last()
      .focus();
    await keyboard.press('Enter');
    await panel.dialog.waitFor();
    await keyboard.press('Escape');
    await panel.until(async () => (await panel.dialog.count()) === 0, 'the dialog is closed');
    await panel.until(
      () =>
        panel.page
          .getByRole('button', { name: /^Delay heartbeat/ })
          .last()
          .evaluate((button) => button.matches(':focus')),
      'the focus is back',
    );
  });
});
