/**
 * Keeps the latest build of what all solutions in a language share, because it takes longer than most gradings.
 * Builds are copied in and out, so a running grader doesn't depend on the cache.
 * An entry's only folder is named by its checksum. Any failure or damage only costs a new build.
 */
import { createHash } from 'node:crypto';
import { cp, mkdir, mkdtemp, readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { computeChecksum } from './folder-snapshot.ts';

/**
 * Returns the path of a build's entry in the cache.
 * @param inputs all that it depends on, besides the files in `sources`
 */
export async function entryFor(cache: string, sources: string, inputs: unknown): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify([inputs, await computeChecksum(sources)]));
  return path.join(cache, hash.digest('hex').slice(0, 16));
}

/** Copies an entry to a folder, unless it is damaged. @returns whether that has worked */
export async function restore(entry: string, folder: string): Promise<boolean> {
  try {
    const [checksum = ''] = await readdir(entry);
    await cp(path.join(entry, checksum), folder, { recursive: true });
    if ((await computeChecksum(folder)) === checksum) return true;
  } catch {
    // There is no such entry, or it can't be read.
  }
  await discard(folder);
  return false;
}

/** Makes a folder the cache's only entry. Entries come and go by renaming, so other processes never see half of one. */
export async function save(folder: string, entry: string): Promise<void> {
  const cache = path.dirname(entry);
  let scratch: string | undefined;
  try {
    await mkdir(cache, { recursive: true });
    scratch = await mkdtemp(`${cache}-`);
    await cp(folder, path.join(scratch, 'new', await computeChecksum(folder)), { recursive: true });
    for (const name of await readdir(cache)) await rename(path.join(cache, name), path.join(scratch, name));
    await rename(path.join(scratch, 'new'), entry);
  } catch {
    // The cache can't be written, or another process was faster.
  }
  if (scratch !== undefined) await discard(scratch);
}

/** Deletes an entry or another folder. @returns whether that has worked */
export function discard(folder: string): Promise<boolean> {
  return rm(folder, { recursive: true, force: true }).then(
    () => true,
    () => false,
  );
}
