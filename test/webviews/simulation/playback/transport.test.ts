// @tag second-half
import assert from 'node:assert/strict';
import { createSession } from '#harness/sessions.ts';
import { frames } from '../../panels.ts';
import { drawingOf, simulationPanels } from '../panel.ts';

const DOTS = '.message-wire[data-message] .message-dot';

describe('the simulation panel: moving through time', () => {
  const { show, showLeader } = simulationPanels();

  it('plays: time advances, steps follow, messages move', async () => {
    const panel = await showLeader();
    const before = await panel.step();
    const place = () => panel.page.locator(DOTS).first().getAttribute('transform');
    const start = await place();
    await panel.play(0.25);
    await panel.until(async () => (await place()) !== start, 'a message moves');
    await panel.page.getByLabel('Speed').selectOption('10');
    await panel.until(async () => (await panel.step()) > before + 20, 'twenty steps');
    assert.ok((await panel.time()) > 0.4);
  });

  it('steps forward, and steps back to exactly the same state', async () => {
    const panel = await showLeader();
    const shown = () =>
      frames(panel.page, 2).then(() => Promise.all([panel.asText(), drawingOf(panel), panel.now.innerText()]));
    await panel.stepBy(3);
    await panel.page.mouse.move(0, 0);
    const before = await shown();
    await panel.stepBy(7);
    assert.notDeepEqual(await shown(), before);
    await panel.stepBy(-7);
    assert.deepEqual(await shown(), before);
  });

  it('lists a long run without drawing all of it', async () => {
    const session = createSession('raft', { thinkTime: 20_000 });
    await session.seek({ time: 20_000_000 });
    const panel = await show(session);
    const list = panel.page.getByRole('listbox');
    await list.getByRole('option', { selected: true }).first().waitFor();
    assert.ok((await list.getByRole('option').count()) < 60);
    await list.focus();
    await list.press('Home');
    await list.getByRole('option').filter({ hasText: 'n1' }).first().waitFor();
    await list.press('Enter');
    await panel.until(async () => (await panel.step()) <= 1, 'the first event');
    const elements = await panel.page.locator('*').count();
    assert.ok(elements < 1500, `${elements} elements are too many`);
  });

  it('keeps no references to earlier steps', async () => {
    const session = createSession('raft', {});
    const { opened, page } = await show(session);
    const browser = await page.context().newCDPSession(page);
    await browser.send('Performance.enable');
    const listenersAfter = async (steps: number): Promise<number> => {
      for (let step = 0; step < steps; step += 1) {
        await session.seek({ step: (await session.snapshot()).cursor.step + 1 });
        await opened.pushState();
      }
      await browser.send('HeapProfiler.collectGarbage');
      const { metrics } = await browser.send('Performance.getMetrics');
      return metrics.find(({ name }) => name === 'JSEventListeners')!.value;
    };
    const soon = await listenersAfter(100);
    const later = await listenersAfter(400);
    assert.ok(later < 2 * soon, `There were ${soon} listeners, and then ${later}.`);
  });

  for (const where of ['system', 'editor'])
    it(`moves nothing between two steps with reduced motion in the ${where}`, async () => {
      const panel = await showLeader({ reducedMotion: where === 'system', kept: { look: { picture: 'both' } } });
      const { page } = panel;
      if (where === 'editor') await page.evaluate(() => document.body.classList.add('vscode-reduce-motion'));
      /** The shown step and its drawing, in each of the next frames. */
      const seen = () =>
        page.evaluate(async () => {
          const looks: { readonly step: string; readonly look: string; readonly diagram: string }[] = [];
          while (looks.length < 20) {
            await new Promise(requestAnimationFrame);
            const [network, canvas, slider] = [
              document.querySelector('.network')!,
              document.querySelector('canvas')!,
              document.querySelector<HTMLInputElement>('.scrubber input')!,
            ];
            const look = [network.innerHTML, slider.value, document.getAnimations().length].join();
            const step = document.querySelector('.scrubber-text')?.textContent ?? '';
            looks.push({ step, look, diagram: canvas.toDataURL() });
          }
          return looks;
        });
      await panel.play(0.1);
      await panel.button('Pause').waitFor();
      const looks = await seen();
      const steps = new Set(looks.map(({ step }) => step)).size;
      assert.equal(new Set(looks.map(({ look }) => look)).size, steps);
      // The diagram appears a frame later, so the first may still show the step before.
      assert.ok(new Set(looks.map(({ diagram }) => diagram)).size <= steps + 1);
    });
});
