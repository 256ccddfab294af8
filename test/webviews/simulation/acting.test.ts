// @tag second-half
import assert from 'node:assert/strict';
import { createSession } from '#harness/sessions.ts';
import { isFocused } from '../keyboard.ts';
import { simulationPanels } from './panel.ts';

describe('the simulation panel: acting on nodes and messages', () => {
  const { show, showLeader } = simulationPanels();

  it('gives up drawing on Escape, wherever the focus is', async () => {
    const panel = await showLeader();
    await panel.button('Cut').click();
    await panel.button('Stop drawing').waitFor();
    await panel.page.keyboard.press('Escape');
    await panel.button('Cut').waitFor();
  });

  it("shows a message's content when the pointer or the focus is on it", async () => {
    const panel = await showLeader();
    await panel.stepUntil(/heartbeat/);
    await panel.page.locator('.message-wire[data-message] circle').last().hover({ force: true });
    await panel.page.getByTitle(/heartbeat.*leaderCommit: 0/s).waitFor();
    await panel.node('n1').press('End');
    const message = panel.messages.last();
    assert.match(await message.innerText(), /heartbeat.*leaderCommit: 0/s);
    assert.ok((await message.boundingBox())!.width > 100);
    assert.match((await message.getAttribute('aria-description')) ?? '', /leaderCommit: 0/);
  });

  it('keeps the focus in the picture when its message arrives', async () => {
    const panel = await showLeader();
    await panel.stepUntil(/heartbeat/);
    await panel.messages.first().focus();
    const step = await panel.step();
    await panel.press('. '.repeat(12).trim());
    await panel.untilStep(step + 12);
    assert.ok(await isFocused(panel.targets));
  });

  it('partitions the nodes along a line that is drawn between them', async () => {
    const { page, button, untilText } = await showLeader();
    await button('Cut').click();
    const { x, y, width, height } = (await page.locator('.network-node[data-node="0"]').boundingBox())!;
    await page.mouse.move(x - width, y + height + 4);
    await page.mouse.down();
    await page.mouse.move(x + 2 * width, y + height + 4);
    await page.mouse.up();
    await untilText('Partitioned: n1 c1 | n2 n3 n4 n5');
  });

  it('draws every message of a large cluster while playing', async () => {
    const session = createSession('raft', { nodes: 48 });
    await session.seek({ time: 2_000_000 });
    const panel = await show(session);
    await panel.page.evaluate(`{
      const seen = (window.seen = new Set());
      const look = () => {
        for (const { dataset } of document.querySelectorAll('[data-message]')) seen.add(dataset.message);
        requestAnimationFrame(look);
      };
      look();
    }`);
    await panel.button('Play').click();
    // A leader writes to 47 others at once.
    await panel.until(
      async () => (await panel.page.evaluate<number>('window.seen.size')) >= 94,
      'it has written to all',
    );
    await panel.button('Pause').click();
    await panel.until(async () => {
      const { messages } = await session.snapshot();
      return (await panel.messages.count()) === messages.length;
    }, 'all messages are drawn');
  });

  it('acts at the shown moment while playing', async () => {
    const panel = await showLeader();
    const time = await panel.time();
    await panel.play(0.1);
    await panel.until(async () => (await panel.time()) > time, 'time passes');
    await panel.choose('n5', 'Crash n5');
    // The run plays on, so the step's text may be gone already.
    await panel.page.locator('.network-node[data-status=crashed]', { hasText: 'n5' }).waitFor();
    assert.ok((await panel.time()) > time);
  });
});
