/** The story of the animation on the front pages: a design is drawn, it breaks, and an interview ends with a verdict. */
import type { Workbench } from '../harness/workbench.ts';
import { addBox, crashCache, openMenuOfCache, openShop, SHOP, showVerdict, tidyUp } from './design.ts';

const STEP = 800;
const TO_READ = 3_500;

/** Goes from frame to frame in the window, and yields the milliseconds for which each one is shown. */
export async function* story(workbench: Workbench): AsyncGenerator<number, void> {
  const shop = await openShop(workbench);
  for (const [caller, name] of SHOP) {
    await addBox(shop, caller, name);
    yield STEP;
  }
  await tidyUp(shop);
  yield 2 * STEP;
  await openMenuOfCache(shop);
  yield 2 * STEP;
  await crashCache(shop);
  yield TO_READ;
  await workbench.command('View: Close All Editors');
  await showVerdict(workbench);
  yield TO_READ;
}
