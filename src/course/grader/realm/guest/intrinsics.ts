/**
 * The intrinsics that the guest code relies on. They are taken before any learner code runs, so a patched prototype
 * only affects the learner's own code.
 *
 * The functions of this folder are turned into source text and evaluated inside the context (see `source.ts`), so they
 * may only refer to their parameters and the language. They follow a few rules: no method calls on values that a
 * learner could have patched, no iteration protocol, tables without a prototype, host functions in constants only.
 */
export function captureIntrinsics() {
  const { apply, construct, defineProperty, getPrototypeOf, set } = Reflect;
  const uncurry =
    <Self, Values extends unknown[], Result>(method: (this: Self, ...values: Values) => Result) =>
    (self: Self, ...values: Values): Result =>
      apply<Self, Values, Result>(method, self, values);
  const getter = (prototype: object, name: string): ((self: unknown) => unknown) => {
    const get: ((this: unknown) => unknown) | undefined = Object.getOwnPropertyDescriptor(prototype, name)?.get;
    if (!get) throw new Error(`${name} is not a getter here.`);
    return (self) => apply(get, self, []);
  };
  return {
    apply,
    construct,
    defineProperty,
    getPrototypeOf,
    set,
    create: Object.create,
    freeze: Object.freeze,
    keys: Object.keys,
    hasOwn: Object.hasOwn,
    isPrototypeOf: uncurry<object, [unknown], boolean>(
      Object.prototype.isPrototypeOf as (this: object, value: unknown) => boolean,
    ),
    isArray: Array.isArray,
    stringify: JSON.stringify as (value: string | readonly string[]) => string,
    parse: JSON.parse as (text: string) => unknown,
    isFinite: Number.isFinite,
    slice: uncurry(String.prototype.slice),
    includes: uncurry(String.prototype.includes),
    trunc: Math.trunc,
    is: Object.is,
    String,
    BigInt,
    Error,
    RangeError,
    TypeError,
    Promise,
    /** A promise that is fulfilled. */
    resolved: async (): Promise<void> => undefined,
    Map,
    Set,
    Date,
    /** The base class of what `setTimeout` returns. As data, such a handle is its number. */
    TimerHandle: class {},
    ErrorPrototype: Error.prototype,
    ObjectPrototype: Object.prototype,
    mapSize: getter(Map.prototype, 'size'),
    setSize: getter(Set.prototype, 'size'),
    mapForEach: uncurry(Map.prototype.forEach),
    mapSet: uncurry(Map.prototype.set),
    mapGet: uncurry(Map.prototype.get),
    setForEach: uncurry(Set.prototype.forEach),
    setAdd: uncurry(Set.prototype.add),
    getTime: uncurry(Date.prototype.getTime),
    dateToString: uncurry(Date.prototype.toString),
  };
}

export type Intrinsics = ReturnType<typeof captureIntrinsics>;
