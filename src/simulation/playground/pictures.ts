/** Still pictures of runs, for the cards of a gallery. */
import type { Scene } from '../../engine/scene/scene.ts';
import type { Micros } from '../../engine/sim/time.ts';
import type { CardPicture } from '../../shared/contract/gallery.ts';
import { definitionOf } from '../catalog/definitions.ts';
import type { YieldToEventLoop } from '../sessions/runner.ts';
import { resumedSession } from '../sessions/session.ts';
import type { PlayedRun, Setup } from './played-run.ts';
import { initialInput, playVariant } from './variants.ts';

/** Null without a main view. */
export async function pictureAt(played: PlayedRun, time: Micros, setup: Setup): Promise<CardPicture | null> {
  const session = resumedSession(setup.definition, played.save(time), setup.pause);
  await session.passTo(time);
  const { main, cursor } = await session.snapshot();
  return main ? { view: main, time: cursor.time } : null;
}

/** A puzzle without any move, so it gives nothing away. Null for a program, because only people start one. */
export async function startingPicture(scene: Scene, pause: YieldToEventLoop): Promise<CardPicture | null> {
  if (scene.system.program !== undefined) return null;
  const script = { presets: [scene], isLive: false, remarks: 0 };
  const setup = { definition: await definitionOf(scene.system), pause };
  const { own, to } = await playVariant(script, setup, initialInput(script, setup));
  return pictureAt(own, to, setup);
}
