/** Turns a simulator's text into scenes, and runs one for the gallery's picture. */
import type { CardPicture } from '../../shared/contract/gallery.ts';
import { simulationOf } from '../catalog/registry.ts';
import { pictureAt } from '../playground/pictures.ts';
import { PlayedRun } from '../playground/played-run.ts';
import type { Script } from '../playground/variants.ts';
import { sceneOf } from '../scenario/compile/compile.ts';
import type { YieldToEventLoop } from '../sessions/runner.ts';
import { simulatorOf } from './simulators.ts';

/** @throws UserError if there is no such simulator */
export function liveScriptOf(id: string): Script {
  const presets = Object.entries(simulatorOf(id).presets).map(([title, text]) =>
    sceneOf(`scenario "${title}" ${text}`),
  );
  return { presets, isLive: true, remarks: 1 };
}

/** How the first preset ends if its tip is followed. */
export async function pictureOf(id: string, pause: YieldToEventLoop): Promise<CardPicture | null> {
  const scene = liveScriptOf(id).presets[0]!;
  const setup = { definition: simulationOf(scene.system), pause };
  const played = new PlayedRun(scene, setup);
  await played.runTo(scene.until);
  return pictureAt(played, scene.until, setup);
}
