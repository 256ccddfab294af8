import assert from 'node:assert/strict';
import { boardOpener } from './board.ts';
import { SHOP } from './headless.ts';

const CANCELS = {
  Escape: (page) => page.keyboard.press('Escape'),
  'a lost focus': (page) => page.evaluate(() => dispatchEvent(new Event('blur'))),
};

describe('a gesture on the whiteboard', () => {
  const show = boardOpener();

  async function open() {
    const board = await show(SHOP, undefined, false);
    const { page, desk, box, centerOf, has } = board;
    return {
      ...board,
      dotOf: (id) => centerOf(box(id).locator('.react-flow__handle-top')),
      /** Drags without releasing the button. */
      async hold(from, to) {
        await page.mouse.move(from.x, from.y);
        await page.mouse.down();
        await page.mouse.move(from.x + 4, from.y + 4);
        await page.mouse.move(to.x, to.y, { steps: 3 });
      },
      async expectNoEdit() {
        await has('users');
        assert.equal(await page.locator('.board-prompt').count(), 0);
        assert.equal(desk.text, SHOP);
      },
    };
  }

  for (const [cause, cancel] of Object.entries(CANCELS))
    it(`is canceled by ${cause}, and the next one works`, async () => {
      const { page, box, button, centerOf, dotOf, drag, has, hold, expectNoEdit } = await open();
      const [users, cache] = [await centerOf(box('users')), await centerOf(box('cache'))];
      const free = { x: users.x, y: cache.y };
      /** Cancels once the gesture shows, then goes on moving, and releases. */
      const abandon = async (sign) => {
        await page.locator(sign).waitFor({ state: 'attached' });
        await cancel(page);
        await page.locator(sign).waitFor({ state: 'detached' });
        await page.mouse.move(free.x + 20, free.y - 20, { steps: 2 });
        await page.mouse.up();
        await expectNoEdit();
      };

      await hold(await dotOf('users'), cache);
      await abandon('.react-flow__connection');
      await hold(cache, free);
      await abandon('.react-flow__node.dragging, [data-box="cache"].selected');
      assert.deepEqual(await centerOf(box('cache')), cache);
      await hold(await centerOf(button('Add: Worker')), free);
      await abandon('.board-ghost');
      await hold({ x: users.x - 70, y: cache.y }, { x: users.x + 70, y: users.y - 60 });
      await abandon('[data-box="users"].selected');

      const zone = page.locator('[data-frame="zone"]');
      const size = await zone.boundingBox();
      await zone.click({ position: { x: 30, y: 10 } });
      const corner = await centerOf(zone.locator('.react-flow__resize-control.handle.bottom.left'));
      await hold(corner, { x: corner.x - 40, y: corner.y + 20 });
      assert.notDeepEqual(await zone.boundingBox(), size);
      await cancel(page);
      await page.mouse.move(corner.x - 60, corner.y + 30);
      await page.mouse.up();
      await expectNoEdit();
      assert.deepEqual(await zone.boundingBox(), size);

      await drag(await dotOf('users'), cache);
      await has('users --> cache');
    });

  it('draws no arrow that is released outside the canvas', async () => {
    const { canvas, dotOf, drag, expectNoEdit } = await open();
    const dot = await dotOf('users');
    await drag(dot, { x: dot.x, y: (await canvas.boundingBox()).y - 10 });
    await expectNoEdit();
  });

  it('is undone with Ctrl+Z on a Russian keyboard, also from the name field', async () => {
    const { page, box, canvas, centerOf, dotOf, drag, has } = await open();
    for (const focused of [canvas, page.getByRole('combobox', { name: 'Add by name' })]) {
      await drag(await dotOf('users'), await centerOf(box('cache')));
      await has('users --> cache');
      await focused.dispatchEvent('keydown', { key: 'я', code: 'KeyZ', ctrlKey: true });
      await has('users --> cache', false);
    }
  });
});
