// @tag second-half
import assert from 'node:assert/strict';
import { minimize } from '#engine/check/search/minimize.ts';
import { Walk } from '#engine/check/search/walk.ts';
import { assertReplays, itFinds } from '../../../models/hunts.ts';
import { raftPlantedBugs } from './planted-bugs.ts';

describe('a search of Raft', () => {
  itFinds(raftPlantedBugs);

  describe('discovers Figure 8 of the extended paper by itself if entries of earlier terms are committed by counting replicas', () => {
    const mutant = raftPlantedBugs.find(({ name }) => name.startsWith("an earlier term's entry"))!;
    const { model, goals } = mutant.searched!;

    it('does so on a random walk, and leaves only the 21 necessary steps', () => {
      // A lucky seed: most take about half a million choices.
      const walk = new Walk(model, goals, { seed: 14, length: 60, timers: 0.15, choices: 40_000 });
      const found = walk.run();
      assert.ok(found.kind === 'violated');
      const { path, failure, isMinimal } = minimize(walk.space, goals, found.path, found);
      assert.equal(failure.property, 'leader-completeness');
      assert.equal(path.codes.length, 21);
      assert.equal(isMinimal, true);
      assertReplays(mutant, walk.space, path, failure);
    });
  });
});
