import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';
import { hintFor, sayAdmitted, sayRefused } from './diagnosis.ts';
import { Model, type Options, type Period } from './model.ts';

export const OPTIONS: Options = {
  failureRate: 0.5,
  window: 10_000,
  minimumCalls: 4,
  slowCall: 500,
  openTime: 2_000,
  probes: 3,
};

/** More calls than any half-open breaker admits. One that admits them all acts as if it were closed. */
export const CROWD = 10;
/** The duration of an action that fails before it waits for anything. */
export const AT_ONCE = 0;

/** A breaker may time a probe out after slowCall. A slow one ends this soon after that, so both ways agree. */
const SLOW_PROBE = 3;

const ERROR = 'the dependency failed';
const at = 'CircuitBreaker.execute';

export interface Action {
  readonly fails: boolean;
  readonly takes: number;
  readonly result?: unknown;
  /** Only for an action that fails at once. */
  readonly errorName?: string;
}

export const success = (takes = 10): Action => ({ fails: false, takes, result: 'result' });
export const failure = (takes = 10): Action => ({ fails: true, takes });

/**
 * As a function, it learns how many calls of a `CROWD` the breaker admits, which shows the state that it is in. With
 * `after`, it makes calls of its own.
 */
type Hint = string | ((admitted: number) => string) | { after(): string };

interface Running {
  readonly action: Action;
  readonly call: Call;
  readonly period: Period;
  readonly endsAt: number;
}

/** The learner's breaker next to the model. Both have to admit and refuse the same calls. */
export class Circuit {
  private readonly t: Grading;
  private readonly breaker: LearnerObject;
  private readonly model: Model;
  private readonly running: Running[] = [];

  constructor(t: Grading, options: Partial<Options> = {}) {
    this.t = t;
    this.model = new Model({ ...OPTIONS, ...options });
    this.breaker = t.learner.create('CircuitBreaker', this.model.options);
  }

  /** Starts a call, and checks whether it goes through. */
  execute(planned: Action, hint?: Hint): Call {
    const { t, model } = this;
    this.settle();
    const mayPass = model.begin(t.now);
    const longest = model.period.state === 'half-open' ? model.options.slowCall + SLOW_PROBE : Infinity;
    const action = { ...planned, takes: Math.min(planned.takes, longest) };
    const { call, isCalled } = this.send(action);
    const isRefused = call.error?.is('CircuitOpenError') && !(isCalled && action.errorName);
    if (!isCalled && !isRefused) this.failUndecided(call);
    if (isCalled && isRefused)
      t.expect.fail('execute() ran the action, and then failed with a CircuitOpenError of its own.', {
        at,
        hint: 'Decide whether to refuse before you call the action. A call that went through ends as its action does.',
      });
    if (isCalled !== mayPass)
      t.expect.fail(isCalled ? sayAdmitted(model, t.now) : sayRefused(model, t.now), {
        expected: isCalled ? 'the call is refused' : 'the action runs',
        actual: isCalled ? 'the action runs' : 'the call is refused',
        at,
        hint: this.textOf(hint ?? hintFor(model), isCalled),
      });
    if (!isCalled) return call;
    if (action.takes !== AT_ONCE && call.state === 'returned')
      t.expect.fail('execute() returned while its action was still running.', {
        at,
        hint: 'Wait for the action, and return its result.',
      });
    this.running.push({ action, call, period: model.period, endsAt: t.now + action.takes });
    return call;
  }

  /** Starts calls at the same moment. */
  start(action: Action, count = 1, hint?: Hint): this {
    for (let call = 0; call < count; call++) this.execute(action, hint);
    return this;
  }

  /** Makes a call, and waits for it. */
  run(action: Action, hint?: Hint): this {
    return this.start(action, 1, hint).wait(action.takes);
  }

  /** Makes calls one after the other, each of which takes 10 ms: `S` succeeds, `F` fails. */
  calls(script: string, hint?: Hint): this {
    for (const letter of script) this.run(letter === 'S' ? success() : failure(), hint);
    return this;
  }

  /** Starts one more call, which shows what the breaker has made of the earlier ones. */
  verify(hint?: Hint): this {
    return this.start(success(), 1, hint);
  }

  /** Like `verify`, for a breaker that should just have opened. The hint depends on whether more failures open it. */
  verifyOpen(ifLate: string, ifNever: string): this {
    const opensLater = (): boolean => {
      for (let call = 0; call < CROWD; call++) {
        if (!this.send(failure()).isCalled) return true;
        this.t.advance(10);
      }
      return false;
    };
    return this.verify({ after: () => (this.t.untold(opensLater) ? ifLate : ifNever) });
  }

  wait(milliseconds: number): this {
    this.t.advance(milliseconds);
    this.settle();
    return this;
  }

  /** Opens the breaker, with calls that take 40 ms in all. */
  open(): this {
    return this.calls('FFFF');
  }

  /** Opens the breaker and waits until it is half-open. */
  halfOpen(): this {
    return this.open().wait(OPTIONS.openTime + 1);
  }

  private send({ fails, takes, result, errorName = 'Error' }: Action): { call: Call; isCalled: boolean } {
    const { t } = this;
    let isCalled = false;
    const dependency = (): Ref => {
      if (isCalled)
        t.expect.fail('execute() called the action a second time. It has to call it once.', { at, hint: '' });
      isCalled = true;
      if (takes === AT_ONCE) throw Object.assign(new Error(ERROR), { name: errorName });
      return fails ? t.failAfter(takes, ERROR) : t.after(takes, result);
    };
    const call = this.breaker.start('execute', t.callback(dependency));
    return { call, isCalled };
  }

  private textOf(hint: Hint, isCalled: boolean): string {
    if (typeof hint === 'string') return hint;
    return 'after' in hint ? hint.after() : hint(isCalled ? this.countAdmitted() : 0);
  }

  /** Includes the call that has just gone through. */
  private countAdmitted(): number {
    const others = this.t.untold(() => Array.from({ length: CROWD - 1 }, () => this.send(success())));
    return 1 + others.filter(({ isCalled }) => isCalled).length;
  }

  private failUndecided(call: Call): never {
    return this.t.expect.fail(`execute() neither called the action nor refused the call: it ${endOf(call)}.`, {
      at,
      hint:
        call.state === 'pending'
          ? 'The breaker decides immediately. Does this call wait for a timer, or for a lock that another call holds during its action?'
          : 'Every refusal is a CircuitOpenError, whether the breaker is open or half-open.',
    });
  }

  /** Tells the model about the calls that have ended by now. */
  private settle(): void {
    const { t, model, running } = this;
    running.sort((one, other) => one.endsAt - other.endsAt);
    while (running[0] && running[0].endsAt <= t.now) {
      const ended = running.shift()!;
      const { action, period, endsAt } = ended;
      const isLate = period !== model.period;
      const isSlow = action.takes > model.options.slowCall;
      model.end(period, endsAt, action.fails || isSlow);
      let hint = 'Record the outcome, and then pass the result or the error on unchanged.';
      if (isLate) {
        t.note(`The call that ended at ${endsAt} ms began in an earlier state, so it doesn’t count.`);
        hint = 'The breaker changed state during this call. It ignores the outcome, but the caller still gets it.';
      } else if (period !== model.period) {
        t.note(`After the call that ended at ${endsAt} ms, the breaker should be ${model.period.state}.`);
        hint = 'This call changes the breaker’s state, but its caller still gets the outcome of the action.';
      }
      if (isSlow && !isLate)
        hint =
          'slowCall isn’t a timeout. A slow call counts as failed, but its caller still gets the outcome of the action.';
      const isTimedOut = isSlow && period.state === 'half-open' && ended.call.state === 'threw';
      if (!isTimedOut) this.expectOutcome(ended, hint);
    }
  }

  private expectOutcome({ action, call }: Running, hint: string): void {
    const { expect } = this.t;
    if (action.fails) {
      const isSame = action.errorName
        ? call.state === 'threw'
        : call.error?.message === ERROR && !call.error.is('CircuitOpenError');
      expect.ok(isSame, `The action failed with "${ERROR}", but execute() ${endOf(call)}.`, { at, hint });
    } else {
      expect.ok(
        call.state === 'returned',
        `The action succeeded after ${action.takes} ms, but execute() ${endOf(call)}.`,
        { at, hint },
      );
      expect.equal(call.value, action.result, 'execute() didn’t return the result of its action.', { at, hint });
    }
  }
}

function endOf({ state, error }: Call): string {
  if (error) return `failed with ${error.name}${error.message && `: "${error.message}"`}`;
  return state === 'pending' ? 'is still waiting' : 'returned normally';
}
