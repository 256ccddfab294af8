/** `t.compare`: random calls to a learner's object and to a model. */
import type { Call, CompareOptions, Draw, Grading, LearnerObject } from '../api.ts';
import { show } from '../failures.ts';
import type { IsSame } from '../same.ts';
import { Explanations, type CallResult, type CallEffect } from './explanations.ts';

type Move =
  | { readonly kind: 'call'; readonly method: string; readonly values: readonly unknown[]; readonly waits: boolean }
  | { readonly kind: 'pause'; readonly milliseconds: number }
  /** `after` is the milliseconds since the previous move, which may be a call that is still running. */
  | { readonly kind: 'crash'; readonly after: number };

/** A crash comes within this many half-milliseconds. A sync takes one millisecond, and a call may need several. */
const CRASH_WITHIN = 12;
/** Times of crashes in milliseconds: before, during and after each of three syncs. */
const CRASHES = [0, 0.5, 1.5, 2.5, 3.5] as const;

/** What a comparison needs from a tester, beyond the API of tests. */
interface ComparingTester extends Grading {
  readonly isSame: IsSame;
  readonly lastCalled: string | undefined;
}

export function compare<State extends object>(tester: Grading, options: CompareOptions<State>): void {
  const { runs, steps, every } = options;
  tester.steps({
    ...(runs !== undefined && { runs }),
    ...(steps !== undefined && { steps }),
    ...(every !== undefined && { every }),
    step: (random) => drawMove(random, options),
    run: (t, moves) => new Comparison(t as ComparingTester, options).run(moves),
  });
}

function drawMove<State extends object>(
  random: Draw,
  { calls, atOnce = 1, pause = 0, crashes = false, every }: CompareOptions<State>,
): Move {
  if (crashes && random.chance(0.1))
    return { kind: 'crash', after: every ? random.pick(CRASHES) : random.upTo(CRASH_WITHIN) / 2 };
  if (pause > 0 && random.chance(0.2)) return { kind: 'pause', milliseconds: every ? pause : random.upTo(pause) };
  const method = random.pick(Object.keys(calls) as [string, ...string[]]);
  return {
    kind: 'call',
    method,
    values: calls[method]!.values?.(random) ?? [],
    waits: atOnce === 1 || !random.chance(0.5),
  };
}

interface OpenCall {
  readonly id: number;
  readonly call: Call;
  readonly rule: string;
  readonly isDirty: boolean;
  /** The method with its class. */
  readonly at: string | undefined;
}

class Comparison<State extends object> {
  private readonly t: ComparingTester;
  private readonly options: CompareOptions<State>;
  private explanations: Explanations<State>;
  /**
   * Like `explanations`, but without the calls that may return unsynced data. Those say nothing about what survives a
   * crash.
   */
  private lasting: Explanations<State>;
  private object: LearnerObject;
  private open: readonly OpenCall[] = [];
  private calls = 0;

  constructor(t: ComparingTester, options: CompareOptions<State>) {
    this.t = t;
    this.options = options;
    this.explanations = new Explanations([options.state], t.isSame);
    this.lasting = new Explanations([options.state], t.isSame);
    this.object = options.create(t);
  }

  run(moves: readonly Move[]): void {
    for (const [index, move] of moves.entries()) {
      // If a crash comes next, the call isn't awaited. Otherwise the crash couldn't interrupt it.
      this.take(move, moves[index + 1]?.kind === 'crash');
    }
    this.waitForAll();
  }

  private take(move: Move, isCutShort: boolean): void {
    switch (move.kind) {
      case 'call':
        if (this.open.length === (this.options.atOnce ?? 1)) this.open[0]?.call.wait();
        this.look();
        this.begin(move);
        if (move.waits && !isCutShort) this.open.at(-1)?.call.wait();
        this.look();
        return;
      case 'pause':
        this.t.advance(move.milliseconds);
        this.look();
        return;
      case 'crash':
        this.t.advance(move.after);
        this.look();
        this.t.crash();
        this.restart();
    }
  }

  private restart(): void {
    const states = this.lasting.afterCrash();
    this.explanations = new Explanations(states, this.t.isSame);
    this.lasting = new Explanations(states, this.t.isSame);
    this.open = [];
    this.object = this.options.create(this.t);
  }

  private begin({ method, values }: Move & { kind: 'call' }): void {
    const { model, rule, dirtyReads: isDirty = false } = this.options.calls[method]!;
    const { now } = this.t;
    const id = this.calls++;
    const effect: CallEffect<State> = (state) => {
      try {
        return { kind: 'returned', value: model({ state, now }, ...(values as never[])) };
      } catch (error) {
        return { kind: 'threw', value: error instanceof Error ? error.message : String(error) };
      }
    };
    this.explanations.begin(id, effect);
    if (this.options.crashes && !isDirty) this.lasting.begin(id, effect);
    const call = this.object.start(method, ...values);
    this.open = [...this.open, { id, call, rule, isDirty, at: this.t.lastCalled }];
  }

  private waitForAll(): void {
    for (const { call } of this.open) call.wait();
    this.look();
  }

  /** Compares the calls that have ended with the model. */
  private look(): void {
    const ended = this.open.filter(({ call }) => call.state !== 'pending');
    this.open = this.open.filter((each) => !ended.includes(each));
    for (const { id, call, rule, isDirty, at } of ended) {
      const { error } = call;
      const actual: CallResult = error ? { kind: 'threw', value: error } : { kind: 'returned', value: call.value };
      const right = this.explanations.end(id, actual);
      if (this.options.crashes && !isDirty) this.lasting.end(id, actual);
      if (right.length === 0) continue;
      const expected =
        right.length === 1 && right[0]!.kind === 'returned' ? right[0]!.value : right.map(wordsOf).join(' or ');
      // An exception that the model doesn't expect is its own best explanation, and reading the value throws it.
      this.t.expect.fail(rule, { expected, actual: call.value, ...(at !== undefined && { at }) });
    }
  }
}

function wordsOf({ kind, value }: CallResult): string {
  return kind === 'threw' ? `an exception: ${String(value)}` : show(value);
}
