// @tag second-half
import assert from 'node:assert/strict';
import { lessonContract } from '#shared/contract/course/lesson.ts';
import { ELECTION, lessonWithFigures } from '../hosts/vscode/panels/lesson-with-figures.ts';
import { eventually, frames, panelOpener } from './panels.ts';
import { lesson as visited } from './visits/reading.ts';

const TEXT = 'Watch [a vote](simulation:vote).\n\nThe end, and [the vote again](simulation:vote).';
const DESIGN = `scenario "Shop"
system design "flowchart LR\\n  users[Shoppers] --> api[API] --> db[(PostgreSQL)]"
until 1s
at 0s { say "The shop is open." }
`;

describe('a figure in a lesson', () => {
  const open = panelOpener();

  /** @param ready lets the test hold the scene back */
  async function show({ text = TEXT, scene = ELECTION, ready = Promise.resolve(), ...view } = {}) {
    const { html, figures, runs } = await lessonWithFigures(text, { vote: scene });
    const asked: unknown[] = [];
    const methods = {
      things: async () => [],
      open: async (link) => (asked.push(link), null),
      openFigure: ({ target }) => ready.then(() => runs.open(target)),
      askFigure: async ({ target, method, params }) => (
        asked.push(method),
        (await runs.opened(target)).ask(method, params)
      ),
      explain: async ({ texts }) =>
        texts.map((each) =>
          each === 'One runs.' ? ['One ', { text: 'runs', meaning: 'Asks for votes.' }, '.'] : [each],
        ),
    };
    const state = async () => ({ ...visited.state, html, scenarios: [], figures });
    const model = { state, restoreData: () => ({}), methods };
    const panel = await open({ panel: 'lesson', contract: lessonContract, model, fastForward: true, ...view });
    const figure = panel.page.getByRole('figure', { name: 'The vote' });
    return {
      ...panel,
      figure,
      asked,
      says: (words: string) => figure.getByRole('status').getByText(words).first().waitFor(),
    };
  }

  it('follows the first link to its scene, and loads when it comes into view', async () => {
    const { page, figure, loaded, says } = await show({ text: 'A line.\n\n'.repeat(100) + TEXT });
    await frames(page, 3);
    assert.equal(loaded.includes('figure.js'), false);
    assert.equal(await page.locator('p:has-text("Watch a vote") + div > .figure').count(), 1);
    await figure.scrollIntoViewIfNeeded();
    await says('Nobody leads.');
    assert.equal(await figure.locator('[data-node]').count(), 4, 'three servers and a client');
  });

  it('doesn’t come between a colon and what it introduces', async () => {
    const { page } = await show({ text: 'Watch [a vote](simulation:vote), which takes:\n\n- a timeout\n\nThe end.' });
    await page.locator('p:has-text("which takes") + ul + div > .figure').waitFor();
  });

  it('keeps the text in place while it loads, plays and is shown as text', async () => {
    const scene = Promise.withResolvers<void>();
    const { page, button, says } = await show({ ready: scene.promise });
    const placeOfText = () => page.getByText('The end').evaluate((text) => text.getBoundingClientRect().top + scrollY);
    const atFirst = await placeOfText();
    scene.resolve();
    await button('Next').click();
    await says('Timers run.');
    await button('Next').waitFor();
    assert.deepEqual(await placeOfText(), atFirst);
    await button('As text').click();
    await page.getByRole('table', { name: 'Nodes' }).getByRole('rowheader', { name: 'n3' }).waitFor();
    assert.deepEqual(await placeOfText(), atFirst);
  });

  it('leaves room for the clock of a long run', async () => {
    const scene = DESIGN.replace(/system .*/, 'system saga { orders 0 }').replace('1s\nat 0s', '20min\nat 15min');
    const { figure, button, says } = await show({ scene });
    await says('The shop is open.');
    const clock = (await figure.getByText('15 min 0.000 s', { exact: true }).boundingBox())!;
    assert.ok(clock.x + clock.width <= (await button('As text').boundingBox())!.x, 'The clock overlaps the button.');
  });

  async function atQuestion(view = {}) {
    const shown = await show(view);
    await shown.button('Next').press('Enter');
    await shown.says('Timers run.');
    await shown.button('Next').waitFor();
    await shown.press('Enter');
    await shown.figure.getByRole('group', { name: 'Does it win?' }).waitFor();
    return shown;
  }

  for (const reducedMotion of [false, true]) {
    it(`takes a prediction by keyboard, plays on and explains it, with${reducedMotion ? '' : 'out'} reduced motion`, async () => {
      const { figure, button, press, says } = await atQuestion({ reducedMotion });
      await figure.locator('input:focus').waitFor();
      await figure.getByLabel('Yes.').press('Space');
      await press('Enter');
      await says('It has no rival.');
      await figure.locator('[data-outcome=right]').waitFor();
      assert.match(
        await figure.getByRole('status').innerText(),
        /^It has won\.\s+Does it win\?\s+✓ Right: Yes\. It has no rival\./,
      );
      await figure.getByText('1 of 1 right.', { exact: true }).waitFor();
      await button('Watch again').press('Enter');
      await says('Nobody leads.');
    });
  }

  it('needs an answer, marks a missed prediction, and keeps it on the way back', async () => {
    const { figure, button, says, expectAccessible } = await atQuestion();
    await button('Answer').press('Enter');
    await figure.getByLabel('No.').check();
    await button('Answer').click();
    await figure.locator('[data-outcome=missed]').getByText('✗ You chose: No.').waitFor();
    await says('The answer: Yes.');
    await figure.getByText('0 of 1 right. What you missed returns in Practice.').waitFor();
    await expectAccessible();
    await button('Back').click();
    await figure.getByRole('radio', { name: 'No.', checked: true, disabled: true }).waitFor();
  });

  it('hides the paragraph after it until the prediction is made, or declined', async () => {
    const { page, figure, button } = await atQuestion();
    assert.equal(await page.getByText('The end').isVisible(), false);
    await figure.getByLabel('Yes.').check();
    await button('Answer').click();
    await page.getByText('The end').waitFor();
    const other = await show();
    await other.button('Show the text without predicting').press('Enter');
    await other.page.getByText('The end').waitFor();
    await other.figure.and(other.page.locator(':focus')).waitFor();
  });

  it('shows a question together with its picture in a low window', async () => {
    const scene = ELECTION.replace('It has no rival.', 'It has no rival. '.repeat(30));
    const { page, figure } = await atQuestion({ scene, width: 545, height: 545 });
    await figure.locator('input:focus').waitFor();
    await frames(page, 3);
    for (const part of [figure.locator('.picture'), figure.getByRole('group', { name: 'Does it win?' })]) {
      const { y, height } = (await part.boundingBox())!;
      assert.ok(y > -1 && y + height < 546, `A part reaches from ${y} to ${y + height}.`);
    }
    const [options, answer] = await Promise.all(
      ['.options', '.story-forward'].map((part) => figure.locator(part).boundingBox()),
    );
    assert.ok(answer.y - options.y - options.height < 100, 'Empty room separates Answer from the options.');
  });

  it('explains the terms of its narration', async () => {
    const { figure } = await atQuestion();
    await figure.locator('.term > a').hover();
    assert.equal(await figure.getByRole('tooltip').innerText(), 'Asks for votes.');
  });

  it('gets the focus from a link to its scene, and neither opens nor plays anything by itself', async () => {
    const { page, figure, says, asked } = await show();
    await says('Nobody leads.');
    await page.getByRole('link', { name: 'a vote' }).click();
    await figure.locator('.story-forward:focus').waitFor();
    await frames(page, 10);
    assert.deepEqual(asked, []);
  });

  it('opens its scene in the simulator, even while it is still loading', async () => {
    const { button, asked } = await show({ ready: new Promise(() => undefined) });
    await button('Open in the simulator').click();
    await eventually(() => assert.deepEqual(asked, [{ kind: 'simulation', target: 'pack/topic/vote' }]));
  });

  it('shows a design on its whiteboard', async () => {
    const { figure, says } = await show({ scene: DESIGN });
    await says('The shop is open.');
    await figure.locator('.whiteboard-frame').getByText('PostgreSQL').first().waitFor();
  });

  it("says why a scene can't play", async () => {
    const { figure } = await show({ scene: 'scenario "A"\nsystem raftt\n' });
    await figure.getByText(/This scenario can't run: .*raftt/).waitFor();
  });

  it('is accessible in every theme, and fits a narrow panel', async () => {
    const { button, says, audit, expectAccessible } = await show({ width: 320 });
    await says('Nobody leads.');
    await audit();
    await button('As text').click();
    await expectAccessible();
  });
});
