import assert from 'node:assert/strict';
import { puzzle, WITH_CONTROLS } from '../simulation/playground/scenes.ts';
import { lessonOf } from './figure-lesson.ts';
import { panelOpener } from './panels.ts';

describe('a figure’s playground', () => {
  const open = panelOpener();

  it('offers controls after the story, which work by keyboard and by a click on a node', async () => {
    const { page, button, press, sees, audit } = await open(await lessonOf(WITH_CONTROLS));
    await button('Play').press('Enter');
    await button('Try it yourself').press('Enter');
    await page.locator('.figure-choice:focus').waitFor();
    const violation = page.getByRole('group', { name: 'Careful' }).locator('.figure-violation');
    await page.locator('[data-node="0"]').first().click();
    await page.getByRole('menuitem', { name: 'Cut off: Virginia' }).click();
    await violation.waitFor();
    await audit();
    await page.getByRole('slider', { name: 'Wait' }).focus();
    await press('Enter ArrowLeft');
    await sees('Briefly');
    await violation.waitFor({ state: 'detached' });
    await button('Back').click();
    await sees('After.');
  });

  for (const reducedMotion of [false, true])
    it(`plays a puzzle by keyboard, with${reducedMotion ? '' : 'out'} reduced motion`, async () => {
      const { page, button, press, sees, expectAccessible } = await open({
        ...(await lessonOf(puzzle())),
        reducedMotion,
      });
      await button('Write').press('Enter');
      await sees('1 move (par 4)');
      await button('Undo').press('Enter');
      await button('Hint').press('Enter');
      await sees('Hint: Cut first.');
      for (const move of ['Restart', 'Cut', 'Write', 'Wait', 'Heal']) await button(move).press('Enter');
      await sees('✓ Solved in 4 moves (par 4)');
      await sees('✗ A confirmed write was lost');
      await press('Tab Enter');
      await sees('The fix stops your moves. Majorities overlap.');
      await button('As text').press('Enter');
      assert.match(await page.getByRole('group', { name: 'Fixed' }).innerText(), /Virginia/);
      await expectAccessible();
    });
});
