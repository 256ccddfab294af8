import assert from 'node:assert/strict';
import type { Exported } from '../../../src/sessions/export/exports.ts';
import { createSession } from '../../harness/sessions.ts';
import { tabTo } from '../keyboard.ts';
import { simulationPanels } from './panel.ts';

const STEADY = { participants: 2, latencyMin: 10_000, latencyMax: 10_000 };

describe('the simulation panel: its forms, with a real session', () => {
  const { show, showLeader } = simulationPanels();

  it('gives a client a command, which the cluster executes', async () => {
    const panel = await showLeader();
    await panel.page.getByLabel('Command for the client').fill('set answer 42');
    await panel.page.keyboard.press('Enter');
    await panel.untilNow('c1 is told: set answer 42');
    await panel.page.getByLabel('Speed').selectOption('10');
    await panel.button('Play').click();
    await panel.page.getByRole('button', { name: /^n1, leader\. .*commit 1$/ }).waitFor();
  });

  it('lists the other commands, and sends the first one if the field is empty', async () => {
    const session = createSession('calls-under-load');
    await session.seek({ time: 400_000 });
    const panel = await show(session);
    const offered = await panel.page
      .locator('.command datalist option')
      .evaluateAll((options) => options.map((option) => option.getAttribute('value')));
    assert.deepEqual(offered.slice(0, 2), ['load 30', 'retries 0']);
    await panel.button('Change').click();
    await panel.untilNow('callers: “load 30”');
  });

  it('keeps the typed text while transactions begin by themselves', async () => {
    const session = createSession('two-phase-commit', { ...STEADY, transactionsEvery: 20_000 });
    await session.seek({ step: 3 });
    const panel = await show(session);
    const field = panel.page.locator('.command-text input');
    await panel.page.getByLabel('Send to').selectOption('p1');
    await field.fill('T77');
    await panel.page.getByLabel('Speed').selectOption('10');
    await panel.button('Play').click();
    await panel.until(async () => (await panel.step()) > 30, 'thirty steps');
    await panel.button('Pause').click();
    assert.equal(await field.inputValue(), 'T77');
  });

  it('begins a transaction, and stays accessible in every theme and in a narrow panel', async () => {
    const session = createSession('two-phase-commit', STEADY);
    await session.seek({ step: 3 });
    const panel = await show(session, { width: 320 });
    await panel.button('Begin').click();
    await panel.stepUntil(/p1in doubtup/);
    await panel.opened.expectAccessibleInThemes();
    await panel.opened.expectNoSidewaysScroll();
  });

  it('starts over with other values', async () => {
    const panel = await showLeader();
    await panel.page.getByRole('tab', { name: 'Parameters' }).click();
    await panel.page.getByLabel('Servers', { exact: true }).fill('7');
    await panel.page.getByLabel('Loss').fill('2.5');
    await panel.page.getByLabel('Latency (max)').fill('20');
    await panel.button('Apply and restart').click();
    await panel.node('n7').waitFor();
    await panel.untilStep(0);
    assert.equal(await panel.page.getByLabel('Loss').inputValue(), '2.5');
    assert.equal(await panel.page.getByLabel('Latency (max)').inputValue(), '20');
  });

  it('exports some steps by keyboard alone, and says which ones exist', async () => {
    const session = createSession('raft');
    await session.seek({ time: 400_000 });
    const exports: Exported[] = [];
    const panel = await show(session, {}, { exports });
    const { keyboard } = panel.page;
    await tabTo(panel.button('Export…'));
    await keyboard.press('Enter');
    await tabTo(panel.dialog.getByRole('radio', { name: 'Run file', exact: true }));
    for (let downs = 0; downs < 4; downs += 1) await keyboard.press('ArrowDown');
    assert.ok(await panel.dialog.getByRole('radio', { name: 'Mermaid sequence diagram' }).isChecked());
    await tabTo(panel.dialog.getByRole('radio', { name: 'Up to the cursor' }));
    await keyboard.press('ArrowDown');
    await keyboard.press('ArrowDown');
    await tabTo(panel.dialog.getByLabel('From step'));
    await keyboard.press('Control+a');
    await keyboard.type('900');
    await panel.dialog.getByText(/^Enter steps from 1 to \d+\.$/).waitFor();
    await keyboard.press('Enter');
    assert.equal(exports.length, 0);
    await keyboard.press('Control+a');
    await keyboard.type('3');
    await tabTo(panel.dialog.getByLabel('to step'));
    await keyboard.press('Control+a');
    await keyboard.type('2');
    await panel.dialog.getByText('The first step comes after the last.').waitFor();
    await keyboard.type('0');
    await keyboard.press('Enter');
    await panel.page.getByText('The diagram is open in an editor.').first().waitFor();
    assert.match(exports[0]?.text ?? '', /^# Raft, first run: steps 3 to 20, /);
    assert.ok(await panel.button('Export…').evaluate((element) => element.matches(':focus')), 'the focus goes back');
  });

  it('explains the lack of progress and the state of a node, accessibly in every theme', async () => {
    const session = createSession('raft', { seed: 3, nodes: 3 });
    await session.seek({ time: 400_000 });
    for (const node of [1, 2]) await session.act({ kind: 'crash', node });
    const { page, opened } = await show(session, { width: 320, kept: { look: { part: 'node' } } });
    await page
      .getByRole('status')
      .filter({ hasText: 'No progress: No server can reach a majority.' })
      .getByText('Restart n2 or n3.')
      .waitFor();
    await page.getByRole('button', { name: /^why\? currentTerm: / }).click();
    await page.getByRole('group', { name: 'Why it is like this' }).waitFor();
    await opened.expectAccessibleInThemes();
    await opened.expectNoSidewaysScroll();
  });
});
