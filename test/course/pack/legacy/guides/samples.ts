/** Guides as a pack may have them, and the scenes that they become. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { sceneOfGuide } from '../../../../../src/course/pack/legacy/guides/translate.ts';
import { sceneView } from '../../../../../src/simulation/scenario/moments.ts';
import { buildSavedSession } from '../../../../../src/simulation/scenario/session.ts';
import { carryOut } from '../../../../../src/simulation/scenario/trial.ts';
import { restoreSession } from '../../../../harness/sessions.ts';

export const GUIDES = JSON.parse(readFileSync(new URL('../../../../fixtures/guides.json', import.meta.url), 'utf8'));

export async function play(scene) {
  const run = carryOut(scene, scene.seeds.first);
  return { scene: sceneView(scene, run), session: buildSavedSession(scene, scene.seeds.first, run) };
}

/** The scene of a sample, and its session at the first moment. */
export async function sampleScene(id: string) {
  const guide = GUIDES.find((each) => each.id === id) ?? assert.fail(`There is no guide "${id}".`);
  const { scene, session } = await sceneOfGuide({ parameters: {}, ...guide }, play);
  return { scene, session: restoreSession(session) };
}
