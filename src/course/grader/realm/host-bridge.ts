import type { StackFrame } from '../verdict.ts';
import type { HostBridge, WireError, WireOutcome } from './bridge.ts';
import { GradingError } from './grading-error.ts';
import type { LearnerError } from './learner-error.ts';
import type { Life } from './life.ts';
import { deterministicMath } from './math.ts';
import { resolveImport } from './program.ts';
import type { RealmProgram } from './runtime.ts';
import type { SwallowedErrors } from './swallowed-errors.ts';
import { decode, encode, PromiseRef } from './wire.ts';

/** Receives a realm's output. */
export interface RealmOutput {
  /** Begins the output of another run, for example with another seed. */
  begin(run: string): void;
  print(values: readonly unknown[], frame: StackFrame | undefined, label: string): void;
}

/** A function of the test that learner code can call. It must not call learner code itself. */
export type Callback = (...values: unknown[]) => unknown;

/** The part of a realm that the guest's calls reach. */
interface BridgeHost {
  readonly program: RealmProgram;
  readonly output: RealmOutput;
  readonly present: Life;
  readonly prints: boolean;
  readonly swallowed: SwallowedErrors;
  printed: number;
  clockReads: number;
  called: (...values: never[]) => unknown;
  callbackAt(id: number): Callback | undefined;
  framesOf(stack: string): readonly StackFrame[];
  errorOf(error: WireError, where?: string): LearnerError;
  taskEnded(life: number, task: number, outcome: WireOutcome): void;
  throwLater(error: LearnerError): void;
  notice(mistake: LearnerError): void;
  fail(error: unknown): void;
}

/** The value of `Date` at virtual time 0: 2030-01-01, in milliseconds. */
const EPOCH = 1_893_456_000_000;
/** A promise that is never settled: the tests number theirs from -1 down, and the guest from 1 up. */
const NEVER = new PromiseRef(0);

/**
 * The functions that a realm's guest may call. If one fails, it returns a fallback, and the error is thrown at the end of
 * the event.
 */
export function createHostBridge(realm: BridgeHost): HostBridge {
  const safe = <Values extends unknown[], Result>(work: (...values: Values) => Result, fallback: Result) => {
    const call = (...values: Values): Result => {
      realm.called = call;
      try {
        return work(...values);
      } catch (error) {
        realm.fail(error);
        return fallback;
      }
    };
    return call;
  };
  const machine = () => realm.present.machine;
  const time = () => {
    realm.clockReads += 1;
    return machine().now();
  };
  const swallow = (thrown: string, isCaught: boolean, where?: string): void =>
    realm.swallowed.add(realm.present.id, realm.errorOf(decode(thrown) as WireError, where), isCaught);
  const nothing = encode(undefined);
  const modules = new Set(realm.program.files.values());

  return {
    now: safe(() => time() / 1_000, 0),
    date: safe(() => EPOCH + Math.floor(time() / 1_000), EPOCH),
    random: safe(() => machine().random.next(), 0),
    setTimer: safe((timer, milliseconds) => realm.present.setGuestTimer(timer, milliseconds), undefined),
    clearTimer: safe((timer) => realm.present.clearGuestTimer(timer), undefined),
    prints: safe(() => realm.prints, false),
    print: safe((values, stack) => {
      const [frame] = realm.framesOf(stack);
      const printed = decode(values) as unknown[];
      realm.printed += printed
        .filter((value) => typeof value === 'string')
        .join('')
        .split('\n').length;
      realm.output.print(printed, frame, machine().label);
      machine().observe?.({ kind: 'print', values: printed });
    }, undefined),
    uncaught: safe(
      (thrown) =>
        realm.throwLater(realm.errorOf(decode(thrown) as WireError, ' (uncaught, in a timer or a background task)')),
      undefined,
    ),
    mistake: safe((described) => realm.notice(realm.errorOf(decode(described) as WireError)), undefined),
    unfetched: safe((thrown, where) => swallow(thrown, false, ` (${where})`), undefined),
    caught: safe((thrown) => swallow(thrown, true), undefined),
    owner: safe(() => realm.present.owner?.number ?? 0, 0),
    settled: safe((life, task, outcome) => realm.taskEnded(life, task, outcome), undefined),
    callback: safe((id, values) => callBack(realm, id, values), 'v'),
    resolve: safe((from, specifier) => resolveImport(from, specifier, modules) ?? '', ''),
    math: safe(deterministicMath, NaN),
    storeGet: safe((key) => {
      const value = (machine().store.get(key) as string | undefined) ?? nothing;
      machine().observe?.({ kind: 'read', key, value });
      return value;
    }, nothing),
    storeAll: safe(() => {
      const { store } = machine();
      return JSON.stringify(Object.fromEntries(Array.from(store.keys, (key) => [key, store.get(key) ?? nothing])));
    }, '{}'),
    storeSet: safe((key, value) => realm.present.write(key, value), undefined),
    storeSync: safe((promise) => realm.present.startSync(promise), undefined),
    nodeId: safe(() => machine().network?.node ?? -1, -1),
    nodeCount: safe(() => machine().network?.size ?? 0, 0),
    send: safe(
      (to, message) =>
        catchRangeError(() => {
          const { network } = machine();
          if (!network) throw new RangeError('There is no network here: this object runs on a machine of its own.');
          network.send(to, message);
        }),
      '',
    ),
    setTag: safe(
      (tag, milliseconds) =>
        catchRangeError(() => {
          if (tag.startsWith('#')) throw new RangeError(`A timer's tag does not begin with #: ${tag}.`);
          if (!(milliseconds >= 0) || milliseconds === Infinity)
            throw new RangeError(
              `The timer ${tag} must be set to a non-negative number of milliseconds, not ${milliseconds}.`,
            );
          machine().setTimer(tag, Math.round(milliseconds * 1_000));
        }),
      '',
    ),
    clearTag: safe((tag) => {
      if (!tag.startsWith('#')) machine().cancelTimer(tag);
    }, undefined),
  };
}

function callBack(realm: BridgeHost, id: number, values: string): WireOutcome {
  const callback = realm.callbackAt(id);
  if (!callback) throw new Error(`There is no callback ${id}.`);
  try {
    return `v${encode(callback(...(decode(values) as unknown[])))}`;
  } catch (error) {
    if (error instanceof GradingError) {
      // Nobody may catch a verdict. The code gets no answer, so the failure is the last thing that happens.
      realm.fail(error);
      return `v${encode(NEVER)}`;
    }
    if (!(error instanceof Error)) throw error;
    return `t${encode(error)}`;
  }
}

function catchRangeError(work: () => void): string {
  try {
    work();
    return '';
  } catch (error) {
    if (error instanceof RangeError) return error.message;
    throw error;
  }
}
