// @tag second-half
/** What a newcomer sees and hears in a scene. */
import assert from 'node:assert/strict';
import { frames } from '../panels.ts';
import { BESIDE_A_LESSON, scenarioOf, simulationPanels, type Panel } from './panel.ts';

const LOST_REQUEST = `scenario "Lost" system replicated-store { store asynchronous-leader } until 1550ms
  at 500ms {
    say "c1 writes."
    c1 does "write x 1"
    drop all request from c1 to s1
    wait 800ms
    say "No answer."
    partition s3, c3 from the rest
    c2 does "write x 2"
    wait 150ms
    c3 does "read x"
    wait 10ms
    ask "What did c3 read?" { right "Nothing." wrong "2." }
  }
  expect "The read is old." violation of consistent`;

describe('a scene for a newcomer', () => {
  const panels = simulationPanels();
  const showScene = (text: string) => panels.showScene(text, BESIDE_A_LESSON);

  const said = ({ page }: Panel, text: string) => page.getByRole('region', { name: 'Scene' }).getByText(text).waitFor();

  async function skipTo(panel: Panel, text: string): Promise<void> {
    await panel.page.evaluate('performance.now = () => 0');
    await panel.page.keyboard.press('n');
    await panel.button('Skip').click();
    await said(panel, text);
  }

  async function answer({ page, button }: Panel): Promise<void> {
    await page.getByRole('region', { name: 'Scene' }).locator('fieldset input').first().check();
    await button('Answer').click();
    await button('Answer').waitFor({ state: 'detached' });
  }

  for (const reducedMotion of [false, true]) {
    it(`shows the caption, then the request, then its loss${reducedMotion ? ', with reduced motion' : ''}`, async () => {
      const panel = await panels.showScene(LOST_REQUEST, { ...BESIDE_A_LESSON, reducedMotion });
      const seen = await panel.page.evaluateHandle(() => {
        const sights = new Set<string>();
        new MutationObserver(() => {
          const labels = [...document.querySelectorAll<HTMLElement>('.message-capsule')];
          const fates = labels.flatMap(({ textContent, dataset }) =>
            textContent.includes('write x 1') ? dataset['fate'] : [],
          );
          if (document.querySelector('.scene-text')?.textContent === 'No answer.') sights.add('caption');
          for (const fate of fates) sights.add(fate);
        }).observe(document.body, { subtree: true, childList: true });
        return sights;
      });
      await panel.button('Next').click();
      await panel.untilText('At 1.300 s');
      assert.deepEqual(await seen.evaluate((sights) => [...sights]), ['caption', 'in flight', 'lost']);
      await panel.button('Next').waitFor();
    });
  }

  it('keeps the cards that are beside its point among the details', async () => {
    const panel = await panels.showScene(LOST_REQUEST, BESIDE_A_LESSON, { cards: ['operations', 'notes'] });
    await skipTo(panel, 'No answer.');
    await skipTo(panel, 'What did c3 read?');
    await answer(panel);
    const cards = ['.operations', '.chart', '.verdict', '.violation', '.element-table'];
    const shown = () => panel.page.evaluate((all) => all.filter((card) => document.querySelector(card)), cards);
    assert.deepEqual(await shown(), cards.slice(0, 1));
    await panel.button('Details').click();
    await panel.page.locator('.verdict').waitFor();
    assert.deepEqual(await shown(), cards);
  });

  it('has the focus when it opens, and announces its texts and a violation in regions that were there before', async () => {
    const panel = await showScene(scenarioOf('raft', 'lost-vote'));
    await panel.page.locator('[aria-label=Scene]:focus').waitFor();
    const regions = await panel.page.evaluateHandle(() => [...document.querySelectorAll('[aria-live], [role=status]')]);
    const heard = () => regions.evaluate((all) => all.map(({ textContent }) => textContent).join('\n'));
    await panel.page.evaluate('performance.now = () => 0');
    while ((await panel.page.locator('.pane-violation').count()) === 0) {
      const story = panel.page.getByRole('region', { name: 'Scene' });
      const before = await story.innerText();
      if (await panel.button('Answer').isVisible()) await story.locator('fieldset:enabled input').first().check();
      await story.locator('.story-forward').click();
      await panel.until(async () => (await story.innerText()) !== before, 'the next page');
      for (const text of await story.locator('.scene-text').allInnerTexts())
        assert.ok((await heard()).includes(text), text);
    }
    assert.match(await heard(), /\w in step \d+\. /);
  });

  it('keeps a violation from giving away the answer to an open question', async () => {
    const panel = await showScene(LOST_REQUEST);
    await skipTo(panel, 'No answer.');
    await skipTo(panel, 'What did c3 read?');
    assert.equal(await panel.region('Violation').count(), 0);
    await answer(panel);
    await panel.region('Violation').waitFor();
  });

  it('says so if its buttons couldn’t be loaded, and still takes an answer', async () => {
    const panel = await showScene(
      'scenario "Q" system raft until 1s at 1ms { ask "Who?" { right "Nobody." wrong "n1." because "It is early." } }',
    );
    const complaint = panel.page.getByRole('alert').getByText('This panel’s buttons couldn’t be loaded');
    await frames(panel.page, 2);
    assert.equal(await complaint.count(), 0);
    await panel.page.route('**/toolkit.js', (route) => route.abort(), { times: 1 });
    await panel.page.reload();
    await panel.button('Answer').waitFor();
    assert.equal(await complaint.count(), 0, 'A second try has succeeded.');
    await panel.page.route('**/toolkit.js', (route) => route.abort());
    await panel.page.reload();
    await complaint.waitFor();
    await panel.page.getByLabel('Nobody.').check();
    await panel.page.getByText('Answer', { exact: true }).click();
    await said(panel, 'It is early.');
  });

  it('takes its script from an earlier page, or else from the file', async () => {
    const { page, opened } = await showScene(LOST_REQUEST);
    await page.route(page.url(), async (route) => {
      const body = await (await route.fetch()).text();
      const stored = `data-packed="script" data-fallback="${page.url()}simulation.js">`;
      await route.fulfill({ contentType: 'text/html', body: body.replace(/data-packed="script">[^<]*/, stored) });
    });
    const loadsFile = async (): Promise<boolean> => {
      await page.reload();
      await page.getByRole('region', { name: 'Scene' }).waitFor();
      return opened.loaded.includes('simulation.js');
    };
    assert.equal(await loadsFile(), false);
    await page.evaluate('sessionStorage.clear()');
    assert.equal(await loadsFile(), true);
  });

  it('says so if the panel itself couldn’t be loaded', async () => {
    const { page, opened } = await showScene(LOST_REQUEST);
    await page.route(page.url(), async (route) => {
      const body = await (await route.fetch()).text();
      await route.fulfill({ contentType: 'text/html', body: body.replace('data-packed="script">', '$&AAAA') });
    });
    await page.reload();
    await page.getByRole('alert').getByText('This panel couldn’t be loaded.').waitFor();
    // The failure is the point of this test.
    opened.errors.length = 0;
  });
});
