import type { Call, Draw, Grading, History } from 'dsim/grading';
import { AT_ONCE, Circuit, failure, success, type Action } from './circuit.ts';
import type { Options } from './model.ts';

/**
 * Random calls to the learner's breaker and to the model, each while any others are under way. Calls begin at multiples
 * of 10 ms, and nothing else happens then, so nothing ever depends on which of two simultaneous things comes first.
 */
export function expectToAgree(t: Grading): void {
  t.histories({ runs: 120, steps: 24, run: callAtRandom });
}

function callAtRandom(t: Grading, history: History): void {
  const { random } = history;
  const options: Options = {
    // Binary fractions are exact, so rounding can't matter. Some are just above a rate that a few calls can reach.
    failureRate: Math.min(1, random.between(2, 8) / 8 + random.pick([0, 0, 1 / 1_024])),
    window: (2 + random.upTo(1_000)) * 10 + 5,
    minimumCalls: random.between(1, 6),
    slowCall: random.pick([100, 30, 700]),
    openTime: random.between(10, 40) * 10 + 5,
    probes: random.between(1, 4),
  };
  const circuit = new Circuit(t, options);
  const calls = (random: Draw, action: (takes: number) => Action): readonly Call[] => {
    const duration = random.chance(0.3) ? random.upTo(90) * 10 + 3 : 3;
    return Array.from({ length: random.pick([1, 1, 2, 5]) }, () => circuit.execute(action(duration)));
  };
  history.play({
    actions: {
      succeed: (random) => calls(random, success),
      fail: (random) => calls(random, failure),
      'succeed slowly': () => circuit.execute(success(options.slowCall + 3)),
      'fail at once': () => circuit.execute(failure(AT_ONCE)),
    },
    pauses: [options.openTime, options.openTime / 2, options.window / 2, options.window],
    grain: 10,
  });
}
