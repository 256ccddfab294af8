/** Packs that are expected to load. */
import assert from 'node:assert/strict';
import { inProject } from '../../../scripts/lib/project.ts';
import { loadPack } from '../../../src/course/pack/load-pack.ts';
import type { Pack, PackResult } from '../../../src/course/pack/model.ts';
import { nodeFiles } from '../../../src/course/pack/node-files.ts';
import { indexPack } from '../../../src/course/pack/pack-index.ts';
import { BUILT_IN } from './packs.ts';

export function packOf(result: PackResult): Pack {
  assert.ok(result.kind === 'loaded');
  return result.pack;
}

export const CORE = inProject('exercises/core');
let core: Promise<Pack> | undefined;

/** The built-in pack, which is loaded only once. */
export const corePack = (): Promise<Pack> => (core ??= loadPack(nodeFiles(CORE), BUILT_IN, {}).then(packOf));

let index: Promise<string | null> | undefined;

/** The built-in pack's index as the build writes it, which is also made only once. */
export const coreIndex = (): Promise<string | null> => (index ??= indexPack(CORE));
