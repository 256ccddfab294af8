// @tag second-half
import assert from 'node:assert/strict';
import type { SimulationSubject } from '#hosts/vscode/panels/simulation/subject.ts';
import { createSession, restoreSession } from '#harness/sessions.ts';
import { simulationPanel } from '#hosts/vscode/panels/simulation/kind.ts';
import { until } from '#harness/until.ts';
import { createFake } from '../hosts/vscode/fake.ts';
import { isFocused, useByKeyboard } from './keyboard.ts';
import { frames } from './panels.ts';
import { sessionAt, simulationPanels, type Panel } from './simulation/panel.ts';

describe('a simulation beside another one, in its panel', () => {
  const { show, showLeader, showModel } = simulationPanels();

  /** Two panels that stay in sync, as a window would open them. */
  async function pair(): Promise<readonly [Panel, Panel]> {
    const panels: Panel[] = [];
    const open = async (subject: SimulationSubject): Promise<void> => {
      const content = await kind.open(subject, undefined, {});
      const panel = await showModel(content, { width: 640 });
      content.onDidChange(() => void panel.opened.pushState());
      panels.push(panel);
    };
    const runService = { begin: createSession, restore: restoreSession };
    const services = { vscode: createFake().vscode, searchScript: '', linkBase: 'vscode://x', runService, open };
    const kind = simulationPanel(services);
    await open({ found: { headline: 'A run.', details: [], session: (await sessionAt(400_000, 'raft')).save() } });
    for (const name of ['Same faults in…', /^Multi-Paxos/]) await panels[0]!.button(name).click();
    await panels[0]!.button(/^Keep in sync with/).waitFor();
    return [panels[0]!, panels[1]!];
  }

  it('is chosen by keyboard alone, and the focus returns', async () => {
    const opened: unknown[] = [];
    const { button, dialog, press } = await show(await sessionAt(400_000, 'two-phase-commit'), {}, { opened });
    await button('Same faults in…').press('Enter');
    await useByKeyboard(button(/^Paxos Commit/));
    await until(() => opened[0], 'it is opened');
    assert.ok(await isFocused(button('Same faults in…')));
    await press('Enter');
    await dialog.waitFor();
    await press('Escape');
    await dialog.waitFor({ state: 'detached' });
    assert.deepEqual(opened, ['paxos-commit']);
  });

  it('follows a playing one, and leads as soon as it plays itself', async () => {
    const [first, second] = await pair();
    await first.button('Play').click();
    await until(async () => (await second.time()) > 0.45, 'the second goes along');
    await second.button('Play').click();
    await first.button('Play').waitFor();
    const before = await first.time();
    await until(async () => (await first.time()) > before + 0.05, 'the first goes along');
    await second.button('Pause').click();
    await until(async () => (await first.time()) === (await second.time()), 'both stand at the same moment');
    await frames(second.page, 10);
    assert.equal(await first.time(), await second.time());
  });

  it('follows steps and faults of the other one', async () => {
    const [first, second] = await pair();
    await first.stepBy(1);
    await until(async () => (await second.time()) === (await first.time()), 'the second follows');
    await second.choose('s2', 'Crash s2');
    await first.untilStatus('n2', 'crashed');
  });

  it('is accessible in every theme, and fits a narrow window', async () => {
    const titles = ['A simulation with a rather long name, as they are given in topics', 'Another one'];
    const companions = { titles, inTime: true, leads: false, remark: null };
    const { audit, button } = await showLeader({ width: 320 }, { companions });
    await audit();
    await button('Same faults in…').click();
    await button(/^Multi-Paxos/).waitFor();
    await audit('dialog');
  });
});
