import { sceneOf } from '../../src/simulation/scenario/compile/compile.ts';
import { sceneView } from '../../src/simulation/scenario/moments.ts';
import { sessionOf } from '../../src/simulation/scenario/session.ts';
import { carryOut } from '../../src/simulation/scenario/trial.ts';
import { restoreSession } from './sessions.ts';

/** Runs a scenario, and returns its session and the panel's view of the scene. */
export function played(scenario: string) {
  const scene = sceneOf(scenario);
  const run = carryOut(scene, scene.seeds.first);
  return { session: restoreSession(sessionOf(scene, scene.seeds.first, run)), scene: sceneView(scene, run) };
}
