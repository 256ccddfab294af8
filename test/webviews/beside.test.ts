import assert from 'node:assert/strict';
import { simulationContract, type CompanionsView } from '../../src/contract/simulation.ts';
import { createSession, restoreSession, type Session } from '../harness/sessions.ts';
import {
  simulationPanel,
  type SimulationPanelServices,
  type SimulationSubject,
} from '../../src/vscode/panels/simulation.ts';
import { until } from '../harness/until.ts';
import { createFake } from '../vscode/fake.ts';
import { tabTo } from './keyboard.ts';
import type { PanelPage } from './panel-page.ts';
import { frames, panelOpener } from './panels.ts';
import { modelOf } from './simulation-model.ts';

const BESIDE: CompanionsView = { titles: ['Multi-Paxos: same faults'], inTime: true, leads: false, remark: null };

describe('a simulation beside another one, in its panel', () => {
  const open = panelOpener();

  interface Shown {
    readonly session?: Session;
    readonly width?: number;
    readonly opened?: unknown[];
    readonly companions?: CompanionsView;
  }

  async function show({ session = createSession('raft'), width = 1280, opened = [], companions }: Shown = {}) {
    await session.seek({ time: 400_000 });
    return open({
      panel: 'simulation',
      contract: simulationContract,
      model: modelOf(session, { opened, companions: companions ?? null }),
      width,
      theme: 'dark',
    });
  }

  /** Two panels that stay in sync, as a window would open them. */
  async function pair(): Promise<readonly [PanelPage, PanelPage]> {
    const pages: PanelPage[] = [];
    const show = async (subject: SimulationSubject): Promise<void> => {
      const content = await kind.open(subject, undefined, {} as never);
      const page = await open({
        panel: 'simulation',
        contract: simulationContract,
        model: content,
        width: 640,
        reducedMotion: false,
      });
      content.onDidChange(() => void page.pushState());
      pages.push(page);
    };
    const services = {
      vscode: createFake().vscode,
      searchScript: '',
      linkBase: 'vscode://x',
      runService: { begin: createSession, restore: restoreSession },
      choose: async () => undefined,
      open: show,
    };
    const kind = simulationPanel(services as unknown as SimulationPanelServices);
    const session = createSession('raft');
    await session.seek({ time: 400_000 });
    await show({ found: { headline: 'A run.', details: [], session: session.save() } });
    await pages[0]!.page.getByRole('button', { name: 'Same faults in…' }).click();
    await pages[0]!.page.getByRole('button', { name: /^Multi-Paxos/ }).click();
    await pages[0]!.page.getByRole('button', { name: /^Keep in time with/ }).waitFor();
    return [pages[0]!, pages[1]!];
  }

  const time = async ({ page }: PanelPage) => Number.parseFloat((await page.locator('.moment').textContent()) ?? '');

  it('is chosen by keyboard alone, and the focus returns', async () => {
    const opened: unknown[] = [];
    const { page } = await show({ session: createSession('two-phase-commit'), opened });
    const button = page.getByRole('button', { name: 'Same faults in…' });
    await button.focus();
    await page.keyboard.press('Enter');
    await tabTo(page.getByRole('dialog').getByRole('button', { name: /^Paxos Commit/ }));
    await page.keyboard.press('Enter');
    await until(async () => opened.length > 0, 'it is opened');
    assert.deepEqual(opened, ['paxos-commit']);
    assert.ok(await button.evaluate((element) => element.matches(':focus')));
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.equal(opened.length, 1);
  });

  it('follows a playing one, and leads as soon as it plays itself', async () => {
    const [first, second] = await pair();
    const button = ({ page }: PanelPage, name: string) => page.getByRole('button', { name, exact: true });
    await button(first, 'Play').click();
    await until(async () => (await time(second)) > 0.45, 'the second goes along');
    await button(second, 'Play').click();
    await button(first, 'Play').waitFor();
    const before = await time(first);
    await until(async () => (await time(first)) > before + 0.05, 'the first goes along');
    await button(second, 'Pause').click();
    await until(async () => (await time(first)) === (await time(second)), 'both stand at the same moment');
    await frames(second.page, 10);
    assert.equal(await time(first), await time(second));
  });

  it('follows steps and faults of the other one', async () => {
    const [first, second] = await pair();
    await first.page.getByRole('button', { name: 'Step forward' }).click();
    await until(
      async () => (await time(second)) === (await time(first)) && (await time(first)) > 0.4,
      'the second follows',
    );
    await second.page.getByRole('button', { name: /^s2, / }).click();
    await second.page.getByRole('menuitem', { name: 'Crash s2' }).click();
    await first.page.getByRole('button', { name: /^n2, .*crashed/ }).waitFor();
  });

  it('is accessible in every theme, and fits a narrow window', async () => {
    const panel = await show({
      width: 320,
      companions: {
        ...BESIDE,
        titles: ['A simulation with a rather long name, as they are given in topics', 'Another one'],
      },
    });
    await panel.expectAccessibleInThemes();
    await panel.expectNoSidewaysScroll();
    await panel.page.getByRole('button', { name: 'Same faults in…' }).click();
    await panel.page.getByRole('button', { name: /^Multi-Paxos/ }).waitFor();
    await panel.expectAccessibleInThemes('dialog');
    await panel.expectNoSidewaysScroll();
  });
});
