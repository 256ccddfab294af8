import assert from 'node:assert/strict';
import { notableEvents } from '../../../src/shared/contract/cards.ts';

describe('routine events', () => {
  const [sync, crashed] = [{ isRoutine: true }, {}];

  it('give way to the others of their step', () => {
    assert.deepEqual(notableEvents({ now: [sync, crashed], scene: null }), [crashed]);
  });

  it('are told if there are no others, except in a scene', () => {
    assert.deepEqual(notableEvents({ now: [sync], scene: null }), [sync]);
    assert.deepEqual(notableEvents({ now: [sync], scene: {} }), []);
  });
});
