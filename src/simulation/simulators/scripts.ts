/** Turns a simulator's text into scenes, and runs one for the gallery's picture. */
import type { SimulatorPicture } from '../../shared/contract/simulators.ts';
import { simulationOf } from '../catalog/registry.ts';
import { PlayedRun } from '../playground/played-run.ts';
import type { Script } from '../playground/variants.ts';
import { sceneOf } from '../scenario/compile/compile.ts';
import type { YieldToEventLoop } from '../sessions/runner.ts';
import { resumedSession } from '../sessions/session.ts';
import { simulatorOf } from './simulators.ts';

/** @throws UserError if there is no such simulator */
export function liveScriptOf(id: string): Script {
  const presets = Object.entries(simulatorOf(id).presets).map(([title, text]) =>
    sceneOf(`scenario "${title}" ${text}`),
  );
  return { presets, isLive: true, remarks: 1 };
}

/** How the first preset ends if its tip is followed; null without a main view. */
export async function pictureOf(id: string, pause: YieldToEventLoop): Promise<SimulatorPicture | null> {
  const scene = liveScriptOf(id).presets[0]!;
  const definition = simulationOf(scene.system);
  const played = new PlayedRun(scene, { definition, pause });
  await played.runTo(scene.until);
  const { main, cursor } = await resumedSession(definition, played.save(scene.until), pause).snapshot();
  return main ? { view: main, time: cursor.time } : null;
}
