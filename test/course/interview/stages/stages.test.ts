import assert from 'node:assert/strict';
import { timetableOf } from '../../../../src/course/interview/stages/timetable.ts';
import { conditionsOf } from '../../../../src/course/pack/design-questions.ts';

const MINUTE = 60_000;
const question = {
  rubric: [],
  conditions: { load: 100, fleet: 5, given: { users: 'hot key 1%, 5,000 open connections' } },
  turns: [{ conditions: { load: 1000 } }, { conditions: { load: 1000, requests: [] } }],
};

describe('the time of a mock', () => {
  for (const minutes of [35, 45, 60])
    it(`adds up to ${minutes} minutes`, () => {
      assert.equal(
        timetableOf({ mode: 'mock', minutes }).reduce((sum, { planned }) => sum + planned, 0),
        minutes * MINUTE,
      );
    });
});

describe('a change of the load', () => {
  it('scales the connections and the fleet, and no share', () => {
    assert.deepEqual(conditionsOf(question, 0), {
      load: 1000,
      fleet: 50,
      given: { users: 'hot key 1%, 50,000 open connections' },
    });
  });

  it('scales nothing if the same users make other requests', () => {
    assert.deepEqual(conditionsOf(question, 1).given, question.conditions.given);
  });
});
