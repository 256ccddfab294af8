import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { simulationContract } from '../../src/contract/simulation.ts';
import { Throttle } from '../../src/contract/throttle.ts';
import { sceneOf } from '../../src/scenario/compile/compile.ts';
import { sceneView } from '../../src/scenario/moments.ts';
import { sessionOf } from '../../src/scenario/session.ts';
import { carryOut } from '../../src/scenario/trial.ts';
import { createSession, restoreSession, type Session } from '../harness/sessions.ts';
import { until } from '../harness/until.ts';
import type { PanelOptions, PanelPage } from './panel-page.ts';
import { frames, panelOpener } from './panels.ts';
import { modelOf, type ModelOptions } from './simulation-model.ts';

type View = Partial<
  Pick<PanelOptions<typeof simulationContract>, 'theme' | 'width' | 'height' | 'reducedMotion' | 'kept'>
>;

const yieldToEventLoop = async (): Promise<void> => setImmediate();

/** Servers vote for everybody who asks. With these faults, that shows after a second. */
const VOTES_FOR_ALL = { flaw: 3, faults: 3, thinkTime: 20_000, clients: 2, seed: 3 };

/** Two changes of membership at once, as far as the scenario goes, at its first violation or another moment. */
function twoChanges() {
  const scene = sceneOf(
    readFileSync(new URL('../../exercises/core/topics/raft/scenarios/two-changes.dsim', import.meta.url), 'utf8'),
  );
  const run = carryOut(scene, scene.seeds.first);
  return {
    session: restoreSession(sessionOf(scene, scene.seeds.first, run), yieldToEventLoop),
    scene: sceneView(scene, run),
  };
}

describe('violations in the simulation panel', () => {
  const open = panelOpener();

  async function show(session: Session, view: View = {}, options?: ModelOptions): Promise<PanelPage> {
    const panel = await open({
      panel: 'simulation',
      contract: simulationContract,
      model: modelOf(session, options),
      width: 1280,
      theme: 'dark',
      ...view,
    });
    const throttle = new Throttle(50, () => void panel.pushState());
    session.onJobChange(() => throttle.trigger());
    return panel;
  }

  /** The scenario of two changes, at the violation of One Change at a Time. */
  async function showTwoChanges(view: View = {}, violation = 0) {
    const { session, scene } = twoChanges();
    const { violations } = await session.snapshot();
    await session.seek({ step: violations[violation]!.step });
    return { panel: await show(session, view, { scene }), session, violations };
  }

  const lights = ({ page }: PanelPage) => page.getByRole('list', { name: 'Properties' });
  const card = ({ page }: PanelPage) => page.getByRole('region', { name: 'Violation', exact: true });
  const report = ({ page }: PanelPage) => page.getByRole('region', { name: 'What would have prevented it' });
  const stepOf = async ({ page }: PanelPage) =>
    Number(
      /step (\d+)\./.exec((await page.getByRole('region', { name: 'The picture as text' }).textContent()) ?? '')?.[1],
    );

  async function untilStep(panel: PanelPage, step: number): Promise<void> {
    await until(
      async () => (await stepOf(panel)) === step,
      async () => `step ${step}, it is at ${await stepOf(panel)}`,
    );
  }

  describe('lights', () => {
    for (const [width, theme] of [
      [320, 'light'],
      [320, 'hc-light'],
      [1280, 'hc-dark'],
      [2560, 'dark'],
    ] as const) {
      it(`fit at ${width} pixels, with their meanings: ${theme}`, async () => {
        const { panel } = await showTwoChanges({ width, theme });
        await lights(panel).getByRole('button').last().focus();
        await panel.expectNoSidewaysScroll();
        const boxes = await Promise.all(
          (await lights(panel).getByRole('button').all()).map((light) => light.boundingBox()),
        );
        for (const box of boxes) assert.ok(box && box.x >= 0 && box.x + box.width <= width);
        for (const [place, one] of boxes.entries()) {
          for (const other of boxes.slice(place + 1))
            assert.ok(one!.x + one!.width <= other!.x || one!.y + one!.height <= other!.y, 'two lights overlap');
        }
        await panel.expectAccessible();
      });
    }
  });

  describe('playing', () => {
    /** Shortly before the first violation, which nobody has reached yet. */
    async function showBefore(view: View = {}): Promise<{ panel: PanelPage; step: number }> {
      const ahead = createSession('raft', VOTES_FOR_ALL);
      await ahead.seek({ time: 2_000_000 });
      const [violation] = (await ahead.snapshot()).violations;
      assert.ok(violation);
      const session = createSession('raft', VOTES_FOR_ALL);
      await session.seek({ step: violation.step - 12 });
      return { panel: await show(session, view), step: violation.step };
    }

    async function assertStopped(panel: PanelPage, step: number): Promise<void> {
      await card(panel).waitFor({ timeout: 15_000 });
      await panel.page.getByRole('button', { name: 'Play', exact: true }).waitFor();
      await untilStep(panel, step);
      await frames(panel.page, 20);
      assert.equal(await stepOf(panel), step);
    }

    it('stops at a violation however fast it is: the space bar, at 100 times the speed', async () => {
      const { panel, step } = await showBefore();
      await panel.page.getByLabel('Speed').selectOption('100');
      await panel.page.locator('body').press('Space');
      await assertStopped(panel, step);
    });

    it('stops at a known violation, and at the next one when it continues', async () => {
      const { session } = twoChanges();
      const { violations } = await session.snapshot();
      await session.seek({ step: violations[0]!.step - 5 });
      const panel = await show(session);
      await panel.page.locator('body').press('k');
      await assertStopped(panel, violations[0]!.step);
      await panel.page.locator('body').press('k');
      await assertStopped(panel, violations[1]!.step);
    });

    it("stops in a scenario that doesn't stop at explanations", async () => {
      const { session, scene } = twoChanges();
      const { violations } = await session.snapshot();
      await session.seek({ step: 20 });
      const panel = await show(session, {}, { scene });
      await panel.page.getByLabel('Pause at each moment').uncheck();
      await panel.page.getByLabel('Speed').selectOption('5');
      await panel.page.getByRole('button', { name: 'Play', exact: true }).click();
      await assertStopped(panel, violations[0]!.step);
    });
  });

  describe('the card', () => {
    for (const width of [320, 1280]) {
      it(`is accessible with its report in every theme at ${width} pixels`, async () => {
        const { panel } = await showTwoChanges({ width });
        await card(panel).getByRole('button', { name: 'What would have prevented it?' }).click();
        await report(panel).waitFor();
        await panel.expectAccessibleInThemes();
        await panel.expectNoSidewaysScroll();
      });
    }
  });

  describe('the way to prevent it', () => {
    it('is the omitted rule, which opens as a branch and beside the failing run', async () => {
      const { panel, session } = await showTwoChanges();
      await card(panel).getByRole('button', { name: 'What would have prevented it?' }).click();
      await report(panel)
        .getByText('A leader begins a change only once the last one is committed.', { exact: true })
        .waitFor();
      await report(panel)
        .getByText('This rule is left out in the run: changes servers while a change is under way.')
        .waitFor();
      await report(panel).getByText('“One Change at a Time” holds, at least until 6.000 s.').first().waitFor();
      await report(panel).getByRole('button', { name: 'Open as a branch: with the rule kept' }).click();
      await panel.page.getByRole('button', { name: 'Branch: with the rule kept' }).waitFor();
      await card(panel).waitFor({ state: 'detached' });
      await report(panel).getByRole('button', { name: 'Shown: with the rule kept' }).waitFor();
      await report(panel)
        .getByRole('button', { name: /^Back to “.*”, the run that went wrong$/ })
        .click();
      await card(panel).waitFor();
      await report(panel)
        .getByRole('button', { name: /^Compare side by side .*: with the rule kept$/ })
        .click();
      await panel.page.getByRole('tab', { name: 'Branches', selected: true }).waitFor();
      await panel.page
        .getByRole('region', { name: 'Comparison' })
        .getByText('Both are the same for', { exact: false })
        .waitFor();
      assert.equal((await session.snapshot()).branches.length, 2);
    });

    it('appears below the violation, without tools or banners, and closes again', async () => {
      const { panel } = await showTwoChanges({ width: 430, height: 700, kept: { look: { tools: false } } });
      const ask = card(panel).getByRole('button', { name: 'What would have prevented it?' });
      const answer = report(panel).getByText('A leader begins a change only once the last one is committed.');
      for (let round = 0; round < 2; round++) {
        await ask.click();
        await answer.waitFor();
        await frames(panel.page, 2);
        const { y, height } = (await answer.boundingBox())!;
        assert.ok(y >= 0 && y + height <= (await panel.page.locator('.going').boundingBox())!.y);
        assert.equal(await panel.page.locator('.details, .banner-notice').count(), 0);
        await report(panel).getByRole('button', { name: 'Close the answer' }).press('Enter');
        await panel.page.locator('.violation:focus').waitFor();
        assert.equal(await report(panel).count(), 0);
      }
    });

    it('is restored after a reload, with the branches', async () => {
      const { panel, session } = await showTwoChanges();
      await card(panel).getByRole('button', { name: 'What would have prevented it?' }).click();
      await report(panel).getByRole('button', { name: 'Open as a branch: with the rule kept' }).click();
      await report(panel).getByRole('button', { name: 'Shown: with the rule kept' }).waitFor();
      const again = await show(restoreSession(session.save(), yieldToEventLoop), { kept: panel.kept() });
      await report(again).getByRole('button', { name: 'Shown: with the rule kept' }).waitFor();
    });
  });
});
