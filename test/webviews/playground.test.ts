// @tag second-half
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { until } from '#harness/until.ts';
import { level } from '../simulation/playground/levels/scenes.ts';
import { puzzle, WITH_CONTROLS } from '../simulation/playground/scenes.ts';
import { lessonOf } from './figure-lesson.ts';
import { panelOpener } from './panels.ts';

async function finishStory(page: Page): Promise<void> {
  const forward = page.locator('.story-forward');
  await until(async () => {
    const label = await forward.innerText();
    if (label === 'Next' || label === 'Skip')
      await forward.evaluate((button, seen) => button.innerText === seen && button.click(), label);
    return label === 'Watch again';
  }, 'the story has ended');
}

describe('a figure’s playground', () => {
  const open = panelOpener();

  it('has its controls once its story has ended, and they work by keyboard', async () => {
    const { page, button, press, sees, audit } = await open(await lessonOf(WITH_CONTROLS));
    await finishStory(page);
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
    await sees('After.');
  });

  it('hides its controls until then, and keeps the picture in place', async () => {
    const question = 'ask "Which?" { right "This." wrong "That." because "It is." }';
    const lesson = await lessonOf(WITH_CONTROLS.replace('say "Before."', `say "Before." ${question}`));
    const { page, button } = await open({ ...lesson, reducedMotion: true });
    const top = () => page.locator('.picture-area').evaluate((area) => (area as HTMLElement).offsetTop);
    await button('Next').waitFor();
    const before = await top();
    await button('Next').click();
    await button('Answer').waitFor();
    assert.equal(await button('Both').count(), 0);
    await button('Skip the question').click();
    await button('Answer').waitFor({ state: 'detached' });
    await finishStory(page);
    await button('Both').waitFor();
    assert.equal(await top(), before);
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
    await sees('You could still have won before you chose “Drop “commit T1” from Coordinator to Flights”.');
    await audit();
    await button('Go back').click();
    await button('Drop it: commit T1, Coordinator to Hotels').press('Enter');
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
