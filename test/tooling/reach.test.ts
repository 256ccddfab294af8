import assert from 'node:assert/strict';
import { canReach, findChangedParts } from '../transcripts/kit/reach.ts';

describe('the changes that can reach the transcript of a topic', () => {
  const subject = { topic: 'saga', simulations: ['saga'] };
  for (const [changed, expected] of Object.entries({
    'exercises/core/topics/saga/topic.json': true,
    'exercises/core/topics/raft/topic.json': false,
    'src/simulation/catalog/patterns/saga/definition.ts': true,
    'src/simulation/catalog/fundamentals/gossip/definition.ts': false,
    'src/engine/sim/simulator.ts': true,
    'src/hosts/cli/dsim.ts': false,
    'test/transcripts/topics/saga.txt': true,
    'test/transcripts/topics/raft.txt': false,
  }))
    it(`${expected ? 'include' : 'leave out'} ${changed}`, () =>
      assert.equal(canReach([changed], 'topics', 'saga', subject), expected));
});

describe("the changes that can reach an exercise's mutants", () => {
  for (const [changed, expected] of Object.entries({
    'exercises/core/topics/raft/exercises/raft-log/tests/index.ts': true,
    'exercises/core/topics/raft/exercises/raft-election/tests/index.ts': false,
    'exercises/core/topics/raft/lesson.md': false,
    'exercises/core/shared-tests/any.ts': true,
    'src/course/grader/grader.ts': true,
    'test/transcripts/first-failures/raft-log.txt': true,
    'test/transcripts/first-failures/raft-election.txt': false,
  }))
    it(`${expected ? 'include' : 'leave out'} ${changed}`, () =>
      assert.equal(canReach([changed], 'first-failures', 'raft-log', { exercise: 'raft-log' }), expected));
});

describe('the parts of the course that its check has to cover', () => {
  const partsAfter = (...changed) => findChangedParts(changed, 'test/authoring/check/core-pack.test.ts');
  const mutant = 'exercises/core/topics/raft/exercises/raft-log/mutants/a.patch';

  it('are the changed exercises and topics', () =>
    assert.deepEqual(partsAfter(mutant, 'exercises/core/topics/cap/lesson.md', 'CONTRIBUTING.md'), [
      'raft/raft-log',
      'cap',
    ]));

  it('are all of them after a change to a list, or to the code of the check', () =>
    assert.deepEqual(
      ['exercises/core/topics/cap/topic.json', 'src/authoring/check/check-pack.ts'].map((file) =>
        partsAfter(mutant, file),
      ),
      [undefined, undefined],
    ));
});
