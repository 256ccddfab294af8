import assert from 'node:assert/strict';
import type { ScriptAction } from '../../../../src/engine/check/shrinking/script.ts';
import { simplerLatencies, weakerActions } from '../../../../src/engine/check/shrinking/weaker.ts';
import { renameScript, withoutNode } from '../../../../src/engine/check/shrinking/without-node.ts';
import type { Latency } from '../../../../src/engine/sim/latency.ts';
import { examples } from '../../examples.ts';
import { actionOf } from '../../sim/script.ts';

/** A message is named by its sender and receiver here: `drop 12` is about one from e1 to e2. */
function scriptActionOf(text: string): ScriptAction {
  const action = actionOf(text);
  if (!('message' in action)) return action;
  return {
    ...action,
    message: { from: Math.floor(action.message / 10), to: action.message % 10, content: 'm', copy: 0 },
  };
}

function wordsOf(data: unknown): string {
  if (Array.isArray(data)) return data.map((group: number[]) => group.join('+')).join(' ');
  return typeof data === 'object' && data !== null ? Object.values(data).map(wordsOf).join(' ') : String(data);
}

const listed = (actions: Iterable<unknown>): string => [...actions].map(wordsOf).join(', ') || 'nothing';

describe('a weaker fault', () => {
  examples(
    `
    has smaller numbers, but still does something
      delay 12 1234 → delay 1 2 m 0 617, delay 1 2 m 0 1000, delay 1 2 m 0 1200, delay 1 2 m 0 1230
      delay 12 1 → nothing
      slow e1 25 → slow 12 1, slow 20 1
      clock e1 -12 1 → clock 1 0 1, clock 1 -6 1, clock 1 -10 1, clock 1 -12 0
      crash e1 torn → crash 1
      crash e1 → nothing
    cuts fewer links
      partition e0+e1 e2+e3 → partition 1 2+3+0, partition 0 2+3+1, partition 0+1+2 3, partition 0+1+3 2
      partition e0 e1 e2+e3 → partition 0+1 2+3, partition 0+2+3 1, partition 0 1+2+3
      partition e0 e1+e2 → nothing
    has fewer unusual settings
      link e0 e1 ordered → link 0 1 constant 10 0 0, link 0 1 constant 0 0 0 true
      network narrow → network constant 10 0 0, network constant 0 0 0 100000
      network → nothing
    `,
    (text) => listed(weakerActions(scriptActionOf(text))),
  );

  it('has a typical latency as a constant, first in whole milliseconds', () => {
    const constant = (value: number): Latency => ({ kind: 'constant', value });
    const latencies: Latency[] = [
      { kind: 'uniform', minimum: 1_000, maximum: 4_000 },
      { kind: 'exponential', minimum: 500, mean: 2_000 },
      { kind: 'normal', mean: 2_500, deviation: 9 },
      { kind: 'lognormal', median: 2_500, sigma: 1 },
      { kind: 'pareto', minimum: 2_500, alpha: 2 },
      { kind: 'mixture', parts: [1, 2_500, 7].map((value) => ({ weight: value, latency: constant(value) })) },
      { kind: 'empirical', quantiles: [0, 0.5, 1].map((probability) => ({ probability, value: 5_000 * probability })) },
    ];
    for (const latency of latencies) assert.deepEqual([...simplerLatencies(latency)], [2_000, 2_500].map(constant));
    assert.deepEqual([...simplerLatencies(constant(2_000))], []);
  });
});

describe('a script without e1', () => {
  examples(
    `
    loses what happens to it, and renumbers the nodes after it
      crash e1, pause e0, resume e2, e1 go, e2 go, heal, network → pause 0, resume 1, command 1 go, heal, network null
      cut e0 e1, mend e1 e2, link e2 e0, partition e0+e1 e2, partition e1 e0+e2
        → link 1 0 null, partition 0 1, partition 0+1
      delay 01 5, drop 12, delay 20 5, copy 02, deliver 20 → delay 1 0 m 0 5, copy 0 1 m 0, deliver 1 0 m 0
    `,
    (text) => {
      const script = text.split(', ').map((action) => ({ at: 1, action: scriptActionOf(action) }));
      return listed(renameScript(script, withoutNode(1), (command) => command).map(({ action }) => action));
    },
  );
});
