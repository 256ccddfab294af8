// @tag second-half
/** Whatever a learner clicks, nothing is refused or garbled, and undo, a setting and a reload keep the state. */
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { sampleSize } from '#harness/sample.ts';
import { sceneOfFile } from '#harness/scenes.ts';
import { liveScriptOf } from '#harness/simulators.ts';
import { SAMPLED_SIMULATORS } from '#harness/sampled-simulators.ts';
import { brokenIn } from './screen.ts';
import { Walk } from './walk.ts';

const TURNS = 20;
const SEEDS = Array.from({ length: sampleSize(3) }, (_, index) => index + 1);

/** The simulators in which no setting lets a fault break a guarantee. */
const ALWAYS_SAFE = [
  'raft',
  'paxos',
  'multi-paxos',
  'two-phase-commit',
  'paxos-commit',
  'commit-over-groups',
  'lamport-clocks',
  'dynamodb-transactions',
];

describe('a monkey', () => {
  for (const { id, presets } of SAMPLED_SIMULATORS)
    for (const [preset, name] of presets.entries())
      it(`finds no fault in the simulator ${id}/${name}`, async () => {
        const script = liveScriptOf(id);
        const check = ALWAYS_SAFE.includes(id) ? (view) => assert.deepEqual(brokenIn(view), []) : undefined;
        for (const seed of SEEDS) await new Walk(script, seed, check).simulator(preset, TURNS);
      });

  const levels = globSync(inProject('exercises/core/topics/*/scenarios/*.dsim'))
    .sort()
    .map((file) => ({ file, scene: sceneOfFile(file) }))
    .filter(({ scene }) => scene.puzzle?.level);
  it('has levels to play', () => assert.ok(levels.length > 0));

  for (const { file, scene } of levels) {
    it(`finds no fault in the level ${path.basename(file, '.dsim')}`, async () => {
      for (const seed of SEEDS) await new Walk({ presets: [scene], isLive: false, remarks: 0 }, seed).level(TURNS);
    });
  }
});
