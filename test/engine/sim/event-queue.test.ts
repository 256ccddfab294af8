import assert from 'node:assert/strict';
import fc from 'fast-check';
import { EventQueue } from '../../../src/engine/sim/event-queue.ts';

function drain(queue: EventQueue<string>): [number, string][] {
  const popped: [number, string][] = [];
  while (queue.pop()) popped.push([queue.time, queue.item ?? '']);
  return popped;
}

const entries = fc.array(fc.nat({ max: 20 }), { maxLength: 400 });

describe('EventQueue', () => {
  it('returns items by time, and simultaneous ones by their order', () => {
    fc.assert(
      fc.property(entries, (times) => {
        const queue = new EventQueue<string>();
        times.forEach((time, order) => queue.push(time, order, 0, `${order}`));
        const expected = times
          .map((time, order): [number, number] => [time, order])
          .sort(([a, i], [b, j]) => a - b || i - j)
          .map(([time, order]): [number, string] => [time, `${order}`]);
        assert.deepEqual(drain(queue), expected);
      }),
    );
  });

  it("continues from a captured state, which later pushes don't change", () => {
    fc.assert(
      fc.property(entries, entries, (before, after) => {
        const queue = new EventQueue<string>();
        before.forEach((time, order) => queue.push(time, order, 0, `${order}`));
        const state = queue.capture((item) => item);
        after.forEach((time, order) => queue.push(time, 1000 + order, 0, 'later'));
        drain(queue);
        queue.restore(state, (item) => item);
        const copy = new EventQueue<string>();
        copy.restore(state, (item) => item);
        assert.deepEqual(drain(queue), drain(copy));
      }),
    );
  });

  it('can replace an item by another one, in its order', () => {
    fc.assert(
      fc.property(entries, fc.nat(), fc.nat({ max: 25 }), (times, which, time) => {
        fc.pre(times.length > 0);
        const position = which % times.length;
        const [queue, expected] = [new EventQueue<string>(), new EventQueue<string>()];
        times.forEach((due, order) => queue.push(due, order, 0, `${order}`));
        queue.replace(`${position}`, time, 1, 'another');
        times.forEach((due, order) =>
          expected.push(order === position ? time : due, order, 0, order === position ? 'another' : `${order}`),
        );
        assert.deepEqual(drain(queue), drain(expected));
      }),
    );
    const queue = new EventQueue<string>();
    queue.push(5, 0, 2, 'a');
    assert.throws(() => queue.replace('b', 6, 2, 'c'), RangeError);
  });
});
