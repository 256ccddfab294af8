// @tag slow
/** The course's scenes as a whole. test/transcripts/topics.test.ts checks each one while it plays it. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { seedsIn } from '#simulation/scenario/batch.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { expandSweeps } from '#simulation/scenario/sweep.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { examples } from '#harness/expected.ts';
import { seeds } from '#harness/seeds.ts';
import { runAndListFailures } from './playing.ts';
import { sceneOfFile } from '#harness/scenes.ts';
import { runTrial } from '#harness/trial.ts';

const TOPICS = inProject('exercises/core/topics');
const files = globSync('*/scenarios/*.dsim', { cwd: TOPICS })
  .map((file) => file.replaceAll(path.sep, '/'))
  .sort();
const textOf = (name: string) => readFileSync(path.join(TOPICS, name), 'utf8');

describe('the scenario of the sample workspace', () => {
  it('passes', () => {
    const scene = sceneOfFile(inProject('samples/workspace/scenarios/old-leader.dsim'));
    assert.deepEqual(runAndListFailures(scene, seeds(10)), []);
  });
});

describe('the scenarios of the course', () => {
  it('are at least two dozen, with every kind of system', () => {
    assert.ok(files.length >= 24, files.join(', '));
    assert.deepEqual(
      [...new Set(files.map((file) => sceneOfFile(path.join(TOPICS, file)).system.type))].sort(),
      [...simulations.keys(), 'design'].sort(),
    );
  });

  it('are scenes of their topics', () => {
    for (const topic of new Set(files.map((file) => file.split('/')[0] ?? ''))) {
      const topicFile = JSON.parse(textOf(`${topic}/topic.json`)) as {
        readonly scenes: readonly { readonly id: string }[];
      };
      const own = files.filter((file) => file.startsWith(`${topic}/`));
      assert.deepEqual(topicFile.scenes.map(({ id }) => `${topic}/scenarios/${id}.dsim`).sort(), own);
    }
  });

  examples(new URL('./breaking-changes.txt', import.meta.url), (input) => {
    const [name, removed, added] = input.split('\n');
    const [from, to] = [removed.slice('- '.length), added.slice('+ '.length)];
    const text = textOf(`${name.replace('/', '/scenarios/')}.dsim`);
    assert.ok(text.includes(from), `The scenario no longer has "${from}".`);
    const scene = compileOrThrow(text.replace(from, to));
    // One seed is usually enough. But if chance decides, the first run may not fail.
    for (const seed of seedsIn({ ...scene.seeds, step: 1 }).slice(0, 10)) {
      const failures = expandSweeps(scene).flatMap((point) => runTrial(point.scene, seed).failures);
      const claims = failures.filter(({ kind }) => kind === 'claim').map(({ what }) => what);
      if (claims.length > 0) return new Set(claims);
    }
    assert.fail('No claim fails after this change.');
  });
});
