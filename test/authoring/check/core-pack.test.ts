// @tag slow
/**
 * Proves the built-in pack as `dsim check-pack exercises/core` does. CI runs every scene with one seed, grades every
 * starter and solution, and samples the rest. Its transcripts still solve every puzzle, grade every mutant and assess
 * every solution's drawing. With `--changed`, it checks only the changed exercises and topics, if nothing else matters.
 */
import assert from 'node:assert/strict';
import { diagramScript } from '#scripts/lib/diagram-script.ts';
import { inProject } from '#scripts/lib/project.ts';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { checkPack } from '#authoring/check/check-pack.ts';
import { findPart } from '#authoring/check/part.ts';
import { takeInventory } from '#course/pack/files/inventory.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { sampleAcrossLists, sampleOf, sampleSize } from '#harness/sample.ts';
import { seeds } from '#harness/seeds.ts';
import { childScript } from '../../course/grader/support.ts';
import { CHANGED, findChangedParts, nameInCheckout } from '../../transcripts/kit/reach.ts';

describe('the built-in pack', function () {
  // The timeout is long because the check shares the cores with other tests.
  this.timeout(3_600_000);

  const files = nodeFiles(inProject('exercises/core'));
  const parts = CHANGED && findChangedParts(CHANGED, nameInCheckout(import.meta.filename));
  if (!parts)
    it('has no problems, and neither does anything that runs in it', async () =>
      assert.ok((await check()) > 100, 'everything was run'));
  for (const id of parts ?? [])
    it(`has no problems in ${id}`, async () => void (await check(findPart(await takeInventory(files), id))));

  /** @returns the number of checks that have run */
  async function check(only?): Promise<number> {
    let last = [0, 0];
    const problems = await checkPack(files, {
      only,
      scripts: { grading: childScript, scenarios: scenarioWorker(), programs: '', diagrams: diagramScript() },
      timeLimitFactor: 20,
      mostSeeds: sampleSize(seeds(10)),
      chooseScenes: sampleOf,
      chooseMutants: sampleAcrossLists(),
      chooseSteps: sampleAcrossLists(),
      chooseAlternatives: sampleOf,
      chooseCases: sampleAcrossLists(),
      // test/full/languages.test.ts grades the other languages.
      languages: [],
      chooseDesigns: sampleOf,
      // test/simulation/simulators/simulators.test.ts plays all simulators.
      chooseSimulators: () => [],
      onProgress: (...progress) => (last = progress),
    });
    assert.deepEqual(
      problems.map(({ file, line, message }) => `${file}:${line} ${message}`),
      [],
    );
    assert.equal(last[0], last[1], 'everything was run');
    return last[0]!;
  }
});
