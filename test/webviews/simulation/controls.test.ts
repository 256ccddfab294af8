/** Every control of the panel that other tests don't use both by mouse and by keyboard. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { isFocused } from '../keyboard.ts';
import { simulationPanels, type Panel } from './panel.ts';

const WAYS = {
  mouse: (control: Locator) => control.click(),
  keyboard: async (control: Locator) => {
    await control.focus();
    await control.page().keyboard.press('Enter');
  },
};
type Way = keyof typeof WAYS;

/** Controls to use one after the other. Each changes something visible. */
interface Sequence {
  readonly buttons: readonly (string | RegExp)[];
  readonly seen: (panel: Panel) => Promise<unknown>;
}

const dialogs = ({ dialog }: Panel) => dialog.count();
const diagram = ({ page }: Panel) =>
  page.locator('.space-time-canvas').evaluate((canvas) => (canvas as HTMLCanvasElement).toDataURL());
const statusOf = (node: string) => (panel: Panel) => panel.node(node).getAttribute('aria-label');

const WHOLE: readonly Sequence[] = [
  {
    buttons: ['As text', 'As text'],
    seen: async ({ page }) =>
      (await page.getByRole('region', { name: 'The picture as text' }).boundingBox())!.width > 1,
  },
  {
    buttons: ['Predict first', 'Predict first'],
    seen: ({ page }) => page.getByRole('region', { name: 'Predict first' }).count(),
  },
  { buttons: ['Keys and signs', 'Close'], seen: dialogs },
  { buttons: ['Export…', 'Cancel'], seen: dialogs },
  { buttons: ['Same faults in…', 'Cancel'], seen: dialogs },
  { buttons: ['Partition…', 'Cancel'], seen: dialogs },
  { buttons: ['One link…', 'Cancel'], seen: dialogs },
  {
    // By keyboard, a dialog asks for the sides.
    buttons: ['Cut', /^(Stop drawing|Cancel)$/],
    seen: ({ page }) => page.locator('dialog').or(page.getByText('Drag a line between the nodes')).count(),
  },
  {
    buttons: [
      'Step back',
      'Step forward',
      'Go to the start',
      'Go to the latest step',
      'Previous such event',
      'Next such event',
    ],
    seen: (panel) => panel.step(),
  },
  { buttons: ['Play', 'Pause'], seen: (panel) => panel.button('Pause').count() },
  { buttons: ['Send'], seen: ({ page }) => page.locator('.now-title').textContent() },
  {
    buttons: [/^Election Safety/],
    seen: ({ page }) => page.getByRole('tab', { name: 'Properties', selected: true }).count(),
  },
];

const NODE_PART: readonly Sequence[] = [
  { buttons: ['Pause', 'Resume', 'Crash', 'Restart'], seen: statusOf('n2') },
  { buttons: ['Let the election timer fire now'], seen: ({ now }) => now.textContent() },
  { buttons: ['More faults…', 'Close'], seen: dialogs },
  {
    buttons: [/^why\? role: /, /^why\? role: /],
    seen: ({ page }) => page.getByRole('group', { name: 'Why it is like this' }).count(),
  },
];

const DIAGRAM: readonly Sequence[] = [
  {
    buttons: ['Both', 'Network', 'Space-time'],
    seen: ({ page }) =>
      page.evaluate(() => ['.stage', '.space-time'].map((part) => document.querySelector(part) !== null).join()),
  },
  {
    buttons: ['Zoom in', 'Zoom out', 'Fit', 'Now', 'Past and future', 'Past and future', 'Time down', 'Time right'],
    seen: diagram,
  },
  { buttons: ['Save picture…', 'Cancel'], seen: dialogs },
];

describe('the simulation panel: its controls', () => {
  const { showLeader } = simulationPanels();

  async function work(panel: Panel, way: Way, sequences: readonly Sequence[]): Promise<void> {
    for (const { buttons, seen } of sequences) {
      for (const name of buttons) {
        const before = await seen(panel);
        await WAYS[way](panel.page.getByRole('button', { name, exact: true }).last());
        await panel.until(async () => (await seen(panel)) !== before, `${String(name)} does something by ${way}`);
      }
    }
  }

  for (const way of Object.keys(WAYS) as Way[]) {
    it(`work by ${way}`, async () => {
      const panel = await showLeader();
      await work(panel, way, WHOLE);
      await panel.choose('n2', 'Show its state');
      await work(panel, way, NODE_PART);
      await work(panel, way, [
        { buttons: ['Space-time'], seen: ({ page }) => page.locator('.space-time').count() },
        ...DIAGRAM,
      ]);
    });
  }

  it('can all be reached by Tab, and by arrow keys if several share a tab stop', async () => {
    const panel = await showLeader();
    const { page } = panel;
    await page.evaluate(() =>
      document.addEventListener('focusin', ({ target }) => (target as Element).setAttribute('data-reached', '')),
    );
    const reached = page.locator('[data-reached]');
    for (let count = -1, still = 0; still < 3; still = (await reached.count()) === count ? still + 1 : 0) {
      count = await reached.count();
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
    await panel.button('Partition…').focus();
    await page.keyboard.press('ArrowRight');
    assert.ok(await panel.button('Cut').evaluate((button) => button.matches(':focus')));
    await page.getByRole('tab', { selected: true }).focus();
    await page.keyboard.press('ArrowRight');
    await page.getByRole('tab', { name: 'Node', selected: true }).waitFor();
    for (const list of await page.locator('select:visible').all()) {
      const before = await list.inputValue();
      await list.focus();
      await page.keyboard.press('ArrowDown');
      if ((await list.locator('option').count()) > 1)
        assert.notEqual(
          await list.inputValue(),
          before,
          await list.evaluate((element) => element.outerHTML.slice(0, 120)),
        );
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
    await panel.until(async () => Math.abs((await panel.time()) - 0.2) < 0.02, 'the middle of the run');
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
    assert.match((await panel.node('n2').getAttribute('aria-label')) ?? '', /crashed/);
    await keyboard.press('Tab');
    assert.ok(await isFocused(panel.node('n2')), 'Tab leads back to the node');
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
    const panel = await showLeader();
    const { keyboard } = panel.page;
    const press = async (control: Locator, key = 'Enter'): Promise<void> => {
      await control.focus();
      await keyboard.press(key);
    };
    await press(panel.button('Partition…'));
    await press(panel.dialog.getByRole('checkbox', { name: 'n4' }), 'Space');
    await press(panel.dialog.getByRole('button', { name: 'Partition' }));
    await panel.until(async () => (await panel.asText()).includes('Partitioned: n1 n2 n3 n5 c1 | n4'), 'the partition');
    await press(panel.button('Heal'));
    await panel.until(async () => (await panel.asText()).includes('No link is cut'), 'healing');
    await press(panel.button('One link…'));
    await press(panel.dialog.getByLabel('To'), 'ArrowDown');
    await press(panel.dialog.getByRole('button', { name: 'Cut' }));
    await panel.until(async () => (await panel.asText()).includes('Cut: n1 → n3.'), 'the cut');
    await press(panel.node('n2'));
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await keyboard.press(key);
    await panel.dialog.getByLabel('Time per message').focus();
    await keyboard.press('ControlOrMeta+a');
    await keyboard.type('30');
    await keyboard.press('Enter');
    await panel.untilNow('n2 slows down');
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
