/** Loads the built-in course for the pages that describe it. */
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { loadPack } from '#course/pack/loading/load-pack.ts';
import type { Pack } from '#course/pack/model.ts';
import { checkOwn } from '#simulation/catalog/check-own.ts';
import { inProject } from './project.ts';

export async function loadCorePack(): Promise<Pack> {
  const result = await loadPack(nodeFiles(inProject('exercises/core')), { kind: 'built-in' }, { checkOwn });
  if (result.kind !== 'loaded') throw new Error('The built-in pack does not load.');
  return result.pack;
}
