/** Notices that files of a build have been deleted or changed since it was made. */
import { createHash } from 'node:crypto';
import { readdir, readFile, stat } from 'node:fs/promises';
import path from 'node:path';

/** Files with their sizes and times, which are quick enough to compare before every run. */
export type FolderSnapshot = readonly (readonly [file: string, stamp: string])[];

export async function takeSnapshot(folder: string): Promise<FolderSnapshot> {
  return Promise.all((await listFiles(folder)).map(async (file) => [file, await readStamp(file)] as const));
}

/** Ignores new files, because a program may write some into its own folder. */
export async function isUnchanged(snapshot: FolderSnapshot): Promise<boolean> {
  const stamps = await Promise.all(snapshot.map(([file]) => readStamp(file).catch(() => undefined)));
  return snapshot.every(([, stamp], index) => stamp === stamps[index]);
}

/** Computes a checksum of the names and contents of a folder's files, which a copy of the folder has, too. */
export async function computeChecksum(folder: string): Promise<string> {
  const files = await listFiles(folder);
  const hash = createHash('sha256').update(JSON.stringify(files.map((file) => path.relative(folder, file))));
  for (const content of await Promise.all(files.map((file) => readFile(file)))) hash.update(content);
  return hash.digest('hex').slice(0, 16);
}

async function listFiles(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries.flatMap((entry) => (entry.isFile() ? path.join(entry.parentPath, entry.name) : [])).sort();
}

async function readStamp(file: string): Promise<string> {
  const { size, mtimeMs } = await stat(file);
  return `${size} ${mtimeMs}`;
}
