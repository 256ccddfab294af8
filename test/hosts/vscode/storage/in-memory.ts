import { storeInMemory } from '#hosts/vscode/storage/in-memory.ts';
import { ALL_KINDS } from '#hosts/vscode/storage/kinds.ts';
import { createMemento } from '../fake.ts';

/** An empty store for each kind of data, which knows no times. */
export function createStores() {
  const untimed = { changedAt: () => 0, writtenAt: () => 0 };
  return Object.fromEntries(ALL_KINDS.map(([name]) => [name, { ...createMemento(), ...untimed }]));
}

/** An empty store for each kind of data, which keeps the times that it's given. */
export function createTimedStores() {
  return Object.fromEntries(ALL_KINDS.map(([name]) => [name, storeInMemory()]));
}

/** Each key of a store with its value and the time of its last edit. */
export function contentsOf(store) {
  return Object.fromEntries(store.keys().map((key) => [key, [store.get(key), store.changedAt(key)]]));
}
