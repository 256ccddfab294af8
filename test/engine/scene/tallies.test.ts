import assert from 'node:assert/strict';
import type { MessageFate } from '../../../src/engine/scene/scene.ts';
import { RunningTallies } from '../../../src/engine/scene/tallies.ts';
import type { EventKind, TraceEvent } from '../../../src/engine/sim/trace.ts';

const message = (text: string, from = 0, to = 1) => ({ id: 0, from, to, message: text, sentAt: 0, arrivesAt: 0 });

type Happening = readonly [time: number, kind: EventKind, node: number | null, payload?: unknown];

function tallied(weighs: boolean, ...events: readonly Happening[]): RunningTallies<string> {
  const tallies = new RunningTallies<string>(3, (text) => text.slice(0, 1), weighs);
  events.forEach(([time, kind, node, payload = null], id) => {
    const event: TraceEvent = { id, time, kind, node, cause: null, payload };
    tallies.add(kind === 'note' ? String(payload) : kind, event);
  });
  return tallies;
}

describe('the counts of a run', () => {
  it('include how often each kind of event happened where, and when it did first and last', () => {
    const tallies = tallied(false, [5, 'crash', 2], [7, 'crash', 0], [9, 'crash', 2], [10, 'heal', null]);
    const seen = (name: string, nodes?: readonly number[]) => [
      tallies.occurrences(name, nodes),
      tallies.time('first', name, nodes),
      tallies.time('last', name, nodes),
    ];
    assert.deepEqual(seen('crash'), [3, 5, 9]);
    assert.deepEqual(seen('crash', [2]), [2, 5, 9]);
    assert.deepEqual(seen('crash', [0, 1]), [1, 7, 7]);
    assert.deepEqual(seen('heal'), [1, 10, 10]);
    for (const never of [seen('crash', []), seen('crash', [1]), seen('heal', [0]), seen('pause')])
      assert.deepEqual(never, [0, undefined, undefined]);
  });

  it("include each message's fate: at the sender if it is sent or lost, at the receiver if it arrives", () => {
    const [one, other] = [message('apple'), message('box', 1, 2)];
    const tallies = tallied(
      true,
      [0, 'send', 0, one],
      [0, 'send', 1, other],
      [1, 'deliver', 1, one],
      [2, 'lose', 1, other],
      [3, 'blocked', 0, one],
      [4, 'refused', 2, other],
      [5, 'drop', 1, one],
      [6, 'duplicate', 0, one],
    );
    const count = (what: MessageFate, type: string | null = null, nodes?: readonly number[]) =>
      tallies.messages({ what, type, unit: 'messages' }, nodes);
    const [sent, delivered, lost] = [count.bind(null, 'sent'), count.bind(null, 'delivered'), count.bind(null, 'lost')];
    assert.deepEqual([sent(), sent('a'), sent('a', [1]), sent(null, [1])], [2, 1, 0, 1]);
    assert.deepEqual([delivered(), delivered(null, [0]), delivered(null, [1])], [1, 0, 1]);
    assert.deepEqual([lost(), lost('b'), lost(null, [0]), lost(null, [1])], [4, 2, 2, 2]);
    const bytes = (type: string | null, of = tallies) => of.messages({ what: 'sent', type, unit: 'bytes' }, undefined);
    assert.deepEqual([bytes(null), bytes('b'), bytes(null, tallied(false, [0, 'send', 0, one]))], [12, 5, 0]);
  });
});
