import assert from 'node:assert/strict';
import { sceneOf } from '../../../src/scenario/compile/compile.ts';
import { sceneView } from '../../../src/scenario/moments.ts';
import { sessionOf } from '../../../src/scenario/session.ts';
import { carryOut } from '../../../src/scenario/trial.ts';
import { createSession, restoreSession } from '../../harness/sessions.ts';
import { tabTo } from '../keyboard.ts';
import { modelOf } from '../simulation-model.ts';
import { simulationPanels, type Panel, type View } from './panel.ts';

describe('the simulation panel: guides and scenes', () => {
  const { show, showModel } = simulationPanels();

  for (const reducedMotion of [false, true]) {
    it(`shows the events on the way to a later step${reducedMotion ? ', in a few still pictures' : ''}`, async () => {
      const session = createSession('saga', { customers: 1, orders: 0, latencyMin: 10_000, latencyMax: 10_000 });
      await session.seek({ time: 100_000 });
      await session.act({ kind: 'command', node: 4, command: 'buy' });
      const guide = [
        { title: 'Order', instruction: 'Buy.', time: 100_000 },
        { title: 'Completed', instruction: 'It went through.', event: 'ended' },
        { title: 'Afterwards', instruction: 'Nothing else.' },
      ];
      const panel = await show(session, { reducedMotion }, { guide });
      const titles = await panel.now.evaluateHandle((now) => {
        const seen = new Set<string>();
        new MutationObserver(() => seen.add(now.textContent)).observe(now, { subtree: true, characterData: true });
        return seen;
      });
      await panel.button('Next').click();
      await panel.untilNow('orchestrator receives deduct c1-1: done from stock');
      await panel.button('Play').waitFor();
      assert.ok((await titles.evaluate((seen) => seen.size)) > 2);
      await panel.page.getByText('It went through.', { exact: true }).waitFor();
      // The text waits for the picture, but the learner doesn't have to.
      await panel.button('Back').click();
      await panel.page.getByText('Buy.', { exact: true }).waitFor();
      await panel.page.evaluate('performance.now = () => 0');
      await panel.button('Next').click();
      await panel.button('Skip').waitFor();
      assert.equal(await panel.page.getByText('It went through.', { exact: true }).count(), 0);
      await panel.button('Skip').click();
      await panel.page.getByText('It went through.', { exact: true }).waitFor();
      await panel.untilNow('orchestrator receives deduct c1-1: done from stock');
    });
  }

  describe('a scene', () => {
    const TEXT = `scenario "A scene" goal "See what it takes to lead." system raft { nodes 3 } until 1s
      at 1ms { say "Nobody leads." }
      when some server is leader { say "Somebody leads." ask "By which majority?" { wrong "By one." right "By two." because "Two of three are one." } }
      finally "Somebody still leads.": some server is leader`;

    async function showScene(view: View = {}, text = TEXT): Promise<Panel> {
      const scene = sceneOf(text);
      const run = carryOut(scene, 1);
      return show(restoreSession(sessionOf(scene, 1, run)), view, { scene: sceneView(scene, run) });
    }

    it('stops playing at an explanation, and shows it', async () => {
      const panel = await showScene();
      const region = panel.page.getByRole('region', { name: 'Scene' });
      await panel.page.keyboard.press('Home');
      await region.getByText('Press Play, or go to the first moment.').waitFor();
      await panel.page.getByLabel('Speed').selectOption('1');
      await panel.button('Play').click();
      await region.getByText('Nobody leads.').waitFor();
      await panel.button('Play').waitFor();
      await panel.button('Play').click();
      await region.getByText('By which majority?').waitFor();
      await panel.button('Play').waitFor();
      await panel.now
        .getByText(/becomes leader/)
        .first()
        .waitFor();
    });

    it('keeps an answer that is given while the previous one is still being sent', async () => {
      const ask = (question: string, right: string): string =>
        `ask "${question}" { wrong "No." right "${right}" because "${question} ${right}" }`;
      const scene = sceneOf(
        `scenario "Two questions" system raft until 1s at 1ms { ${ask('First?', 'One.')} ${ask('Second?', 'Two.')} }`,
      );
      const run = carryOut(scene, 1);
      const model = modelOf(restoreSession(sessionOf(scene, 1, run)), { scene: sceneView(scene, run) });
      let answer = (): void => undefined;
      const busy = new Promise<void>((resolve) => (answer = resolve));
      const panel = await showModel({
        ...model,
        methods: {
          ...model.methods,
          setDown: (notebook, signal) => busy.then(() => model.methods.setDown(notebook, signal)),
        },
      });
      const region = panel.page.getByRole('region', { name: 'Scene' });
      for (const [place, right] of ['One.', 'Two.'].entries()) {
        await region.getByLabel(right).click();
        await region.getByRole('button', { name: 'Answer' }).nth(place).click();
      }
      answer();
      await region.getByText('Second? Two.').waitFor();
      await region.getByText('First? One.').waitFor({ timeout: 5_000 });
    });

    it('accepts an answer by keyboard, says whether it is right, and how everything ended', async () => {
      const panel = await showScene();
      const region = panel.page.getByRole('region', { name: 'Scene' });
      await tabTo(panel.button('Next'));
      await panel.page.keyboard.press('Enter');
      await tabTo(region.getByLabel('By one.'));
      await panel.page.keyboard.press('ArrowDown');
      await tabTo(region.getByRole('button', { name: 'Answer' }));
      assert.equal(await region.getByText('Somebody still leads.').count(), 0, 'The claims come after the answer.');
      await panel.page.keyboard.press('Enter');
      await region.getByText('Two of three are one.').waitFor();
      assert.equal(await panel.button('Next').evaluate((element) => element.matches(':focus')), true);
      await region.getByText('1 of 1 question answered right.').waitFor();
      await region.getByText('Somebody still leads. True in this run.').waitFor();
      await panel.stepForward(1);
      await panel.button('Back').click();
      await region.getByText('Nobody leads.').waitFor();
    });

    it('is accessible in every theme, and fits a narrow panel', async () => {
      const panel = await showScene({ width: 320 });
      await panel.button('Next').click();
      await panel.opened.expectAccessibleInThemes();
      await panel.opened.expectNoSidewaysScroll();
    });
  });
});
