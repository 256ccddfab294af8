import type { ContextGuest, HostBridge } from '../bridge.ts';
import type { Codec } from './codec.ts';
import type { Intrinsics } from './intrinsics.ts';
import type { GuestLife, Lives } from './lives.ts';
import type { Modules } from './modules.ts';
import type { PromiseWatch } from './promise-watch.ts';

/** Handles the calls of the host. */
export function createGuest(
  intrinsics: Intrinsics,
  host: HostBridge,
  lives: Lives,
  codec: Codec,
  modules: Modules,
  promises: PromiseWatch,
): ContextGuest {
  const { apply, construct, TypeError } = intrinsics;

  const attempt = (life: number, work: (life: GuestLife) => string): string => {
    try {
      return work(lives.enter(life));
    } catch (thrown) {
      return codec.threw(thrown);
    }
  };

  const isThenable = (value: unknown): boolean =>
    (typeof value === 'object' || typeof value === 'function') &&
    value !== null &&
    typeof (value as { then?: unknown }).then === 'function';

  /** The outcome of a call. If it returned a promise, the host hears later how that ended. */
  const outcomeOf = (life: GuestLife, value: unknown, tell = codec.returned): string => {
    if (!isThenable(value)) return tell(value);
    const id = lives.nextId();
    void (async () => {
      let outcome: string;
      try {
        outcome = tell(await value);
      } catch (thrown) {
        outcome = codec.threw(thrown);
      }
      host.settled(life.id, id, outcome);
    })();
    return `p${id}`;
  };

  /**
   * Creates an error without a stack. Recording a stack takes longer than a whole event, and says nothing while no
   * learner code is running.
   */
  const withoutStack = (makeError: () => unknown): unknown => {
    const { Error, set } = intrinsics;
    const limit = Error.stackTraceLimit;
    set(Error, 'stackTraceLimit', 0);
    try {
      return makeError();
    } finally {
      set(Error, 'stackTraceLimit', limit);
    }
  };

  type Callable = (...values: unknown[]) => unknown;

  const exported = (life: GuestLife, name: string): Callable => {
    const value = modules.load(life)[name];
    if (value === undefined) throw new TypeError(`${name} isn't exported.`);
    if (typeof value !== 'function') throw new TypeError(`${name} is exported, but it is not a function or class.`);
    return value as Callable;
  };

  const objectOf = (life: GuestLife, handle: number): object => {
    const object = life.objects[handle];
    if (!object) throw new TypeError('This object is from before the node’s last crash.');
    return object;
  };

  const methodOf = (object: object, name: string): Callable => {
    const method: unknown = (object as Record<string, unknown>)[name];
    if (typeof method !== 'function') throw new TypeError(`There is no method ${name}.`);
    return method as Callable;
  };

  const hold = (life: GuestLife, value: unknown): string => {
    const handle = lives.nextId();
    life.objects[handle] = value as object;
    return codec.returned(handle);
  };

  return {
    define: (path, wrapper) => modules.define(path, wrapper),
    begin: (id, isTraced) => {
      const life = lives.begin(id);
      if (isTraced) promises.watch(life);
    },
    end: (life) => lives.end(life),
    load: (id) =>
      attempt(id, (life) => {
        const exports = modules.load(life);
        const names = intrinsics.keys(exports);
        let text = '';
        for (let i = 0; i < names.length; i++) {
          const name = names[i] as string;
          if (exports[name] !== undefined) text += (text === '' ? '' : ',') + intrinsics.stringify(name);
        }
        return `v[${text}]`;
      }),
    construct: (id, name, values) =>
      attempt(id, (life) => {
        const object: unknown = construct(exported(life, name), codec.decodeList(values));
        const handle = lives.nextId();
        life.objects[handle] = object as object;
        return `o${handle}`;
      }),
    call: (id, name, values) =>
      attempt(id, (life) => outcomeOf(life, apply(exported(life, name), undefined, codec.decodeList(values)))),
    invoke: (id, handle, method, values, optional) =>
      attempt(id, (life) => {
        const object = objectOf(life, handle);
        if (optional && (object as Record<string, unknown>)[method] === undefined) return codec.returned(undefined);
        return outcomeOf(life, apply(methodOf(object, method), object, codec.decodeList(values)));
      }),
    hold: (id, value) => attempt(id, (life) => hold(life, codec.decode(value))),
    invokeAndHold: (id, handle, method, values) =>
      attempt(id, (life) => {
        const object = objectOf(life, handle);
        const given = apply(methodOf(object, method), object, codec.decodeList(values));
        return outcomeOf(life, given, (value) => hold(life, value));
      }),
    held: (id, handle) => attempt(id, (life) => codec.returned(life.objects[handle])),
    get: (id, handle, property) =>
      attempt(id, (life) => codec.returned((objectOf(life, handle) as Record<string, unknown>)[property])),
    show: (id, handle) =>
      attempt(id, (life) => {
        const object = objectOf(life, handle);
        const inspect: unknown = (object as Record<string, unknown>)['inspect'];
        const shown: unknown = typeof inspect === 'function' ? apply(inspect as Callable, object, []) : undefined;
        return shown === undefined ? codec.returned(object) : outcomeOf(life, shown);
      }),
    stacks: (id) => promises.list(lives.enter(id)),
    describe: (reason) => codec.describe(reason),
    fire: (id, timer) => {
      const life = lives.enter(id);
      const set = life.timers[timer];
      if (!set) return;
      if (set.every === 0) delete life.timers[timer];
      lives.run(set.callback, set.values, codec.describe);
      if (set.every > 0 && life.timers[timer]) host.setTimer(timer, set.every);
    },
    settle: (id, deferred, outcome) => {
      lives.enter(id);
      const isThrown = codec.isThrown(outcome);
      lives.settle(deferred, isThrown, isThrown ? withoutStack(() => codec.held(outcome)) : codec.held(outcome));
    },
  };
}
