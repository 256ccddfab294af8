// @tag second-half
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { useByKeyboard } from '../../keyboard.ts';
import { sessionAt, simulationPanels, VOTES_FOR_ALL } from '../panel.ts';

describe('the simulation panel: shrinking a failure', () => {
  const { show } = simulationPanels();

  it('is started and cancelled by keyboard, is accessible in every theme, and opens its result as a branch', async () => {
    // The job waits until the test lets it go on.
    const { promise: held, resolve: letGo } = Promise.withResolvers<void>();
    const session = await sessionAt(2_000_000, 'raft', VOTES_FOR_ALL, () => held.then(() => setImmediate()));
    const { page, button, tab, audit, step, asText, untilText } = await show(session);
    await tab('Properties');
    const shrink = page.getByRole('tabpanel').getByRole('button', { name: 'Shrink this failure' });
    await useByKeyboard(shrink);
    await page.getByRole('progressbar', { name: 'Progress: Shrinking: Leader Completeness' }).waitFor();
    await audit('.notices');
    await useByKeyboard(button('Cancel'));
    letGo();
    await button('Dismiss: Shrinking: Leader Completeness').press('Enter');
    await shrink.click();
    const summary = page.locator('.notices').getByText('What is left');
    assert.equal(
      await summary.innerText(),
      'Shrinking: Leader Completeness done: 4 faults became 1, 7 nodes became 5, 1.3 s became 541 ms. Back to the initial values: “Clients”, “Random faults”. What is left: cut n4 → n2. If you leave out anything else, it no longer fails.',
    );
    await button(/^Branch: Leader Completeness, shrunk/).waitFor();
    await button(`Go to step ${await step()}`).waitFor();
    assert.doesNotMatch(await asText(), /n5/);
    await audit();
    await tab('Branches');
    await button(/^first run/).click();
    await untilText('n5');
  });
});
