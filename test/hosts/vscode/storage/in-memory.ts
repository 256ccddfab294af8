import { ALL_KINDS } from '../../../../src/hosts/vscode/storage/kinds.ts';
import { createMemento } from '../fake.ts';

/** An empty store for each kind of data. */
export function createStores() {
  return Object.fromEntries(ALL_KINDS.map(([name]) => [name, createMemento()]));
}
