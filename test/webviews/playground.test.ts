import assert from 'node:assert/strict';
import { puzzle, WITH_CONTROLS } from '../simulation/playground/scenes.ts';
import { lessonOf } from './figure-lesson.ts';
import { panelOpener } from './panels.ts';

describe('a figure’s playground', () => {
  const open = panelOpener();

  it('has its controls from the start, and they work by keyboard', async () => {
    const { page, button, press, sees, audit } = await open(await lessonOf(WITH_CONTROLS));
    await button('Both').press('Enter');
    const violation = page.getByRole('group', { name: 'Careful' }).locator('.pane-violation');
    await page.getByRole('group', { name: 'Cut off' }).getByRole('button', { name: 'Virginia' }).press('Enter');
    await violation.waitFor();
    await audit();
    await page.getByRole('slider', { name: 'Wait' }).focus();
    await press('ArrowLeft');
    await sees('Briefly');
    await violation.waitFor({ state: 'detached' });
    await button('Back to the story').click();
    await sees('Before.');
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
      assert.match(
        await page.getByRole('region', { name: 'The picture as text' }).innerText(),
        /Fixed, at the same time:\s+Virginia/,
      );
      await expectAccessible();
    });
});
