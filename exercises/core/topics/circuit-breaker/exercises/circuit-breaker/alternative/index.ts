/** A breaker with running counts: a timer takes each call out again when it leaves the window, and another one ends the open time. */
interface Options {
  failureRate: number;
  window: number;
  minimumCalls: number;
  slowCall: number;
  openTime: number;
  probes: number;
}

export class CircuitOpenError extends Error {}

type Report = (failed: boolean) => void;

/** Admits or refuses a new call. It returns a callback for the call's outcome, or null to refuse it. */
type Gate = () => Report | null;

export class CircuitBreaker {
  private gate: Gate;

  constructor(private options: Options) {
    this.gate = this.closed();
  }

  execute<Result>(action: () => Promise<Result>): Promise<Result> {
    const report = this.gate();
    if (report === null) return Promise.reject(new CircuitOpenError('not now'));
    const begin = performance.now();
    return new Promise<Result>((resolve) => resolve(action())).then(
      (result) => {
        report(performance.now() - begin > this.options.slowCall);
        return result;
      },
      (error: unknown) => {
        report(true);
        throw error;
      },
    );
  }

  private closed(): Gate {
    const { window, minimumCalls, failureRate } = this.options;
    let calls = 0;
    let failures = 0;
    const gate: Gate = () => (failed) => {
      if (this.gate !== gate) return;
      calls++;
      if (failed) failures++;
      if (calls >= minimumCalls && failures >= failureRate * calls) {
        this.gate = this.open();
        return;
      }
      setTimeout(() => {
        calls--;
        if (failed) failures--;
      }, window + 1);
    };
    return gate;
  }

  private open(): Gate {
    setTimeout(() => {
      this.gate = this.halfOpen();
    }, this.options.openTime);
    return () => null;
  }

  private halfOpen(): Gate {
    let left = this.options.probes;
    let missing = this.options.probes;
    const gate: Gate = () => {
      if (left === 0) return null;
      left--;
      return (failed) => {
        if (this.gate !== gate) return;
        if (failed) this.gate = this.open();
        else if (--missing === 0) this.gate = this.closed();
      };
    };
    return gate;
  }
}
