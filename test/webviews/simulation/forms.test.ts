// @tag second-half
import assert from 'node:assert/strict';
import { tabTo, useByKeyboard, isFocused } from '../keyboard.ts';
import { sessionAt, simulationPanels } from './panel.ts';

const STEADY = { participants: 2, latencyMin: 10_000, latencyMax: 10_000 };

describe('the simulation panel: its forms, with a real session', () => {
  const { show, showLeader } = simulationPanels();

  it('lists the other commands, and sends the first one if the field is empty', async () => {
    const { page, button, untilNow } = await show(await sessionAt(400_000, 'calls-under-load'));
    const offered = (index: number) => page.locator('.command datalist option').nth(index).getAttribute('value');
    assert.deepEqual([await offered(0), await offered(1)], ['load 30', 'retries 0']);
    await button('Change').click();
    await untilNow('The load is now 30 req/s');
  });

  it('keeps the typed text while transactions begin by themselves', async () => {
    const panel = await show(await sessionAt(1, 'two-phase-commit', { ...STEADY, transactionsEvery: 20_000 }));
    const field = panel.page.locator('.command-text input');
    await panel.page.getByLabel('Send to').selectOption('p1');
    await field.fill('T77');
    await panel.play(10);
    await panel.until(async () => (await panel.step()) > 30, 'thirty steps');
    await panel.button('Pause').click();
    assert.equal(await field.inputValue(), 'T77');
  });

  it('begins a transaction, and stays accessible in every theme and in a narrow panel', async () => {
    const panel = await show(await sessionAt(1, 'two-phase-commit', STEADY), { width: 320 });
    await panel.button('Begin').click();
    await panel.stepUntil(/p1in doubtup/);
    await panel.audit();
  });

  it('starts over with other values, and shows them', async () => {
    const { page, tab, button, node, untilStep } = await showLeader();
    await tab('Parameters');
    await page.getByLabel('Servers', { exact: true }).fill('7');
    await page.getByLabel('Loss').fill('2.5');
    await button('Apply and restart').click();
    await node('n7').waitFor();
    await untilStep(0);
    assert.equal(await page.getByLabel('Loss').inputValue(), '2.5');
  });

  it('exports some steps by keyboard alone, and the focus returns', async () => {
    const opened: unknown[] = [];
    const { button, dialog, press, sees } = await showLeader({}, { opened });
    await useByKeyboard(button('Export…'));
    await tabTo(dialog.getByRole('radio', { name: 'Run file', exact: true }));
    await press('ArrowDown ArrowDown ArrowDown ArrowDown');
    await tabTo(dialog.getByRole('radio', { name: 'Up to the cursor' }));
    await press('ArrowDown ArrowDown');
    await tabTo(dialog.getByLabel('From step'));
    await press('Control+a 3 Tab Control+a 2 0 Enter');
    await sees('The diagram is open in an editor.');
    assert.match(String(opened[0]), /^# Raft, first run: steps 3 to 20, /);
    assert.ok(await isFocused(button('Export…')));
  });

  it('explains the lack of progress and the state of a node, accessibly in every theme', async () => {
    const session = await sessionAt(400_000, 'raft', { seed: 3, nodes: 3 });
    for (const node of [1, 2]) await session.act({ kind: 'crash', node });
    const { page, button, audit } = await show(session, { width: 320, kept: { look: { part: 'node' } } });
    await page.getByRole('status').getByText('Restart n2 or n3.').waitFor();
    await button(/^why\? currentTerm: /).click();
    await page.getByRole('group', { name: 'How it got this value' }).waitFor();
    await audit();
  });
});
