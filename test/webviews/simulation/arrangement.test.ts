import { createSession } from '../../harness/sessions.ts';
import { BESIDE_A_LESSON, simulationPanels } from './panel.ts';

describe('a timeline that learners arrange', () => {
  const { show } = simulationPanels();

  it('is judged again as soon as an operation is dragged', async () => {
    const view = { ...BESIDE_A_LESSON, width: 640, height: 760 };
    const { page, sees, button, audit } = await show(createSession('consistency-ladder'), view);
    await sees('Sequential, not linearizable: c2 read x = 1 after c1 had written x = 2.');
    const { x, y, width, height } = (await button(/read x → 1 by c2/).boundingBox())!;
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x - width / 2, y + height / 2);
    await page.mouse.up();
    await sees('Linearizable so far.');
    await audit();
  });
});
