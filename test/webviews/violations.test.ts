// @tag second-half
import assert from 'node:assert/strict';
import { restoreSession } from '#harness/sessions.ts';
import { frames } from './panels.ts';
import {
  BESIDE_A_LESSON,
  runScenarioText,
  scenarioOf,
  sessionAt,
  simulationPanels,
  VOTES_FOR_ALL,
} from './simulation/panel.ts';
import type { Panel, View } from './simulation/panel.ts';

describe('violations in the simulation panel', () => {
  const { show } = simulationPanels();

  /** Shows two changes of membership at once, at the first violation or some steps before it. */
  async function showTwoChanges(view: View = {}, before = 0, isScene = true) {
    const { session, scene } = runScenarioText(scenarioOf('raft', 'two-changes'));
    const steps = (await session.snapshot()).violations.map(({ step }) => step);
    await session.seek({ step: steps[0]! - before });
    const panel = await show(session, view, isScene ? { scene } : {});
    const ask = panel.region('Violation').getByRole('button', { name: 'What would have prevented it?' });
    return { ...panel, session, steps, ask, report: panel.region('What would have prevented it') };
  }

  async function expectStoppedAt(panel: Panel, step: number): Promise<void> {
    await panel.untilStep(step);
    await panel.region('Violation').waitFor();
    await panel.button('Play').waitFor();
    await frames(panel.page, 20);
    assert.equal(await panel.step(), step);
  }

  it('stop the run however fast it is: the space bar, at 100 times the speed', async () => {
    const { step } = (await (await sessionAt(2_000_000, 'raft', VOTES_FOR_ALL)).snapshot()).violations[0]!;
    // This new session hasn't reached the violation yet.
    const session = await sessionAt(0, 'raft', VOTES_FOR_ALL);
    await session.seek({ step: step - 12 });
    const panel = await show(session);
    await panel.page.getByLabel('Speed').selectOption('100');
    await panel.page.locator('body').press('Space');
    await expectStoppedAt(panel, step);
  });

  it('stop the run one after the other if they are known', async () => {
    const panel = await showTwoChanges({}, 5, false);
    for (const step of [panel.steps[0]!, panel.steps[1]!]) {
      await panel.page.locator('body').press('k');
      await expectStoppedAt(panel, step);
    }
  });

  for (const width of [320, 1280, 2560]) {
    it(`have lights, a card and a report that are accessible and fit at ${width} pixels`, async () => {
      const { page, ask, report, audit } = await showTwoChanges({ width });
      await ask.click();
      await report.getByRole('button', { name: 'Open as a branch: with the rule kept' }).waitFor();
      const lights = page.getByRole('list', { name: 'Properties' }).getByRole('button');
      await lights.last().focus();
      const boxes = await lights.evaluateAll((all) => all.map((light) => light.getBoundingClientRect()));
      for (const [index, { left, right, bottom }] of boxes.entries()) {
        assert.ok(left >= 0 && right <= width);
        for (const other of boxes.slice(index + 1)) assert.ok(right <= other.left || bottom <= other.top);
      }
      await audit();
    });
  }

  it('have their remedy right below them, without the details or banners, until it is closed', async () => {
    const { page, ask, report, button } = await showTwoChanges(BESIDE_A_LESSON, 0, false);
    const answer = report.getByText('A leader begins a change only once the last one is committed.');
    for (let round = 0; round < 2; round++) {
      await ask.click();
      await answer.waitFor();
      await frames(page, 2);
      const { y, height } = (await answer.boundingBox())!;
      const pane = (await page.locator('.below').boundingBox())!;
      assert.ok(y >= pane.y && y + height <= pane.y + pane.height, 'The answer is in sight.');
      assert.equal(await page.locator('.details, .banner-notice').count(), 0);
      await button('Close the answer').press('Enter');
      await page.locator('.violation:focus').waitFor();
      assert.equal(await report.count(), 0);
    }
  });

  it('are gone in the branch of their remedy, which is restored after a reload', async () => {
    const { opened, session, ask, button, region } = await showTwoChanges();
    await ask.click();
    await button('Open as a branch: with the rule kept').click();
    await button('Shown: with the rule kept').waitFor();
    await region('Violation').waitFor({ state: 'detached' });
    const again = await show(restoreSession(session.save()), { kept: opened.kept() });
    await again.button('Shown: with the rule kept').waitFor();
  });
});
