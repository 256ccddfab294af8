export interface Options {
  readonly failureRate: number;
  readonly window: number;
  readonly minimumCalls: number;
  readonly slowCall: number;
  readonly openTime: number;
  readonly probes: number;
}

/** The time between two state changes. A call counts only if it ends in the period in which it began. */
export interface Period {
  readonly state: 'closed' | 'open' | 'half-open';
  readonly since: number;
  readonly previous?: Period;
  admitted: number;
  /** The calls that counted when the last one finished: those in the window, or the probes. */
  finished: readonly { readonly at: number; readonly failed: boolean }[];
  /** How many calls have left the window. */
  expired: number;
  /** How many calls of earlier periods have ended in this one. */
  late: number;
}

/** A model of a correct breaker, with enough history to explain its decisions. */
export class Model {
  readonly options: Options;
  period = newPeriod('closed', 0);

  constructor(options: Options) {
    this.options = options;
  }

  /** @returns whether the call goes through */
  begin(now: number): boolean {
    this.reach(now);
    const { period } = this;
    if (period.state === 'open' || (period.state === 'half-open' && period.admitted === this.options.probes))
      return false;
    period.admitted++;
    return true;
  }

  end(period: Period, now: number, failed: boolean): void {
    const { probes, window, minimumCalls, failureRate } = this.options;
    this.reach(now);
    if (period !== this.period) {
      this.period.late++;
      return;
    }
    const all = [...period.finished, { at: now, failed }];
    period.finished = period.state === 'closed' ? all.filter(({ at }) => now - at <= window) : all;
    const calls = period.finished.length;
    period.expired += all.length - calls;
    const opens =
      period.state === 'closed' ? calls >= minimumCalls && failuresOf(period) / calls >= failureRate : failed;
    if (opens) this.period = newPeriod('open', now, period);
    else if (period.state === 'half-open' && calls === probes) this.period = newPeriod('closed', now, period);
  }

  private reach(now: number): void {
    const until = this.period.since + this.options.openTime;
    if (this.period.state === 'open' && now >= until) this.period = newPeriod('half-open', until, this.period);
  }
}

export function failuresOf({ finished }: Period): number {
  return finished.filter(({ failed }) => failed).length;
}

function newPeriod(state: Period['state'], since: number, previous?: Period): Period {
  return { state, since, previous, admitted: 0, finished: [], expired: 0, late: 0 };
}
