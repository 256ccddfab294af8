import assert from 'node:assert/strict';
import { NONE_OF_THESE, stepOf, WHICH_APPROACH } from '../../../../src/course/interview/deep-dives/state.ts';
import { sampleDive } from '../../pack/deep-dives/sample.ts';

const dive = sampleDive();
const START = { dive: 'backlogs', seed: 'seed', phase: 'probe', approach: 'shed', rejected: [], attempts: [] };
const stepAt = (changes: object) => stepOf(dive, { ...START, ...changes });

describe('the step of a deep dive', () => {
  for (const [changes, kind, question] of [
    [{ phase: 'open' }, 'open', 'Too many emails. What now?'],
    [{ phase: 'approach' }, 'approach', WHICH_APPROACH],
    [{ probe: 'a' }, 'choice', 'a?'],
  ] as const)
    it(`of kind ${kind} has its question, and one hint`, () => {
      const step = stepAt(changes);
      assert.deepEqual([step.kind, step.question, step.canHint], [kind, question, true]);
      assert.equal(stepAt({ ...changes, isHinted: true }).canHint, false);
    });

  it('asks about the latest contradiction while redrawing, without a hint', () => {
    const step = stepAt({ phase: 'drawing', contradictions: [{ text: 'Earlier.' }, { text: 'No queue.' }] });
    assert.deepEqual(step, { kind: 'draw', question: 'No queue.', options: [], canHint: false });
  });

  it('offers the approaches that were not rejected, and "None of these" last', () =>
    assert.deepEqual(stepAt({ phase: 'approach', rejected: ['retry', 'shed'] }).options, [
      { id: 'buffer', text: 'I queue.' },
      NONE_OF_THESE,
    ]));

  it('drops an option that was tried, and keeps the ids and the order of the others', () => {
    const others = stepAt({ probe: 'a' }).options.filter(({ id }) => id !== '1');
    assert.deepEqual(stepAt({ probe: 'a', attempts: ['Do that.'] }).options, others);
  });

  it('shuffles the options anew for each interview, dive and probe', () => {
    const orders = (changes: object) =>
      [...'abcdef'].map((seed) => stepAt({ seed, probe: 'a', ...changes }).options.map(({ id }) => id));
    for (const other of [{ seed: 'a' }, { dive: 'other' }, { probe: 'b' }])
      assert.notDeepEqual(orders(other), orders({}));
  });

  it('has the unit of a number', () => {
    const approaches = [{ id: 'shed', probes: [{ id: 'wait', kind: 'number', unit: 'ms' }] }];
    assert.equal(stepOf({ approaches }, { ...START, probe: 'wait' }).unit, 'ms');
  });

  it('is missing if the pack no longer has the approach or the probe', () => {
    assert.equal(stepAt({ approach: 'gone', probe: 'a' }), undefined);
    assert.equal(stepAt({ approach: 'buffer', probe: 'flow' }), undefined);
  });
});
