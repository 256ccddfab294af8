// @tag second-half
import { sceneView } from '#simulation/scenario/moments.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { inProject } from '#scripts/lib/project.ts';
import { sceneOfFile } from '#harness/scenes.ts';
import { restoreSession } from '#harness/sessions.ts';
import { simulationPanels } from './panel.ts';
import { expectSteadyPicture } from './steady.ts';

/** The panel's width in a window of 1280 by 800 with the side bar open. */
const WIDTHS = { 'beside a lesson': 465, alone: 930 };

describe('the picture of a scene', () => {
  const { show } = simulationPanels();

  async function open(topic: string, name: string, width: number, changes = {}) {
    const scene = { ...sceneOfFile(inProject(`exercises/core/topics/${topic}/scenarios/${name}.dsim`)), ...changes };
    const run = carryOut(scene, scene.seeds.first);
    const session = restoreSession(buildSavedSession(scene, scene.seeds.first, run));
    return show(session, { width, height: 700, kept: { look: { tools: false } } }, { scene: sceneView(scene, run) });
  }

  for (const [where, width] of Object.entries(WIDTHS)) {
    it(`keeps its place and size through questions, a violation and the ending: ${where}`, async () => {
      const { page } = await open('challenges', 'from-the-future', width);
      await expectSteadyPicture(page);
      await page.locator('.pane-violation').first().waitFor();
    });

    it(`does so on a ring of nodes, whose logs grow: ${where}`, async () => {
      const { page } = await open('raft', 'read-index', width);
      await expectSteadyPicture(page);
    });

    it(`does so on the whiteboard of a design: ${where}`, async () => {
      const { page } = await open('api-design', 'slow-export', width, { presentation: undefined });
      await expectSteadyPicture(page, '.whiteboard-frame');
    });
  }
});
