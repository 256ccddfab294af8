import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inProject } from '../../../scripts/lib/project.ts';
import { seedsIn } from '../../../src/simulation/scenario/batch.ts';
import type { Scene } from '../../../src/engine/scene/scene.ts';
import { sceneOf } from '../../../src/simulation/scenario/compile/compile.ts';
import { print } from '../../../src/simulation/scenario/print/print.ts';
import { pointsOf } from '../../../src/simulation/scenario/sweep.ts';
import { carryOut, trialOf } from '../../../src/simulation/scenario/trial.ts';
import { simulations } from '../../../src/simulation/catalog/registry.ts';
import { examples } from '../../harness/expected.ts';
import { seeds } from '../../harness/seeds.ts';
import { failuresOf } from './playing.ts';
import { sceneOfFile } from '../../harness/scenes.ts';

const TOPICS = inProject('exercises/core/topics');
const files = globSync('*/scenarios/*.dsim', { cwd: TOPICS }).sort();
const textOf = (name: string) => readFileSync(path.join(TOPICS, name), 'utf8');
const scenes = new Map<string, Scene>();

/** Most tests need the same scenes, and it takes a while to compile them. */
function sceneIn(file: string): Scene {
  const scene = scenes.get(file) ?? sceneOfFile(path.join(TOPICS, file));
  scenes.set(file, scene);
  return scene;
}

function isListedAsPuzzle(file: string): boolean {
  const { scenes: listed } = JSON.parse(textOf(path.join(file, '../../topic.json')));
  return listed.some(({ id, puzzle }) => puzzle && id === path.basename(file, '.dsim'));
}

describe('the scenario of the sample workspace', () => {
  it('passes', () => {
    const scene = sceneOfFile(inProject('samples/workspace/scenarios/old-leader.dsim'));
    assert.deepEqual(failuresOf(scene, seeds(10)), []);
  });
});

describe('the scenarios of the course', () => {
  it('are at least two dozen, with every kind of system', () => {
    assert.ok(files.length >= 24, files.join(', '));
    assert.deepEqual(
      [...new Set(files.map((file) => sceneIn(file).system.type))].sort(),
      [...simulations.keys(), 'design'].sort(),
    );
  });

  it('are scenes of their topics, with the same titles', () => {
    for (const topic of new Set(files.map((file) => file.split('/')[0] ?? ''))) {
      const topicFile = JSON.parse(textOf(`${topic}/topic.json`)) as {
        readonly scenes: readonly { readonly id: string; readonly title: string }[];
      };
      const own = files.filter((file) => file.startsWith(`${topic}/`));
      assert.deepEqual(topicFile.scenes.map(({ id }) => `${topic}/scenarios/${id}.dsim`).sort(), own);
      for (const { id, title } of topicFile.scenes) assert.equal(title, sceneIn(`${topic}/scenarios/${id}.dsim`).title);
    }
  });

  for (const file of files) {
    it(`${file} is printed as it is`, () => assert.deepEqual(sceneOf(print(sceneIn(file))), sceneIn(file)));

    if (isListedAsPuzzle(file)) {
      it(`${file} has a puzzle with a goal, and explains the situation`, () => {
        const scene = sceneIn(file);
        assert.ok(scene.puzzle);
        assert.match(scene.goal ?? '', /\w.*\.$/);
        assert.ok(carryOut(scene, scene.seeds.first).remarks.some(({ kind }) => kind === 'say'));
      });
      continue;
    }

    it(`${file} makes claims`, () => assert.ok(sceneIn(file).claims.length > 0));

    it(`${file} has a goal, explains what happens, and asks a question`, () => {
      const scene = sceneIn(file);
      const { remarks } = carryOut(scene, scene.seeds.first);
      const last = remarks.findLast(({ kind }) => kind === 'ask');
      assert.match(scene.goal ?? '', /\w.*\.$/);
      assert.ok(remarks.filter(({ kind }) => kind === 'say').length >= 2);
      assert.ok(
        last?.kind === 'ask' &&
          last.explanation !== '' &&
          last.answers.some(({ isRight }) => isRight) &&
          last.answers.some(({ isRight }) => !isRight),
      );
    });
  }

  examples(new URL('./breaking-changes.txt', import.meta.url), (input) => {
    const [name, removed, added] = input.split('\n');
    const [from, to] = [removed.slice('- '.length), added.slice('+ '.length)];
    const text = textOf(`${name.replace('/', '/scenarios/')}.dsim`);
    assert.ok(text.includes(from), `The scenario no longer has "${from}".`);
    const scene = sceneOf(text.replace(from, to));
    // One seed is usually enough. But if chance decides, the first run may not fail.
    for (const seed of seedsIn({ ...scene.seeds, step: 1 }).slice(0, 10)) {
      const failures = pointsOf(scene).flatMap((point) => trialOf(point.scene, seed).failures);
      const claims = failures.filter(({ kind }) => kind === 'claim').map(({ what }) => what);
      if (claims.length > 0) return new Set(claims);
    }
    assert.fail('No claim fails after this change.');
  });
});
