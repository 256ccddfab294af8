import { simulationContract } from '../../../src/contract/simulation.ts';
import { createSession } from '../../harness/sessions.ts';
import { panelOpener } from '../panels.ts';
import { modelOf } from '../simulation-model.ts';

describe('a timeline that learners arrange', function () {
  this.timeout(60_000);
  const open = panelOpener();
  const show = () =>
    open({
      panel: 'simulation',
      contract: simulationContract,
      model: modelOf(createSession('consistency-ladder')),
      width: 640,
      height: 760,
      kept: { look: { tools: false } },
    });

  it('is judged again as soon as an operation is dragged', async () => {
    const panel = await show();
    const { page } = panel;
    await page.getByText('Sequential, not linearizable: c2 read x = 1 after c1 had written x = 2.').waitFor();
    const box = (await page.getByRole('button', { name: 'read x → 1 by c2' }).boundingBox())!;
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x - box.width, y);
    await page.mouse.up();
    await page.getByText('Linearizable so far.').waitFor();
    await panel.expectAccessibleInThemes();
    await panel.expectNoSidewaysScroll();
  });
});
