import type { Call, Draw, Grading, History } from 'dsim/grading';
import { Circuit, endOf, outcomeOf, type Attempt, type Options } from './circuit.ts';
import { Model } from './model.ts';

/** Calls that all end in the same way, one after the other. */
export interface Burst {
  readonly calls: number;
  readonly succeed: boolean;
  readonly duration: number;
  /** Between the beginnings of two of them. */
  readonly pause: number;
}

/** A call that throws before it returns a promise. */
const AT_ONCE = 0;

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
    // Binary fractions are exact, so no rounding decides. Some are just above a rate that a few calls can reach.
    failureRate: Math.min(1, random.between(2, 8) / 8 + random.pick([0, 0, 1 / 1_024])),
    window: (2 + random.upTo(1_000)) * 10 + 5,
    minimumCalls: random.between(1, 6),
    slowCall: random.pick([100, 30, 700]),
    openTime: random.between(10, 40) * 10 + 5,
    probes: random.between(1, 4),
  };
  const comparison = new Comparison(t, options);
  const calls = (random: Draw, succeed: boolean): readonly Call[] => {
    const duration = random.chance(0.3) ? random.upTo(90) * 10 + 3 : 3;
    return Array.from({ length: random.pick([1, 1, 2, 5]) }, () => comparison.call(succeed, duration));
  };
  history.play({
    actions: {
      succeed: (random) => calls(random, true),
      fail: (random) => calls(random, false),
      'succeed slowly': () => comparison.call(true, options.slowCall + 3),
      'fail at once': () => comparison.call(false, AT_ONCE),
    },
    pauses: [options.openTime, options.openTime / 2, options.window / 2, options.window],
    grain: 10,
  });
}

/** Calls begin at 3 ms past a multiple of 10 and end at 6 ms past one. */
export function compare(t: Grading, bursts: readonly Burst[], options: Options): void {
  const comparison = new Comparison(t, options);
  t.advance(3);
  for (const { calls, succeed, duration, pause } of bursts) {
    for (let call = 0; call < calls; call++) {
      comparison.call(succeed, duration);
      t.advance(pause);
    }
  }
}

/** The learner's breaker and the model, which have to let through and refuse the same calls. */
class Comparison {
  private readonly t: Grading;
  private readonly options: Options;
  private readonly circuit: Circuit;
  private readonly model: Model;
  private readonly underWay: { readonly endsAt: number; readonly end: () => void }[] = [];
  /** The last end of a call that changed the state or came too late. It is the likely cause of a difference. */
  private lastChange = '';

  constructor(t: Grading, options: Options) {
    this.t = t;
    this.options = options;
    this.circuit = new Circuit(t, options);
    this.model = new Model(options);
  }

  call(succeed: boolean, duration: number): Call {
    const { t, circuit, model, underWay } = this;
    underWay.sort((one, other) => one.endsAt - other.endsAt);
    while (underWay[0] && underWay[0].endsAt <= t.now) underWay.shift()?.end();
    const attempt = this.start(succeed, duration);
    const admission = model.begin(t.now);
    if (!admission) {
      circuit.expectRefused(attempt, model.rule + this.lastChange);
      return attempt.call;
    }
    circuit.expectLetThrough(attempt, model.rule + this.lastChange);
    const endsAt = t.now + duration;
    const end = (): void => {
      const change = model.end(admission, endsAt, succeed);
      if (change) {
        const slow = succeed && duration > this.options.slowCall ? ', which is slow' : '';
        const told = `At ${endsAt} ms, a call ${succeed ? 'succeeded' : 'failed'} after ${duration} ms${slow}. ${change}`;
        t.note(told);
        this.lastChange = ` ${told}`;
      }
      t.expect.ok(outcomeOf(attempt) === (succeed ? 'succeeded' : 'failed'), 'A call ends as its action does.', {
        expected: `the call has ${succeed ? 'succeeded' : 'failed'}`,
        actual: `the call ${endOf(attempt)}`,
      });
    };
    underWay.push({ endsAt, end });
    return attempt.call;
  }

  private start(succeed: boolean, duration: number): Attempt {
    if (duration !== AT_ONCE)
      return succeed ? this.circuit.startSuccess(duration) : this.circuit.startFailure(duration);
    return this.circuit.start(() => {
      throw new Error('thrown at once');
    });
  }
}
