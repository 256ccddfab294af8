import assert from 'node:assert/strict';
import { signal } from '@preact/signals';
import { MARK_SHAPES, Marks } from '../../webviews/simulation/vocabulary.ts';

describe('the marks of messages', () => {
  it('are hollow for answers, with the shape of their requests, whichever is seen first', () => {
    const answers = { Accepted: 'Accept', Promise: 'Prepare', Preempted: null };
    const marks = new Marks(() => answers, signal([]));
    const seen = ['Promise', 'Heartbeat', 'Accept', 'Preempted', 'Prepare', 'Accepted'].map(
      (type) => [type, marks.of(type)] as const,
    );
    const look = Object.fromEntries(seen);
    assert.deepEqual(
      seen.filter(([, { hollow }]) => hollow).map(([type]) => type),
      ['Promise', 'Preempted', 'Accepted'],
    );
    assert.deepEqual(
      [look['Promise']?.shape, look['Accepted']?.shape],
      [look['Prepare']?.shape, look['Accept']?.shape],
    );
    assert.equal(
      new Set(['Prepare', 'Accept', 'Heartbeat', 'Preempted'].map((type) => look[type]?.shape)).size,
      MARK_SHAPES.length,
    );
    assert.deepEqual(marks.of('Promise'), look['Promise']);
  });

  it('are in the legend while they are in the picture, with the latest others', () => {
    const marks = new Marks(() => ({}), signal([]));
    const legendFor = (shown: string): string => marks.legendFor(new Set(shown)).join('');
    const legends = ['ab', '', 'cde', 'a', 'f', 'b', 'gfedcba', ''].map(legendFor);
    assert.deepEqual(legends, ['ab', 'ab', 'abcde', 'abcde', 'acdef', 'abdef', 'abcdefg', 'abcde']);
  });

  it('differ in more than color, however many there are', () => {
    const marks = new Marks(() => ({ refunded: 'refund' }), signal([]));
    const types = ['order', 'charge', 'reserve', 'ship', 'deduct', 'refund', 'refunded', 'release', 'cancel', 'drop'];
    const looks = types.map((type) => marks.of(type));
    assert.deepEqual(
      looks.map(({ letter }) => letter),
      ['', '', '', '', 'D', 'R', 'R', 'R', 'C', 'R'],
    );
    assert.equal(new Set(looks.map((look) => JSON.stringify(look))).size, types.length);
  });

  it('stay the same when the panel is loaded again', () => {
    const types = signal<readonly string[]>([]);
    const before = new Marks(() => ({}), types);
    const looks = ['RequestVote', 'AppendEntries'].map((type) => before.of(type));
    const after = new Marks(() => ({}), signal(types.value));
    assert.deepEqual(
      ['AppendEntries', 'RequestVote'].map((type) => after.of(type)),
      looks.toReversed(),
    );
  });
});
