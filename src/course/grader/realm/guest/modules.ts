import type { HostBridge } from '../bridge.ts';
import type { Intrinsics } from './intrinsics.ts';
import type { GuestLife, Lives } from './lives.ts';

type Exports = Record<string, unknown>;
type Wrapper = (exports: Exports, require: (specifier: unknown) => Exports, module: { exports: Exports }) => void;

/** The learner's modules: compiled once, and instantiated in each life. */
export function createModules(
  intrinsics: Intrinsics,
  host: HostBridge,
  lives: Lives,
  builtIn: Readonly<Record<string, object>>,
  entry: string,
) {
  const { create, Error, String } = intrinsics;
  const wrappers = create(null) as Record<string, Wrapper>;
  const given = create(null) as Record<string, Exports>;
  for (const [name, exports] of Object.entries(builtIn)) given[name] = given[`node:${name}`] = exports as Exports;

  const refuse = (specifier: string): never => {
    const error = new Error(
      `Cannot import "${specifier}": your program can import only its own files, such as "./queue.ts", "dsim", and these modules of Node: assert, crypto, events, perf_hooks, process, timers, timers/promises and util.`,
    );
    error.name = 'ImportError';
    throw error;
  };

  const load = (life: GuestLife, path: string): Exports => {
    const known = life.modules[path];
    if (known) return known.exports;
    const wrapper = wrappers[path];
    if (!wrapper) return refuse(path);
    const module = { exports: {} as Exports };
    life.modules[path] = module;
    try {
      wrapper(module.exports, (specifier) => importFrom(life, path, String(specifier)), module);
    } catch (thrown) {
      delete life.modules[path];
      throw thrown;
    }
    return module.exports;
  };

  const importFrom = (life: GuestLife, from: string, specifier: string): Exports => {
    if (given[specifier]) return given[specifier];
    const path = host.resolve(from, specifier);
    return path === '' ? refuse(specifier) : load(life, path);
  };

  return {
    define(path: string, wrapper: unknown): void {
      wrappers[path] = wrapper as Wrapper;
    },
    /** Loads the entry, and what it imports. */
    load: (life: GuestLife): Exports => load(life, entry),
    /** The error class that the entry exports under this name, or else `Error`. */
    errorClass(name: string): ErrorConstructor {
      const exported = lives.present()?.modules[entry]?.exports[name];
      const isError = typeof exported === 'function' && intrinsics.isPrototypeOf(intrinsics.Error, exported);
      return isError ? (exported as ErrorConstructor) : intrinsics.Error;
    },

    /**
     * The entry's exported classes that this object is an instance of, as JSON. Only finds those that are loaded by
     * now.
     */
    classesOf(value: unknown): string {
      const exports = lives.present()?.modules[entry]?.exports;
      if (!exports || typeof value !== 'object') return '[]';
      const names = intrinsics.keys(exports);
      let text = '';
      for (let i = 0; i < names.length; i++) {
        const name = names[i] as string;
        try {
          const prototype: unknown = (exports[name] as { prototype?: unknown } | undefined)?.prototype;
          if (typeof prototype === 'object' && prototype !== null && intrinsics.isPrototypeOf(prototype, value)) {
            text += (text === '' ? '' : ',') + intrinsics.stringify(name);
          }
        } catch {
          // An export that throws when it is read isn't the class.
        }
      }
      return `[${text}]`;
    },
  };
}

export type Modules = ReturnType<typeof createModules>;
