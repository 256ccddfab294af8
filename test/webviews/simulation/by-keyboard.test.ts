/** A learner's way through the panel without a mouse, key by key. */
import assert from 'node:assert/strict';
import { createSession } from '../../harness/sessions.ts';
import { isFocused, tabTo } from '../keyboard.ts';
import { guideOf } from './guides.ts';
import { simulationPanels } from './panel.ts';

describe('the simulation panel: by keyboard alone', () => {
  const { show, showLeader } = simulationPanels();

  it('loses a write with 19 keys', async () => {
    const { type, parameters, steps } = guideOf('cap');
    const session = createSession(type, parameters);
    await session.seek({ time: 1_000_000 });
    const panel = await show(session, { kept: { look: { tools: false, speed: 10 } } }, { guide: steps });
    let pressed = 0;
    const press = async (keys: string): Promise<void> => {
      for (const key of keys.split(' ')) {
        await panel.page.keyboard.press(key);
        pressed += 1;
      }
    };
    const next = async (title: string): Promise<void> => {
      await press('n');
      await panel.page.getByRole('region', { name: title, exact: true }).waitFor();
    };
    await next('Break the network');
    await press('c Tab Space Enter');
    await panel.untilNow('Partition: {s2, s3, c2, c3} and {s1, c1}');
    await press('s Enter Escape');
    await panel.untilNow('c1 is told: write x 1');
    await next('A write on the cut-off side');
    await next('A second leader');
    await press('s Shift+Tab ArrowDown Tab Enter Escape');
    await next('Heal the network');
    await press('h');
    await next('Only one history');
    await panel.untilNow('s1 drops x = 1');
    assert.equal(pressed, 19);
  });

  it("moves to a node's state, and reads it out", async () => {
    const panel = await showLeader({ kept: { look: { tools: false } } });
    await tabTo(panel.node('n1'));
    await panel.page.keyboard.press('ArrowRight');
    for (const key of ['Enter', 'End', 'Enter']) await panel.page.keyboard.press(key);
    const state = panel.page.getByRole('group', { name: /^State of n2. role: follower, currentTerm: 1, / });
    await state.waitFor();
    assert.ok(await isFocused(state));
  });

  it('returns to the node after its menu and its dialog, and continues from there', async () => {
    const panel = await showLeader();
    const { keyboard } = panel.page;
    await tabTo(panel.node('n1'));
    for (const key of ['Enter', 'ArrowDown', 'ArrowDown', 'Enter']) await keyboard.press(key);
    await panel.dialog.getByRole('heading', { name: 'Faults on n1' }).waitFor();
    await keyboard.press('Escape');
    assert.ok(await isFocused(panel.node('n1')), 'after the dialog');
    await keyboard.press('ArrowRight');
    for (const key of ['Enter', 'Enter']) await keyboard.press(key);
    await panel.untilNow('n2 crashes');
    assert.ok(await isFocused(panel.node('n2')), 'after the menu');
    await keyboard.press('ArrowRight');
    assert.ok(await isFocused(panel.node('n3')), 'the next node');
  });

  it('stays in the picture when the focused message is gone', async () => {
    const panel = await showLeader();
    await panel.stepUntil(/heartbeat/);
    await panel.messages.last().focus();
    for (const key of ['Enter', 'Enter']) await panel.page.keyboard.press(key);
    await panel.untilNow(/^Dropped: /);
    assert.ok(await isFocused(panel.page.locator('.stage-picture')));
  });
});
