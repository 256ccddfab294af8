// @tag second-half
import assert from 'node:assert/strict';
import type { Frame } from 'playwright-core';
import type { Workbench } from '#harness/workbench.ts';
import { waitForPanel, openSimulation, press, showDetails } from './learner.ts';
import { windowSharer } from './shared-window.ts';

const shareWindow = windowSharer();

const [RAFT, MULTI_PAXOS] = ['Three servers', 'Multi-Paxos: same faults'];

describe('two simulations side by side in a window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await shareWindow();
  });

  const moment = (frame: Frame) => frame.locator('.moment').innerText();
  const shows = (frame: Frame, time: string) => frame.locator('.moment', { hasText: time }).waitFor();

  it('are opened from one run, and show the same moments under the same faults', async () => {
    const raft = await openSimulation(workbench, RAFT);
    await showDetails(raft);
    await press(raft, 'Step forward', 5);
    await raft.getByRole('button', { name: 'Same faults in…' }).click();
    await raft.getByRole('button', { name: /^Multi-Paxos/ }).click();
    const paxos = await waitForPanel(workbench, MULTI_PAXOS);
    await paxos.getByRole('heading', { name: 'The same faults as in “Three servers”' }).waitFor();
    assert.equal(await moment(paxos), await moment(raft));
    await press(raft, 'Step forward', 8);
    await shows(paxos, await moment(raft));
    await paxos.locator('.network-node', { hasText: 's2' }).click();
    await paxos.getByRole('menuitem', { name: 'Crash s2' }).click();
    await raft.locator('.network-node[data-status=crashed]', { hasText: 'n2' }).waitFor();
    // The crash is a step, too. If it arrived later, it would count as the answer to the first click.
    await paxos.locator('.network-node[data-status=crashed]', { hasText: 's2' }).waitFor();
    await press(paxos, 'Step forward', 4);
    await shows(raft, await moment(paxos));
  });

  it('are restored after a reload of the window, and in sync again', async () => {
    const before = await moment(await waitForPanel(workbench, MULTI_PAXOS));
    await workbench.reload();
    const [raft, paxos] = [await waitForPanel(workbench, RAFT), await waitForPanel(workbench, MULTI_PAXOS)];
    assert.deepEqual([await moment(raft), await moment(paxos)], [before, before]);
    await raft.getByRole('button', { name: `Keep in sync with “${MULTI_PAXOS}”`, pressed: true }).waitFor();
    await press(raft, 'Step forward', 6);
    await shows(paxos, await moment(raft));
  });

  it('are independent once one is closed', async () => {
    const raft = await waitForPanel(workbench, RAFT);
    await workbench.page.getByRole('tab', { name: MULTI_PAXOS }).click();
    await workbench.command('View: Close Editor');
    await raft.getByRole('button', { name: /^Keep in sync with/ }).waitFor({ state: 'detached' });
    await press(raft, 'Step forward', 1);
  });
});
