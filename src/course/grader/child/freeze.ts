/**
 * Freezes the built-ins of this realm. If one of its objects ever leaks into learner code, it can't be used to change
 * what runs here.
 *
 * Node's `--frozen-intrinsics` also turns every property of the built-in prototypes into an accessor. V8 then drops its
 * fast paths for arrays, iterators and promises in the whole process, and grading takes a fifth longer.
 */
import { runInNewContext } from 'node:vm';

/** The built-ins that no global name leads to. */
const UNNAMED: readonly unknown[] = [
  [].values(),
  new Map().values(),
  new Set().values(),
  ''[Symbol.iterator](),
  ''.matchAll(/./g),
  function* () {},
  async function () {},
  async function* () {},
];

const TIMERS = ['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'];

/** V8's fast paths depend on these properties staying as they are. */
const WATCHED: ReadonlySet<PropertyKey> = new Set(['constructor', 'then', 'next', Symbol.iterator]);

export function freezeIntrinsics(): void {
  // A new context has the language's names, and none of Node's.
  const names = runInNewContext('Object.getOwnPropertyNames(globalThis)') as readonly string[];
  const named = [...names, ...TIMERS].map((name): unknown => Reflect.get(globalThis, name));
  const all = reachableFrom([...named.filter((each) => each !== globalThis), ...UNNAMED]);
  for (const each of all) if (Object.hasOwn(each, 'constructor')) allowOverrides(each);
  for (const each of all) Object.freeze(each);
  Object.defineProperty(globalThis, 'globalThis', { configurable: false, writable: false });
}

function reachableFrom(roots: readonly unknown[]): ReadonlySet<object> {
  const found = new Set<object>();
  const add = (value: unknown): void => void (Object(value) === value && found.add(value as object));
  roots.forEach(add);
  for (const each of found) {
    add(Object.getPrototypeOf(each));
    for (const key of Reflect.ownKeys(each)) Object.values(Object.getOwnPropertyDescriptor(each, key)!).forEach(add);
  }
  return found;
}

/** An inherited property that is frozen can't be assigned, as in `error.name = 'Timeout'`, unless it has a setter. */
function allowOverrides(prototype: object): void {
  for (const key of Reflect.ownKeys(prototype)) {
    const { value, writable, configurable } = Object.getOwnPropertyDescriptor(
      prototype,
      key,
    ) as TypedPropertyDescriptor<unknown>;
    if (!writable || !configurable || (WATCHED.has(key) && prototype !== Object.prototype)) continue;
    Object.defineProperty(prototype, key, {
      get: Object.freeze(() => value),
      set: Object.freeze(function (this: object, own: unknown) {
        Object.defineProperty(this, key, { value: own, writable: true, enumerable: true, configurable: true });
      }),
    });
  }
}
