import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';

/**
 * Sets up stand-ins in a `describe`. Returns a function that replaces members, also those of Node's modules, until the
 * end of the test.
 */
export function standIns(): (owner: object, members: Readonly<Record<string, unknown>>) => void {
  const undo: (() => unknown)[] = [];
  afterEach(() => {
    for (const step of undo.splice(0).reverse()) step();
    mock.reset();
    syncBuiltinESMExports();
  });
  return (owner, members) => {
    for (const [name, value] of Object.entries(members)) {
      const was = Object.getOwnPropertyDescriptor(owner, name);
      undo.push(() => (was ? Object.defineProperty(owner, name, was) : Reflect.deleteProperty(owner, name)));
      Object.defineProperty(owner, name, { value, configurable: true });
    }
    syncBuiltinESMExports();
  };
}

/** An emitter whose methods only write their calls into `did`. */
export function noting(did: unknown[], ...names: readonly string[]): EventEmitter {
  const emitter = new EventEmitter();
  const method = (name: string) => (value?: unknown) => {
    did.push(value === undefined ? name : [name, value]);
    return emitter;
  };
  return Object.assign(emitter, Object.fromEntries(names.map((name) => [name, method(name)])));
}
