/** A learner's way through the panel without a mouse, key by key. */
import assert from 'node:assert/strict';
import { isFocused, tabTo } from '../keyboard.ts';
import { holdFrames } from '../panels.ts';
import { sessionAt, simulationPanels } from './panel.ts';

describe('the simulation panel: by keyboard alone', () => {
  const { show, showLeader } = simulationPanels();

  it('cuts off a leader, writes to it, and heals the network', async () => {
    const session = await sessionAt(1_000_000, 'replicated-store');
    const { page, press, until } = await show(session, { kept: { look: { tools: false } } });
    // The run plays on, and its sentence skips what there is no time to read.
    const cut = page.locator('[data-gap][data-on]').first();
    await press('c Tab Space Enter');
    await cut.waitFor();
    await press('s Enter Escape');
    const told = async () => (await session.snapshot()).elements.operations.some(({ result }) => result !== null);
    await until(told, 'c1 has its answer');
    await press('h');
    await cut.waitFor({ state: 'detached' });
  });

  it('changes the speed with a bracket that needs AltGr, which Windows reports as Ctrl with Alt', async () => {
    const { page, press } = await showLeader();
    const speed = () => page.getByLabel('Speed', { exact: true }).inputValue();
    const atFirst = await speed();
    const altGr = process.platform === 'darwin' ? 'Alt' : 'Control+Alt';
    await press(`Meta+] ${altGr}+]`);
    assert.notEqual(await speed(), atFirst);
    await press(`${altGr}+[`);
    assert.equal(await speed(), atFirst);
  });

  it('puts the keys after “s” into the command, also before the next frame', async () => {
    const { page, press } = await showLeader({ kept: { look: { tools: false } } });
    await holdFrames(page);
    await press('s s e t');
    assert.equal(await page.locator('.command input').inputValue(), 'set');
  });

  it("moves to a node's state, and reads it out", async () => {
    const { page, node, press } = await showLeader({ kept: { look: { tools: false } } });
    await tabTo(node('n1'));
    await press('ArrowRight Enter End Enter');
    assert.ok(await isFocused(page.getByRole('group', { name: /^State of n2. role: follower, currentTerm: 1, / })));
  });

  it('returns to the node after its menu and its dialog, and continues from there', async () => {
    const { node, press, sees, untilNow } = await showLeader();
    await tabTo(node('n1'));
    await press('Enter End ArrowUp Enter');
    await sees('Faults on n1');
    await press('Escape');
    assert.ok(await isFocused(node('n1')), 'after the dialog');
    await press('ArrowRight Enter Enter');
    await untilNow('n2 crashes');
    assert.ok(await isFocused(node('n2')), 'after the menu');
    await press('ArrowRight');
    assert.ok(await isFocused(node('n3')), 'the next node');
  });

  it('stays in the picture when the focused message is gone', async () => {
    const { messages, targets, press, stepUntil, untilNow } = await showLeader();
    await stepUntil(/heartbeat/);
    await messages.last().focus();
    await press('Enter Enter');
    await untilNow(/^A message from .* is dropped/);
    assert.ok(await isFocused(targets));
  });

  it('delays a message from the picture and from the list, and returns there', async () => {
    const { messages, targets, dialog, button, press, tab, stepUntil, until, untilNow } = await showLeader();
    await stepUntil(/heartbeat.*heartbeat/);
    await messages.first().focus();
    await press('Enter ArrowDown ArrowDown Enter');
    await dialog.waitFor();
    await press('Tab 5');
    assert.equal(await dialog.getByLabel('Delay by').inputValue(), '5');
    await press('Enter');
    await untilNow(/^A message from .* is delayed/);
    await until(() => isFocused(targets), 'the focus is back in the picture');
    await tab('Messages');
    const delay = button(/^Delay heartbeat/).last();
    await delay.press('Enter');
    await dialog.waitFor();
    await press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await until(() => isFocused(delay), 'the focus is back in the list');
  });
});
