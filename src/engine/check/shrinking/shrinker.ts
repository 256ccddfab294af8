/**
 * Simplifies a failing case step by step as long as it keeps failing. Passes know what can be simplified. Each is a
 * coroutine that proposes cases and receives how each one fails, if it does. Passes take turns until a whole round
 * finds nothing. The case is then locally minimal: no single proposal of any pass fails.
 *
 * Hypothesis shrinks its choices in the same way (MacIver and Donaldson, "Test-Case Reduction via Test-Case
 * Generation", ECOOP 2020).
 */

/** A long computation that gives others a turn at each `yield`. */
export type Sliced<Result> = Generator<undefined, Result, undefined>;

export interface Pass<Case, Failure> {
  readonly name: string;
  /**
   * A proposal that fails replaces the present case at once, so the next proposal must start from it. Each proposal
   * must be simpler in a way that no other pass undoes; otherwise shrinking never ends.
   */
  propose(present: Case, failure: Failure): Generator<Case, void, Failure | undefined>;
}

/** A function that says how a case fails; undefined if it doesn't fail for the expected reason. */
export type ShrinkJudge<Case, Failure> = (candidate: Case) => Sliced<Failure | undefined>;

export interface Simplest<Case, Failure> {
  readonly simplest: Case;
  readonly failure: Failure;
}

export type ShrinkResult<Case, Failure> =
  | { readonly kind: 'unfinished' }
  /** The given case doesn't fail. */
  | { readonly kind: 'holds' }
  /** No single proposal of any pass fails. */
  | ({ readonly kind: 'minimal' } & Simplest<Case, Failure>)
  /** The budget ended the search. */
  | ({ readonly kind: 'cut short' } & Simplest<Case, Failure>);

/**
 * Simplifies a failing case, within a budget of tries. Cases are plain data: two with the same JSON count as the same
 * case.
 */
export class Shrinker<Case, Failure> {
  tries = 0;
  /** The current pass; undefined before the first one. */
  pass: string | undefined;
  private readonly budget: number;
  private readonly passes: readonly Pass<Case, Failure>[];
  private readonly judge: ShrinkJudge<Case, Failure>;
  private readonly work: Sliced<ShrinkResult<Case, Failure>>;
  private readonly taken = new Map<string, number>();
  private best: Simplest<Case, Failure> | undefined;
  private ended: ShrinkResult<Case, Failure> | undefined;
  /** The results of all cases tried since the last success. */
  private known = new Map<string, Failure | undefined>();

  /** @param budget the most tries */
  constructor(first: Case, passes: readonly Pass<Case, Failure>[], judge: ShrinkJudge<Case, Failure>, budget = 10_000) {
    this.passes = passes;
    this.judge = judge;
    this.budget = budget;
    this.work = this.shrink(first);
  }

  /** The simplest case so far; undefined until the first one has been tried. */
  get simplest(): Simplest<Case, Failure> | undefined {
    return this.best;
  }

  /** How many proposals of each pass succeeded, in the order of the passes. */
  get simplifications(): readonly { readonly pass: string; readonly count: number }[] {
    return this.passes.map(({ name }) => ({ pass: name, count: this.taken.get(name) ?? 0 }));
  }

  /** Continues for at most this many slices of the judge. The result is final unless it is `unfinished`. */
  run(slices = Infinity): ShrinkResult<Case, Failure> {
    for (let slice = 0; !this.ended && slice < slices; slice++) {
      const { done, value } = this.work.next();
      if (done) this.ended = value;
    }
    return this.ended ?? { kind: 'unfinished' };
  }

  private *shrink(first: Case): Sliced<ShrinkResult<Case, Failure>> {
    const failure = yield* this.try(first);
    if (!failure) return { kind: 'holds' };
    this.best = { simplest: first, failure };
    for (;;) {
      const before: Simplest<Case, Failure> = this.best;
      for (const pass of this.passes) {
        if (!(yield* this.takeTurn(pass, this.best))) return { kind: 'cut short', ...this.best };
      }
      if (this.best === before) return { kind: 'minimal', ...before };
    }
  }

  /** Tries the proposals of one pass. Returns false if the budget ran out first. */
  private *takeTurn(
    { name, propose }: Pass<Case, Failure>,
    { simplest, failure }: Simplest<Case, Failure>,
  ): Sliced<boolean> {
    this.pass = name;
    const proposals = propose(simplest, failure);
    for (let proposal = proposals.next(); !proposal.done;) {
      const candidate = proposal.value;
      const key = JSON.stringify(candidate);
      if (!this.known.has(key)) {
        if (this.tries === this.budget) return false;
        this.known.set(key, yield* this.try(candidate));
      }
      const found = this.known.get(key);
      if (found) this.take(name, candidate, found);
      proposal = proposals.next(found);
    }
    return true;
  }

  private take(pass: string, simplest: Case, failure: Failure): void {
    this.best = { simplest, failure };
    this.taken.set(pass, (this.taken.get(pass) ?? 0) + 1);
    // Earlier results belong to proposals that started from another case.
    this.known = new Map();
  }

  private *try(candidate: Case): Sliced<Failure | undefined> {
    this.tries++;
    const failure = yield* this.judge(candidate);
    // Gives others a turn even if the judge never pauses.
    yield;
    return failure;
  }
}
