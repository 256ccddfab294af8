import assert from 'node:assert/strict';
import { level } from '../simulation/playground/levels/scenes.ts';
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

  it('hides its controls while a question is open, and keeps the picture in place', async () => {
    const question = 'ask "Which?" { right "This." wrong "That." because "It is." }';
    const lesson = await lessonOf(WITH_CONTROLS.replace('say "Before."', `say "Before." ${question}`));
    const { page, button } = await open({ ...lesson, reducedMotion: true });
    const top = () => page.locator('.picture-area').evaluate((area) => (area as HTMLElement).offsetTop);
    await button('Both').waitFor();
    const before = await top();
    await button('Next').click();
    await button('Both').waitFor({ state: 'hidden' });
    assert.equal(await top(), before);
    await button('Skip the question').click();
    await button('Both').waitFor();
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

  it('plays a level on its picture, where a click means the nearest message, and leads out of a dead end', async () => {
    const { page, button, sees, audit } = await open({ ...(await lessonOf(level())), reducedMotion: true });
    const choose = (name: string) => page.getByRole('menuitem', { name }).click();
    const step = async (to: string) => {
      await button('Step').click();
      await page.locator('.seq-texts', { hasText: to }).first().waitFor();
      await button('Skip the animation').waitFor({ state: 'detached' });
    };
    await step('vote yes');
    await step('commit');
    await button('Step forward').press('Enter');
    const dot = (await page.locator('.seq-packet').first().boundingBox())!;
    await page.mouse.click(dot.x + dot.width / 2, dot.y + dot.height / 2);
    await choose('Drop it');
    await sees('It was still in reach before this move: Drop “commit T1” from Coordinator to Flights.');
    await audit();
    await button('Go back').click();
    await button('commit T1, Coordinator to Hotels').press('Enter');
    await choose('Drop it');
    await sees('1 move (par 2)');
    await button('Coordinator').press('Enter');
    await choose('Crash Coordinator');
    await sees('✓ Solved in 2 moves (par 2)');
  });

  it('gives the author’s hint before the referee’s, and doesn’t call its own solution the learner’s', async () => {
    const { button, sees } = await open({ ...(await lessonOf(level())), reducedMotion: true });
    await button('Hint').click();
    await button('Hint').click();
    await sees('Hint: Let phase 1 finish. Step 2 times, and then: Drop “commit T1” from Coordinator to Hotels.');
    await button('Show a solution').click();
    await sees('A solution in 2 moves (par 2)');
  });
});
