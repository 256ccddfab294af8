/** Runs JavaScript in an instance of QuickJS, which has its own built-ins, microtask queue and heap. */
import { Intrinsics, JSException, JSValueHandle, QuickJS, type QuickJSOptions } from 'quickjs-wasi';
import type { GuestBridge, HostBridge } from '../realm/bridge.ts';
import type { Runtime } from '../realm/runtime.ts';
import type { JobBudget } from './budget.ts';
import type { Bytecode } from './bytecode.ts';

/** The built-ins that a `vm` context has, too. */
const INTRINSICS =
  Intrinsics.DATE |
  Intrinsics.REGEXP |
  Intrinsics.JSON |
  Intrinsics.PROXY |
  Intrinsics.MAP_SET |
  Intrinsics.TYPED_ARRAYS |
  Intrinsics.PROMISE |
  Intrinsics.BIG_INT;

/**
 * The limit on QuickJS's stack. QuickJS has to notice an endless recursion before the worker's own stack is used up.
 */
const STACK_BYTES = 256 * 1024;

/** The host functions that retain memory for each call: a roughly fixed number of bytes, plus the call's texts. */
const KEEPING: ReadonlySet<string> = new Set<keyof HostBridge>([
  'setTimer',
  'callback',
  'storeSet',
  'storeSync',
  'send',
  'setTag',
]);
const KEPT_BYTES = 200;

type Primitive = string | number | boolean | undefined;

export class QuickJsEngine {
  private readonly vm: QuickJS;
  private readonly bytecode: Bytecode;
  private readonly budget: JobBudget;
  /** The rejected promises without a handler, by their identity. */
  private readonly rejected = new Map<number, readonly [promise: JSValueHandle, reason: JSValueHandle]>();
  /** Whether an exception of the host has cut QuickJS short, as the overflow of the worker's own stack does. */
  private isUnwound = false;

  static async create(bytecode: Bytecode, budget: JobBudget): Promise<QuickJsEngine> {
    const options: QuickJSOptions = {
      wasm: bytecode.wasm,
      intrinsics: INTRINSICS,
      memoryLimit: budget.bytes,
      maxStackSize: STACK_BYTES,
      timezoneOffset: 0,
      interruptHandler() {
        // An exception unwinds WebAssembly at once, and no code in it can catch that.
        budget.watch();
        return false;
      },
      onUnhandledRejection: (promise, reason, isHandled) => engine.track(promise, reason, isHandled),
    };
    const engine = new QuickJsEngine(await QuickJS.create(options), bytecode, budget);
    return engine;
  }

  private constructor(vm: QuickJS, bytecode: Bytecode, budget: JobBudget) {
    this.vm = vm;
    this.bytecode = bytecode;
    this.budget = budget;
  }

  start(host: HostBridge, entry: string): Runtime {
    const { vm, bytecode, budget } = this;
    budget.beginCall();
    const makeError = vm.global.getProp('Error');
    const assemble = vm.evalBytecode(bytecode.guest);
    const guest = vm.callFunction(assemble, vm.undefined, this.expose(host), vm.newString(entry), vm.true);
    const method = (name: string): ((...values: unknown[]) => unknown) => {
      const target = guest.getProp(name);
      return (...values) => this.enter(() => this.call(target, values));
    };
    const define = method('define');
    for (const [path, code] of bytecode.modules) define(path, vm.evalBytecode(code));
    const bridge = Object.fromEntries(guest.keys().map((name) => [name, method(name)])) as unknown as GuestBridge;
    return {
      ...bridge,
      end: (life) => (this.isSound ? bridge.end(life) : undefined),
      drain: () => void this.enter(() => vm.executePendingJobs()),
      // Only a stack overflow gets past the guest's own handlers.
      faultOf: (error) => (error instanceof JSException ? undefined : (error as Error)),
      stackAt: () => vm.withScope(() => vm.construct(makeError).getProp('stack').toString()),
    };
  }

  /** The reasons of the rejections that nothing has handled, in order. */
  unhandled(): readonly JSValueHandle[] {
    return this.isSound ? Array.from(this.rejected.values(), ([, reason]) => reason) : [];
  }

  private get isSound(): boolean {
    return !this.isUnwound && !this.budget.isExceeded;
  }

  private track(promise: JSValueHandle, reason: JSValueHandle, isHandled: boolean): void {
    const { identity } = promise;
    for (const handle of this.rejected.get(identity) ?? []) handle.dispose();
    if (isHandled) this.rejected.delete(identity);
    else this.rejected.set(identity, [promise.dup(), reason.dup()]);
  }

  /** Runs the guest's code within the limits. */
  private enter<Result>(work: () => Result): Result {
    this.budget.beginCall();
    try {
      return work();
    } catch (error) {
      if (!(error instanceof JSException)) this.isUnwound = true;
      else if (error.message === 'out of memory') this.budget.runOutOfMemory();
      this.budget.check();
      throw error;
    }
  }

  private call(target: JSValueHandle, values: readonly unknown[]): Primitive {
    const handles = values.map((value) => (value instanceof JSValueHandle ? value.dup() : this.handleOf(value)));
    try {
      return this.vm.callFunction(target, this.vm.undefined, ...handles).consume(valueOf);
    } finally {
      for (const handle of handles) handle.dispose();
    }
  }

  /** An object of the guest with the host's functions. */
  private expose(host: HostBridge): JSValueHandle {
    const { vm, budget } = this;
    const exposed = vm.newObject();
    // QuickJS copies a result after the function has returned, so each one is freed by the next call.
    let result = vm.undefined;
    for (const [name, work] of Object.entries(host) as [string, (...values: Primitive[]) => Primitive][]) {
      const isKeeping = KEEPING.has(name);
      const call = (...handles: JSValueHandle[]): JSValueHandle => {
        const values = handles.map(valueOf);
        if (isKeeping) budget.handOver(values.reduce<number>((sum, value) => sum + String(value).length, KEPT_BYTES));
        result.dispose();
        return (result = this.handleOf(work(...values)));
      };
      vm.setProp(exposed, name, vm.newFunction(name, call));
    }
    return exposed;
  }

  private handleOf(value: unknown): JSValueHandle {
    const { vm } = this;
    if (typeof value === 'string') return vm.newString(value);
    if (typeof value === 'number') return vm.newNumber(value);
    if (typeof value === 'boolean') return value ? vm.true : vm.false;
    return vm.undefined;
  }
}

function valueOf(handle: JSValueHandle): Primitive {
  if (handle.isString) return handle.toString();
  if (handle.isNumber) return handle.toNumber();
  return handle.isBool ? handle.toNumber() !== 0 : undefined;
}
