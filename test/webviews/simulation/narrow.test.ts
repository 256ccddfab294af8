import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { createSession, type Session } from '../../harness/sessions.ts';
import { guideOf, Learner, tiedSteps } from '../../simulation/catalog/guides.ts';
import { expectNothingOverlaps } from '../overlaps.ts';
import { type Panel, sessionAt, simulationPanels } from './panel.ts';

describe('the simulation panel beside a lesson, at 430 by 700', () => {
  const { show } = simulationPanels();

  /** Opens the panel where a learner has come to a step of the guide. */
  async function showStep(id: string, at: number, session: Session): Promise<Panel> {
    const steps = await tiedSteps(guideOf(id), session);
    await new Learner(session).reach(steps[at]!.tie!.begins);
    const kept = { look: { tools: false, guideStep: at } };
    const panel = await show(session, { width: 430, height: 700, kept }, { guide: steps });
    await panel.page.getByRole('heading', { name: steps[at]!.title, exact: true }).waitFor();
    return panel;
  }

  async function expectToFit({ page, now }: Panel, ...others: readonly Locator[]): Promise<void> {
    const bar = (await page.locator('.going').boundingBox())!;
    const parts = [page.locator('.guide'), page.locator('.stage'), now.locator('.now-title'), now.locator('p').nth(2)];
    for (const part of [...parts, ...others]) {
      const { x, y, width, height } = (await part.boundingBox())!;
      const isSeen = x >= 0 && x + width <= 430 && y >= 0 && y + height <= bar.y;
      assert.ok(isSeen, `${await part.textContent()}: ${JSON.stringify({ x, y, width, height, bar })}`);
    }
  }

  for (const id of ['cold-start', 'one-ballot', 'taken-and-given-back', 'lose-a-write']) {
    it(`shows guide, picture and step without scrolling: ${id}`, async () => {
      const { type, parameters } = guideOf(id);
      const panel = await showStep(id, 0, createSession(type, parameters));
      await expectToFit(panel, panel.button('Cut'), panel.button('Tools'));
    });
  }

  it('still does when a property is violated, with more details on request', async () => {
    const { type, parameters, steps } = guideOf('lose-a-write');
    const at = steps.findIndex(({ title }) => title === 'Only one history');
    const panel = await showStep('lose-a-write', at, createSession(type, parameters));
    const violation = panel.page.getByRole('region', { name: 'Violation' });
    await expectToFit(panel, violation);
    const reason = violation.getByText('c1 was told that x = 1 is written, and no replica has that write anymore.');
    await reason.waitFor({ state: 'hidden' });
    await violation.getByText('A confirmed write was lost').click();
    await reason.waitFor();
  });

  it('shows the whole command that the guide asks for', async () => {
    const { type, parameters } = guideOf('overload-a-table');
    const panel = await showStep('overload-a-table', 0, createSession(type, parameters));
    const field = panel.page.locator('.command input');
    assert.equal(await field.inputValue(), 'load 1800');
    assert.deepEqual(await field.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth), 0);
  });
});

/** Of 1280 by 800 pixels, a whole window and half of one. */
describe('the simulation panel in a window zoomed to 200 %', () => {
  const { show } = simulationPanels();

  for (const width of [590, 295, 215]) {
    it(`doesn't cover anything, and keeps Send in reach, at ${width} pixels`, async () => {
      const { type, parameters, steps } = guideOf('lose-a-write');
      const session = await sessionAt(1_000_000, type, parameters);
      const panel = await show(session, { width, height: 300, kept: { look: { tools: false } } }, { guide: steps });
      for (const { title } of steps.slice(1, 3)) {
        await expectNothingOverlaps(panel.page, title);
        await panel.opened.expectNoSidewaysScroll();
        await panel.button('Send').click();
        await panel.untilNow(/^c1 is told: /);
        await panel.button('Next').click();
        await panel.page.getByRole('region', { name: title, exact: true }).waitFor();
      }
      await panel.page.keyboard.press('c');
      const names = await panel.dialog
        .locator('label')
        .evaluateAll((labels) => labels.map((each) => each.clientHeight));
      assert.ok(Math.max(...names) < 30, `Each side stands on one line: ${names.join()}`);
    });
  }
});
