// @tag slow
import assert from 'node:assert/strict';
import { checkLinearizability, LinearizabilityCheck } from '#engine/check/linearizability/check.ts';
import { findFirstViolation } from '#engine/check/linearizability/first-violation.ts';
import { Random } from '#engine/sim/random.ts';
import { seeds } from '#harness/seeds.ts';
import { OBJECTS } from '../random-objects.ts';
import { knownAt, verify } from './comparison.ts';
import { isLinearizable } from './oracle.ts';
import { randomHistory } from './runs.ts';

describe('the linearizability checker', () => {
  for (const [name, object] of Object.entries(OBJECTS)) {
    // If each value is put in once, the outputs of a collection say a lot about the order.
    for (const areDistinct of /^(queue|list|key-value|set that)/.test(name) ? [false, true] : [false])
      it(`agrees with trying every order on random histories of a ${name}${areDistinct ? ' of different values' : ''}`, () => {
        const counts = { right: 0, wrong: 0 };
        for (let seed = 1; seed <= seeds(1000); seed++) {
          const random = Random.fromSeed(seed).split(name);
          const history = randomHistory(object, random, random.between(2, 7), areDistinct);
          counts[verify(object.model, history) ? 'right' : 'wrong']++;
        }
        assert.ok(counts.right >= seeds(50) && counts.wrong >= seeds(20), JSON.stringify(counts));
      });
  }

  it('reaches the same verdict with hardly any memory', () => {
    const { model } = OBJECTS.register;
    for (let seed = 1; seed <= seeds(200); seed++) {
      const history = randomHistory(OBJECTS.register, Random.fromSeed(seed).split('forgetful'), 12);
      const forgetful = checkLinearizability(model, history, { moves: 1e9, bytes: 60_000 });
      assert.deepEqual(forgetful, checkLinearizability(model, history));
    }
  });

  it('names the first return that no order can explain', () => {
    const { model } = OBJECTS.register;
    let violated = 0;
    for (let seed = 1; seed <= 500; seed++) {
      const history = randomHistory(OBJECTS.register, Random.fromSeed(seed), 10);
      const wrong = history
        .map(({ returned }) => returned)
        .filter((time) => time < Infinity && !isLinearizable(model, knownAt(history, time)));
      const first = findFirstViolation(model, history);
      assert.equal(first === undefined ? Infinity : history[first]!.returned, Math.min(...wrong), `seed ${seed}`);
      if (first !== undefined) violated++;
    }
    assert.ok(violated > 50 && violated < 450, `${violated} of 500 are violated`);
  });

  it('can be paused, and reaches the same verdict', () => {
    const object = OBJECTS['compare-and-set register'];
    let pauses = 0;
    for (let seed = 1; seed <= 40; seed++) {
      const history = randomHistory(object, Random.fromSeed(seed).split('paused'), 60);
      const check = new LinearizabilityCheck(object.model, history);
      let verdict = check.run(1);
      for (; !verdict; pauses++) verdict = check.run(1);
      assert.deepEqual(verdict, checkLinearizability(object.model, history));
    }
    assert.ok(pauses > 0);
  });
});
