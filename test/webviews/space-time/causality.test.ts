import assert from 'node:assert/strict';
import { VectorClocks } from '../../../src/engine/check/happens-before.ts';
import { Random } from '../../../src/engine/sim/random.ts';
import { relationTo } from '../../../webviews/simulation/space-time/causality.ts';
import { faultyHistory, historyOf } from './histories.ts';

describe('past and future in the diagram', () => {
  it('follow lines and messages', () => {
    // n0 sends to n1, which then sends to n2; n2 does something before and after.
    const { causality, columns } = historyOf(
      3,
      `0 start 0; 0 start 1; 0 start 2; 1 send 0 ^0 >1 @5; 5 deliver 1 ^3; 5 send 1 ^4 >2 @9
      6 timer 2; 9 deliver 2 ^5; 9 partition -1`,
    );
    const reach = causality.reachOf(4)!;
    assert.deepEqual([...reach.past, reach.pastCount, ...reach.future, reach.futureCount], [2, 2, 0, 3, 2, 2, 2, 2]);
    const relations = Array.from({ length: 9 }, (_, id) => relationTo(reach, columns, id));
    assert.equal(relations.join(' '), 'past past apart past self future apart future apart');
    assert.equal(causality.reachOf(8), null);
  });

  for (const [place, type] of ['raft', 'raft', 'paxos', 'two-phase-commit', 'lease'].entries()) {
    const seed = place + 1;
    it(`match vector clocks of the whole run: ${type}`, () => {
      const { run, system, history } = faultyHistory(type, seed, 2_500, 97);
      const { trace } = run;
      const clocks = new VectorClocks(trace, system.nodes.length);
      const random = Random.fromSeed(seed);
      for (let sample = 0; sample < 60; sample++) {
        const chosen = random.integer(trace.length);
        const reach = history.causality.reachOf(chosen);
        assert.equal(reach === null, trace.at(chosen).node === null);
        if (reach === null) continue;
        const counts = { past: 0, future: 0, apart: 0, self: 0 };
        for (let id = 0; id < trace.length; id++) {
          const relation = relationTo(reach, history.columns, id);
          counts[relation]++;
          const later = clocks.happensBefore(chosen, id) ? 'future' : 'apart';
          const expected = id === chosen ? 'self' : clocks.happensBefore(id, chosen) ? 'past' : later;
          if (relation !== expected) assert.fail(`event ${id} is ${relation} of ${chosen}, not ${expected}`);
        }
        assert.equal(reach.pastCount, counts.past);
        assert.equal(reach.futureCount, counts.future);
      }
    });
  }
});
