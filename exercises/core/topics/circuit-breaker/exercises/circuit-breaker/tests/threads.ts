/** The bonus step: calls on several threads. Every check holds for each order in which the calls may take effect. */
import type { Call, Concurrently, Grading, LearnerObject, Ref } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { inBothOrders, type Race } from '../../../../../shared-tests/patterns/threads.ts';
import { OPTIONS } from './circuit.ts';
import type { Options } from './model.ts';

const ERROR = 'the dependency failed';
const ATOMIC =
  'Recording a result and the transition that follows from it have to be one atomic step. What can another thread do in the middle of yours?';
/** The milliseconds that right code may need to get a lock or to pass on a result. */
const SETTLING = 5;

type Outcome = 'succeeds' | 'fails' | 'succeeds at once' | 'fails at once';

/** A breaker that opens when half of the calls have failed, by default of at least four, and allows one probe. */
class Breaker {
  private readonly t: Grading;
  private readonly options: Options;
  private readonly object: LearnerObject;
  private readonly actions = new Map<Call, { hasRun: boolean }>();

  constructor(t: Grading, options: Partial<Options> = {}) {
    this.t = t;
    this.options = { ...OPTIONS, probes: 1, ...options };
    this.object = t.learner.create('CircuitBreaker', this.options);
  }

  /** @param outcome or the promise of one */
  start(outcome: Outcome | Ref, duration = 50): Call {
    const { t } = this;
    const state = { hasRun: false };
    const action = (): Ref | string => {
      state.hasRun = true;
      if (typeof outcome !== 'string') return outcome;
      if (outcome === 'succeeds at once') return 'result';
      if (outcome === 'fails at once') return t.failAtOnce(ERROR);
      return outcome === 'succeeds' ? t.after(duration, 'result') : t.failAfter(duration, ERROR);
    };
    const call = this.object.start('execute', t.callback(action));
    this.actions.set(call, state);
    return call;
  }

  /** Whether the breaker has called a call's action. */
  hasRun(call: Call): boolean {
    return this.actions.get(call)!.hasRun;
  }

  race(race: Race, one: Outcome, other: Outcome): readonly Call[] {
    return race(
      () => this.start(one),
      () => this.start(other),
    );
  }

  run(outcome: Outcome, times = 1): Call {
    const call = this.start(outcome);
    call.wait();
    return times > 1 ? this.run(outcome, times - 1) : call;
  }

  /** Makes one more call, which an open breaker has to refuse, and a closed one has to let through. */
  expectNextCall(state: 'open' | 'closed', message: string, hint?: string): void {
    expectState(this.t, [this.run('succeeds')], state, message, hint);
  }

  /** Starts more calls than a half-open breaker would let through. */
  expectClosed(message: string, hint?: string): void {
    expectState(this.t, this.startCrowd(), 'closed', message, hint);
  }

  /** Waits for the end of the open time, after which no counter may be left over from the race. */
  expectProbesLater(): void {
    const { openTime, probes } = this.options;
    this.t.advance(openTime + SETTLING);
    this.t.note('Then the open time passes.');
    const calls = this.startCrowd();
    const message = "The breaker doesn't let all of its probes through, although its open time has passed.";
    expectState(this.t, calls.slice(0, probes), 'closed', message);
    expectState(this.t, calls.slice(probes), 'open', `The breaker lets more than ${sayProbes(probes)} through.`);
  }

  /** Opens the breaker, and waits until the next call is a probe. */
  awaitProbes(): this {
    this.run('fails', this.options.minimumCalls);
    this.t.advance(this.options.openTime + 1);
    return this;
  }

  private startCrowd(): readonly Call[] {
    return Array.from({ length: this.options.probes + 1 }, () => {
      const call = this.start('succeeds');
      this.t.advance(SETTLING);
      return call;
    });
  }
}

function sayProbes(probes: number): string {
  return probes === 1 ? '1 probe' : `${probes} probes`;
}

/** An error that is neither a refusal nor the action's fails the test. */
function isAdmitted(call: Call): boolean {
  call.wait();
  if (call.error?.is('CircuitOpenError')) return false;
  return call.error?.message.includes(ERROR) || call.value !== undefined;
}

function expectAdmitted(t: Grading, calls: readonly Call[], expected: number, hint: string): void {
  const { length } = calls.filter(isAdmitted);
  const message = `The breaker let ${length} of ${calls.length} concurrent calls through, but it had room for exactly ${expected}.`;
  t.expect.ok(length === expected, message, { hint });
}

function expectState(
  t: Grading,
  calls: readonly Call[],
  state: 'open' | 'closed',
  message: string,
  hint = ATOMIC,
): void {
  const wrong = calls.find((call) => isAdmitted(call) !== (state === 'closed'));
  t.expect.ok(!wrong, message, {
    hint,
    evidence: [cite.failure(wrong?.event?.end, state === 'open' ? 'should be refused' : 'should go through')],
  });
}

export function limitsConcurrentProbes(t: Grading): void {
  const hint = 'Checking for a free probe and taking it have to be one atomic step, and so does becoming half-open.';
  t.interleavings((t, concurrently) => {
    const breaker = new Breaker(t, { probes: 2 }).awaitProbes();
    breaker.start('succeeds');
    t.advance(1);
    t.note('The breaker is half-open, and one of its 2 probes is left.');
    const calls = concurrently(() => [breaker.start('succeeds at once'), breaker.start('succeeds at once')]);
    expectAdmitted(t, calls, 1, hint);
  });
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t, { probes: 3 }).awaitProbes();
    breaker.start('succeeds', OPTIONS.slowCall - 1);
    t.advance(1);
    t.note('The breaker is half-open, with 1 of its 3 probes in flight. One probe finishes while the last one starts.');
    expectAdmitted(t, breaker.race(race, 'succeeds at once', 'succeeds'), 2, hint);
    breaker.expectNextCall('open', 'The breaker lets a fourth probe through, but it allows only 3.');
  });
  for (const probes of [1, 2])
    t.interleavings((t, concurrently) => {
      const breaker = new Breaker(t, { probes }).awaitProbes();
      t.note(`The breaker's open time has passed, and it allows ${sayProbes(probes)}.`);
      const calls = concurrently(() => Array.from({ length: probes + 1 }, () => breaker.start('succeeds')));
      expectAdmitted(t, calls, probes, hint);
    });
}

export function countsConcurrentResults(t: Grading): void {
  for (const hasOldCalls of [false, true])
    t.interleavings((t, concurrently) => {
      const breaker = new Breaker(t);
      if (hasOldCalls) {
        breaker.run('fails');
        t.advance(OPTIONS.window * 0.6);
      }
      breaker.run('succeeds', 2);
      t.note('The breaker is closed, and 2 calls have succeeded. It opens when half of at least 4 calls have failed.');
      if (hasOldCalls) {
        t.advance(OPTIONS.window * 0.6);
        t.note('An older failure has left the window since then.');
      }
      concurrently(() => [breaker.start('fails'), breaker.start('fails')]).forEach(isAdmitted);
      breaker.expectNextCall('open', 'The breaker is still closed, although 2 of 4 calls have failed.');
    });
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t);
    breaker.run('fails');
    breaker.run('succeeds');
    t.note('The breaker is closed, and 1 of 2 calls has failed. It opens when half of at least 4 calls have failed.');
    breaker.race(race, 'fails at once', 'succeeds at once').forEach(isAdmitted);
    breaker.expectNextCall('open', 'The breaker is still closed, although 2 of 4 calls have failed.');
  });
  t.interleavings((t, concurrently) => {
    const breaker = new Breaker(t);
    breaker.run('succeeds');
    t.note('The breaker is closed, and 1 call has succeeded. It opens when half of at least 4 calls have failed.');
    concurrently(() => [breaker.start('succeeds'), breaker.start('succeeds')]).forEach(isAdmitted);
    t.note('Then 2 calls fail.');
    breaker.run('fails', 2);
    breaker.expectNextCall('closed', 'The breaker has opened, although only 2 of 5 calls have failed.');
  });
  t.interleavings((t, concurrently) => {
    const breaker = new Breaker(t, { probes: 2 }).awaitProbes();
    t.note("The breaker's open time has passed, and it allows 2 probes.");
    const probes = concurrently(() => [breaker.start('succeeds'), breaker.start('succeeds')]);
    expectAdmitted(t, probes, 2, 'Can a thread see that the breaker is half-open before its counters are reset?');
    breaker.expectClosed("The breaker hasn't closed, although both probes have succeeded.");
  });
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t, { probes: 2 }).awaitProbes();
    t.note("The breaker's open time has passed, and it allows 2 probes. One of them fails.");
    breaker.race(race, 'fails', 'succeeds').forEach(isAdmitted);
    breaker.expectNextCall('open', "The breaker isn't open after a failed probe.");
    breaker.expectProbesLater();
  });
}

export function changesStateAtomically(t: Grading): void {
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t).awaitProbes();
    t.note("The breaker's open time has passed, and it allows 1 probe. A failed probe opens it again.");
    const hint = 'Can a thread see that the breaker is open, but still see the time of its last opening?';
    expectAdmitted(t, breaker.race(race, 'fails at once', 'succeeds'), 1, hint);
  });
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t);
    t.advance(OPTIONS.openTime);
    breaker.run('fails', OPTIONS.minimumCalls - 1);
    t.note('The breaker is closed, and one more finished call opens it.');
    breaker.race(race, 'fails at once', 'succeeds at once').forEach(isAdmitted);
    breaker.expectNextCall('open', "The breaker isn't open, although at least 3 of 4 calls have failed.");
    breaker.expectProbesLater();
  });
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t, { minimumCalls: 1 });
    const opensAt = t.now;
    t.note(
      'This breaker is closed, and a single failure opens it. A slow call starts at that moment, and fails later.',
    );
    const half = OPTIONS.openTime / 2;
    race(
      () => breaker.start('fails', half),
      () => breaker.start('fails at once'),
    ).forEach(isAdmitted);
    t.advance(opensAt + OPTIONS.openTime + half / 2 - t.now);
    breaker.expectNextCall('closed', 'The breaker refuses a probe, although its open time has passed.');
  });
  inBothOrders(t, (t, race) => {
    const breaker = new Breaker(t).awaitProbes();
    t.note("The breaker's open time has passed, and it allows 1 probe. A successful probe closes it.");
    const [hasClosed, hasFailed] = breaker.race(race, 'succeeds at once', 'fails at once').map(isAdmitted);
    // Otherwise, the failing call was the probe.
    if (!hasClosed) return breaker.expectNextCall('open', "The breaker isn't open after a failed probe.");
    const failures = OPTIONS.minimumCalls - (hasFailed ? 1 : 0);
    t.note(`Then ${failures} calls fail.`);
    const early =
      'The breaker refuses a call, although its probe has succeeded and fewer than 4 calls have failed since.';
    expectState(t, [breaker.run('fails', failures)], 'closed', early);
    breaker.expectNextCall('open', 'The breaker is still closed, although 4 of 4 calls have failed.');
  });
}

/** A breaker whose whole open time fits into one pause. */
const QUICK = { minimumCalls: 1, openTime: 20, slowCall: OPTIONS.window };
const LATE = 'Checking that a result is still current and recording it have to be one atomic step.';

export function ignoresLateResults(t: Grading): void {
  for (const state of ['closed', 'half-open'])
    for (const outcome of ['fails at once', 'succeeds at once'] as const)
      t.interleavings((t, concurrently) => {
        const probes = state === 'closed' ? 1 : 2;
        const breaker = new Breaker(t, { ...QUICK, probes });
        if (state === 'half-open') breaker.awaitProbes();
        t.note(`This breaker is ${state}. A single failure opens it for 20 ms, and it allows ${sayProbes(probes)}.`);
        const results = Array.from({ length: probes }, () => t.deferred());
        const startProbes = (): Call[] => results.map(({ promise }) => breaker.start(promise));
        if (!overtake(t, concurrently, breaker, outcome, startProbes)) return;
        for (const result of results) {
          const message = 'The breaker lets a call through, although its last probe is still in flight.';
          breaker.expectNextCall('open', message, LATE);
          t.note('Then a probe succeeds.');
          result.resolve('result');
          t.advance(SETTLING);
        }
        breaker.expectClosed("The breaker hasn't closed, although all of its probes have succeeded.", LATE);
      });
  t.interleavings((t, concurrently) => {
    const breaker = new Breaker(t, QUICK);
    t.note('This breaker is closed. A single failure opens it for 20 ms, and a single probe closes it again.');
    const run = overtake(t, concurrently, breaker, 'fails at once', () => [breaker.start('succeeds at once')]);
    // A call that is paused before it's admitted may rightly count for the new window.
    if (run?.haveBegunInTime)
      breaker.expectClosed("The breaker isn't closed, although no call has failed since its probe succeeded.", LATE);
  });
}

/**
 * Starts a call, and during its pause, opens the breaker and starts the probes. Returns undefined unless the run shows
 * both transitions, because the paused thread may hold a lock, or may be the one that makes them.
 */
function overtake(
  t: Grading,
  concurrently: Concurrently,
  breaker: Breaker,
  outcome: Outcome,
  startProbes: () => readonly Call[],
): { readonly haveBegunInTime: boolean } | undefined {
  let [haveBegunInTime, isOvertaken] = [false, false];
  const start = (): Call[] => {
    const calls = [breaker.start(outcome), breaker.start('fails at once')];
    t.advance(1);
    haveBegunInTime = calls.every((call) => breaker.hasRun(call) || call.state === 'threw');
    const witness = breaker.start('fails at once');
    t.advance(1);
    const hasOpened = witness.error?.is('CircuitOpenError') ?? false;
    t.advance(QUICK.openTime + 1);
    if (hasOpened) {
      const probes = startProbes();
      t.advance(1);
      isOvertaken = probes.every((probe) => breaker.hasRun(probe));
    }
    return [...calls, witness];
  };
  concurrently(start, { pause: QUICK.openTime + 10 }).forEach(isAdmitted);
  return isOvertaken ? { haveBegunInTime } : undefined;
}
