import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { useByKeyboard } from '../keyboard.ts';
import { sessionAt, simulationPanels, VOTES_FOR_ALL } from './panel.ts';

describe('the simulation panel: shrinking a failure', () => {
  const { show } = simulationPanels();

  it('is started and cancelled by keyboard, is accessible in every theme, and opens its result as a branch', async () => {
    // The job waits until the test lets it go on.
    const { promise: held, resolve: letGo } = Promise.withResolvers<void>();
    const session = await sessionAt(2_000_000, 'raft', VOTES_FOR_ALL, () => held.then(() => setImmediate()));
    const { page, button, tab, audit, sees, step, asText, untilText } = await show(session);
    await tab('Properties');
    const shrink = page.getByRole('tabpanel').getByRole('button', { name: 'Shrink this failure' });
    await useByKeyboard(shrink);
    await page.getByRole('progressbar', { name: 'Progress: Shrinking: Leader Completeness' }).waitFor();
    await audit('.notices');
    await useByKeyboard(button('Cancel'));
    letGo();
    await button('Dismiss: Shrinking: Leader Completeness').press('Enter');
    await shrink.click();
    await sees(/What is left: cut n\d → n\d\. If you leave out anything else, it no longer fails\./);
    await button(/^Branch: Leader Completeness, shrunk/).waitFor();
    await button(`Go to step ${await step()}`).waitFor();
    assert.doesNotMatch(await asText(), /n5/);
    await audit();
    await tab('Branches');
    await button(/^first run/).click();
    await untilText('n5');
  });
});
