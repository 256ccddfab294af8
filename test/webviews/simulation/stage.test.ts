import assert from 'node:assert/strict';
import { createSession } from '../../harness/sessions.ts';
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
    const message = panel.messages.last();
    const card = panel.page.locator('.stage [role=tooltip]');
    await message.hover();
    await card.getByText('heartbeat').waitFor();
    await card.getByText('leaderCommit').waitFor();
    await panel.page.mouse.move(0, 0);
    await card.waitFor({ state: 'hidden' });
    await message.focus();
    await card.getByText('leaderCommit').waitFor();
    assert.match((await message.getAttribute('aria-description')) ?? '', /leaderCommit: 0/);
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
    await panel.page.getByRole('button', { name: /^n5, down, crashed/ }).waitFor();
    assert.ok((await panel.time()) > time);
  });
});
