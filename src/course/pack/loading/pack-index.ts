/**
 * An index with the result of loading a pack, written when the extension is built. Reading it takes a fraction of the
 * time, however much the pack contains.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { DESIGN_FILES } from '../design-questions/folders.ts';
import { DEBRIEF_FILE } from '../exercises/folders.ts';
import { folderOf, type PackFiles } from '../files/files.ts';
import type { PackOrigin, PackResult } from '../model.ts';
import { nodeFiles } from '../files/node-files.ts';

type Loaded = PackResult & { readonly kind: 'loaded' };

interface PackIndex {
  /** The files that decide what the pack offers. Lessons are read when they are opened. */
  readonly files: readonly string[];
  readonly fingerprint: string;
  readonly result: Loaded;
}

/** The index as text; null if the pack has a problem, which only loading reports. */
export async function indexPack(root: string): Promise<string | null> {
  const disk = nodeFiles(root);
  const read = new Set<string>();
  const noting: PackFiles = {
    ...disk,
    read: (file, limit) => {
      read.add(file);
      return disk.read(file, limit);
    },
  };
  const { loadPack } = await import('./load-pack.ts');
  const result = await loadPack(noting, { kind: 'built-in' }, {});
  if (result.kind === 'faulty' || result.problems.length > 0) return null;
  const files = [...read].filter((file) => !file.endsWith('.md') || isSolution(file)).sort();
  // The index ships, and its reader knows where the pack is then.
  const placeless = { ...result, root: '', pack: { ...result.pack, root: '' } };
  const index: PackIndex = { files, fingerprint: await fingerprint(root, files), result: placeless };
  return inAscii(JSON.stringify(index));
}

/** A single other character makes V8 decode the whole text to two bytes for each. */
function inAscii(json: string): string {
  return json.replaceAll(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/**
 * The pack as it would be loaded; null if the index is missing, or was made from other files.
 * @param mayHaveChanged whether to check that, which reads hundreds of files
 */
export async function readIndexed(
  index: string,
  root: string,
  origin: PackOrigin,
  mayHaveChanged = true,
): Promise<PackResult | null> {
  try {
    const known = JSON.parse(await readFile(index, 'utf8')) as PackIndex;
    if (mayHaveChanged && (await fingerprint(root, known.files)) !== known.fingerprint) return null;
    const { result } = known;
    return { ...result, root, origin, pack: { ...result.pack, root, origin } };
  } catch {
    return null;
  }
}

/** The built-in course, from its index if that is current. @param root `exercises/core` in a package or a checkout */
export async function loadBuiltIn(root: string): Promise<PackResult> {
  const files = nodeFiles(root);
  const origin = { kind: 'built-in' } as const;
  const indexed = await readIndexed(path.join(root, '../../dist/course.json'), files.root, origin);
  return indexed ?? (await import('./load-pack.ts')).loadPack(files, origin, {});
}

/**
 * The fingerprint covers the names in the folder of each topic, design and simulation too: a new lesson changes no
 * other file. Nor does an exercise's new debrief.
 */
async function fingerprint(root: string, files: readonly string[]): Promise<string> {
  const below = async (folder: string): Promise<string[]> =>
    (await readdir(path.join(root, folder)).catch(() => []))
      .filter((name) => !name.startsWith('.'))
      .map((name) => `${folder}/${name}`);
  const designs = files.filter(isSolution).map(folderOf);
  const folders = ['', 'assessments', ...designs, ...(await below('topics')), ...(await below('simulations'))];
  const [names, contents] = await Promise.all([
    Promise.all(folders.map((folder) => readdir(path.join(root, folder)).catch(() => []))),
    Promise.all(files.map((file) => readFile(path.join(root, file)))),
  ]);
  const hash = createHash('sha256').update(JSON.stringify(names.map((each) => each.filter(isContent).sort())));
  const exercises = files.filter((file) => file.endsWith('/exercise.json')).map(folderOf);
  hash.update(exercises.filter((folder) => existsSync(path.join(root, folder, DEBRIEF_FILE))).join());
  for (const content of contents) hash.update(content);
  return hash.digest('base64');
}

function isSolution(file: string): boolean {
  return file.endsWith(`/${DESIGN_FILES.solution}`);
}

/** The folders that only authors need aren't part of the packaged extension. */
function isContent(name: string): boolean {
  return /^[^.]+\./.test(name);
}
