// @tag second-half
/** Every control of the panel that other tests don't use both by mouse and by keyboard. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { isFocused } from '../keyboard.ts';
import { simulationPanels, type Panel } from './panel.ts';

const WAYS = { mouse: (control: Locator) => control.click(), keyboard: (control: Locator) => control.press('Enter') };

/** Buttons to use one after the other, and something visible that each of them changes. */
type Sequence = readonly [buttons: readonly (string | RegExp)[], seen: (panel: Panel) => Promise<unknown>];

const dialogs = ({ dialog }: Panel) => dialog.count();
const diagram = ({ page }: Panel) =>
  page.locator('.space-time-canvas').evaluate((canvas) => (canvas as HTMLCanvasElement).toDataURL());
const count = (selector: string) => (panel: Panel) => panel.page.locator(selector).count();
const DIALOGS = ['Export…', 'Same faults in…', 'Partition…', 'One link…'].flatMap((name) => [name, 'Cancel']);

const WHOLE: readonly Sequence[] = [
  [['As text', 'As text'], async ({ region }) => (await region('The picture as text').boundingBox())!.width > 1],
  [['Predict first', 'Predict first'], ({ region }) => region('Predict first').count()],
  [['Keyboard shortcuts and legend', 'Close', ...DIALOGS], dialogs],
  // By keyboard, a dialog asks for the sides.
  [['Cut', /^(Stop drawing|Cancel)$/], count('dialog, .drawn-cut')],
  [['Step back', 'Step forward', 'Go to the start', 'Go to the latest step'], ({ step }) => step()],
  [['Previous matching event', 'Next matching event'], ({ step }) => step()],
  [['Play', 'Pause'], ({ button }) => button('Pause').count()],
  [['Send'], ({ now }) => now.textContent()],
  [[/^Election Safety/], ({ page }) => page.getByRole('tab', { name: 'Properties', selected: true }).count()],
];

const NODE_AND_DIAGRAM: readonly Sequence[] = [
  [
    ['Pause', 'Resume', 'Crash', 'Restart'],
    ({ page }) => page.locator('.network-node[data-node="1"]').getAttribute('data-status'),
  ],
  [['Let the election timer fire now'], ({ now }) => now.textContent()],
  [['More faults…', 'Close'], dialogs],
  [
    [/^why\? role: /, /^why\? role: /],
    ({ page }) => page.getByRole('group', { name: 'How it got this value' }).count(),
  ],
  [['Space-time', 'Cluster'], count('.space-time')],
  [['Both', 'Space-time'], count('.network, .space-time')],
  [['Zoom in', 'Zoom out', 'Fit', 'Now', 'Past and future', 'Past and future', 'Time down', 'Time right'], diagram],
  [['Save picture…', 'Cancel'], dialogs],
];

describe('the simulation panel: its controls', () => {
  const { showLeader } = simulationPanels();

  for (const [way, use] of Object.entries(WAYS)) {
    it(`work by ${way}`, async () => {
      const panel = await showLeader();
      for (const sequences of [WHOLE, NODE_AND_DIAGRAM]) {
        if (sequences !== WHOLE) await panel.choose('n2', 'Show its state');
        for (const [buttons, seen] of sequences) {
          for (const name of buttons) {
            const before = await seen(panel);
            await use(panel.button(name).last());
            await panel.until(async () => (await seen(panel)) !== before, `${String(name)} does something`);
          }
        }
      }
    });
  }

  it('can all be reached by Tab, and by arrow keys if several share a tab stop', async () => {
    const panel = await showLeader();
    const { page } = panel;
    await page.evaluate(() =>
      document.addEventListener('focusin', ({ target }) => (target as Element).setAttribute('data-reached', '')),
    );
    const reached = page.locator('[data-reached]');
    for (let before = -1, still = 0; still < 3; still = (await reached.count()) === before ? still + 1 : 0) {
      before = await reached.count();
      await page.keyboard.press('Tab');
    }
    const missed = await page.evaluate(() =>
      [...document.querySelectorAll('button, vscode-button, input, select, summary, [role=button], [role=listbox]')]
        .filter(
          (control) =>
            control.checkVisibility() &&
            !control.closest('[data-reached], :is([role=toolbar], [role=tablist], svg):has([data-reached])'),
        )
        .map((control) => control.outerHTML.slice(0, 120)),
    );
    assert.deepEqual(missed, []);
    await panel.button('Partition…').press('ArrowRight');
    assert.ok(await isFocused(panel.button('Cut')));
    await page.getByRole('tab', { selected: true }).press('ArrowRight');
    await page.getByRole('tab', { name: 'Node', selected: true }).waitFor();
    for (const list of await page.locator('select:visible').all()) {
      const before = await list.inputValue();
      await list.press('ArrowDown');
      if ((await list.locator('option').count()) > 1) assert.notEqual(await list.inputValue(), before);
    }
  });

  it('submit a form once by Enter, and not if it is canceled', async () => {
    const panel = await showLeader();
    await panel.page.evaluate(() => document.addEventListener('submit', () => (document.title += '!')));
    await WAYS.keyboard(panel.button('Send'));
    assert.match(await panel.page.title(), /[^!]!$/);
    await WAYS.keyboard(panel.button('Partition…'));
    await panel.dialog.getByRole('checkbox').first().check();
    await WAYS.keyboard(panel.button('Cancel'));
    await panel.dialog.waitFor({ state: 'detached' });
    assert.match(await panel.page.title(), /[^!]!$/);
  });

  it('move the run along as the slider is dragged', async () => {
    const panel = await showLeader();
    const { mouse } = panel.page;
    const { x, y, width, height } = (await panel.page.getByRole('slider').boundingBox())!;
    await mouse.move(x + width - 8, y + height / 2);
    await mouse.down();
    await mouse.move(x + width / 2, y + height / 2, { steps: 4 });
    await mouse.up();
    // The scale is uneven between milestones.
    await panel.until(async () => (await panel.time()) < 0.35, 'an earlier moment');
    const slider = panel.page.getByRole('slider');
    await panel.until(
      async () => Math.abs(Number(await slider.inputValue()) - 200_000) < 20_000,
      'the thumb in the middle',
    );
  });

  it("leave Space and the arrow keys to the panel once a node's menu was clicked", async () => {
    const panel = await showLeader();
    const { keyboard } = panel.page;
    await panel.choose('n2', 'Crash n2');
    await panel.untilNow('n2 crashes');
    const step = await panel.step();
    await keyboard.press('ArrowRight');
    await panel.untilStep(step + 1);
    await keyboard.press('ArrowLeft');
    await panel.untilStep(step);
    for (const name of ['Pause', 'Play']) {
      await keyboard.press('Space');
      await panel.button(name).waitFor();
    }
    await panel.untilStatus('n2', 'crashed');
    await keyboard.press('Shift+Tab');
    assert.ok(await isFocused(panel.targets), 'The keyboard continues from the picture.');
  });

  it('leave Space and the arrow keys to the panel once they were clicked', async () => {
    const panel = await showLeader();
    const { page } = panel;
    const controls = [
      panel.button('Step back'),
      panel.button('As text'),
      page.getByRole('tab', { name: 'Branches' }),
      page.getByLabel('Speed'),
    ];
    for (const control of controls) {
      const step = await panel.step();
      await control.click();
      if ((await control.getAttribute('aria-label')) === 'Step back') await panel.untilStep(step - 1);
      // A list is open until something is chosen.
      if (await control.evaluate((element) => element.matches('select'))) await control.selectOption('0.25');
      const before = await panel.step();
      await page.keyboard.press('ArrowLeft');
      await panel.untilStep(before - 1);
      for (const name of ['Pause', 'Play']) {
        await page.keyboard.press('Space');
        await panel.button(name).waitFor();
      }
    }
  });

  it('set a partition, a link and the faults of a node by keyboard alone', async () => {
    const { button, dialog, node, press, untilNow, untilText } = await showLeader();
    await button('Partition…').press('Enter');
    await dialog.getByRole('checkbox', { name: 'n4' }).press('Space');
    await dialog.getByRole('button', { name: 'Partition' }).press('Enter');
    await untilText('Partitioned: n1 n2 n3 n5 c1 | n4');
    await button('Heal').press('Enter');
    await untilText('No link is cut');
    await button('One link…').press('Enter');
    await dialog.getByLabel('To').press('ArrowDown');
    await dialog.getByRole('button', { name: 'Cut' }).press('Enter');
    await untilText('Cut: n1 → n3.');
    await node('n2').focus();
    await press('Enter End ArrowUp Enter');
    await dialog.getByLabel('Time per message').focus();
    await press('ControlOrMeta+a 3 0 Enter');
    await untilNow('n2 slows down');
  });

  it("leave the editor its own keys while a node's menu is open", async () => {
    const panel = await showLeader();
    const { page } = panel;
    await panel.node('n3').press('Enter');
    await page.getByRole('menuitem').first().waitFor();
    await page.evaluate('window.heard = []; window.addEventListener("keydown", ({ key }) => window.heard.push(key))');
    for (const key of ['F1', 'Control+p', 't']) await page.keyboard.press(key);
    assert.deepEqual(await page.evaluate('window.heard'), ['F1', 'Control', 'p']);
  });
});
