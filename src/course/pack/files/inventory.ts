/**
 * The content of a pack's folder, listed once. So checks give the same result on every disk, and never reach outside.
 */
import { joinPath, type FolderEntry, type PackFiles } from './files.ts';

export interface Inventory {
  has(file: string): boolean;
  hasFolder(folder: string): boolean;
  /** The names of a folder's direct entries, sorted. */
  namesIn(folder: string): readonly string[];
  /** All files below a folder, relative to it, sorted. */
  filesBelow(folder: string): readonly string[];
  /** Problems with names and links, by path. */
  readonly faults: readonly InventoryFault[];
  /** Whether every file is listed. A pack may have more files than the limit allows. */
  readonly isComplete: boolean;
}

interface InventoryFault {
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
}

const MAX_ENTRIES = 10_000;
const DEEPEST = 12;

const TOO_MANY: InventoryFault = {
  path: 'pack.json',
  message: 'The pack has more than 10,000 files and folders. The others are ignored, so parts of it may be missing.',
  remedy: 'Remove what is not content, or split the pack.',
};

/** Not content, but files of version control, editors, package managers, compilers and file managers. */
const SKIPPED = /^\.|^(?:node_modules|__pycache__|__MACOSX|Thumbs\.db|[dD]esktop\.ini)$|\.(?:pyc|class)$/;

/** Characters and names that some systems can't store, or that change the meaning of a path. */
const ODD_NAME =
  /[\u0000-\u001f\u007f\u200e\u200f\u202a-\u202e\u2066-\u2069\ud800-\udfff\ufffd\\/:*?"<>|]|[ .]$|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/iu;

/**
 * Lists all files and folders of a pack.
 * @throws Error with a message for users if the pack's own folder can't be listed
 */
export async function takeInventory(files: PackFiles): Promise<Inventory> {
  const kinds = new Map<string, 'file' | 'folder'>([['', 'folder']]);
  const faults: InventoryFault[] = [];
  const open: string[] = [''];
  for (let folder = open.shift(); folder !== undefined; folder = open.shift()) {
    const entries = await list(files, folder, faults);
    faults.push(...namesThatClash(folder, entries));
    for (const { name, kind } of entries) {
      const path = joinPath(folder, name);
      if (kinds.size > MAX_ENTRIES) return inventory(kinds, [TOO_MANY], false);
      const fault = findEntryFault(path, name, kind);
      if (fault) faults.push({ path, ...fault });
      if (fault || (kind !== 'file' && kind !== 'folder')) continue;
      kinds.set(path, kind);
      if (kind === 'folder') open.push(path);
    }
  }
  return inventory(kinds, faults, true);
}

async function list(files: PackFiles, folder: string, faults: InventoryFault[]): Promise<FolderEntry[]> {
  try {
    const entries = (await files.list(folder)).filter(({ name }) => !SKIPPED.test(name));
    return entries.toSorted((left, right) => (left.name < right.name ? -1 : 1));
  } catch (error) {
    if (folder === '') throw error;
    faults.push({
      path: folder,
      message: error instanceof Error ? error.message : String(error),
      remedy: 'Make the folder readable, or remove it.',
    });
    return [];
  }
}

function findEntryFault(path: string, name: string, kind: FolderEntry['kind']): Omit<InventoryFault, 'path'> | null {
  if (ODD_NAME.test(name)) {
    return {
      message: `The name ${JSON.stringify(name)} can't be used on every system.`,
      remedy: 'Rename it: letters, digits, hyphens, underscores and dots are safe.',
    };
  }
  if (kind === 'outside')
    return {
      message: `"${path}" is a link that leads out of the pack.`,
      remedy: 'Replace the link by a copy of what it leads to.',
    };
  if (kind === 'other')
    return { message: `"${path}" is neither a file nor a folder.`, remedy: 'Remove it, or replace it by a file.' };
  if (path.split('/').length > DEEPEST) {
    return {
      message: `"${path}" lies deeper than ${DEEPEST} folders.`,
      remedy: 'Move it further up; a link that leads to a folder around it also does this.',
    };
  }
  return null;
}

/** Names that are the same file on a system that ignores case. */
function namesThatClash(folder: string, entries: readonly FolderEntry[]): InventoryFault[] {
  const seen = new Map<string, string>();
  const faults: InventoryFault[] = [];
  for (const { name } of entries) {
    const folded = name.normalize('NFC').toLowerCase();
    const other = seen.get(folded);
    if (other !== undefined) {
      faults.push({
        path: joinPath(folder, name),
        message: `"${name}" and "${other}" are the same name on some systems.`,
        remedy: 'Rename one of the two.',
      });
    }
    seen.set(folded, name);
  }
  return faults;
}

function inventory(
  kinds: ReadonlyMap<string, 'file' | 'folder'>,
  faults: readonly InventoryFault[],
  isComplete: boolean,
): Inventory {
  // The folders' contents are collected once, because every topic and exercise asks for its own.
  const contents = new Map<string, string[]>();
  for (const path of kinds.keys()) {
    for (let folder = path; folder !== '';) {
      folder = folder.slice(0, Math.max(0, folder.lastIndexOf('/')));
      const paths = contents.get(folder);
      if (paths) paths.push(path);
      else contents.set(folder, [path]);
    }
  }
  const below = (folder: string): readonly string[] => contents.get(folder) ?? [];
  const relative = (folder: string, path: string) => (folder === '' ? path : path.slice(folder.length + 1));
  return {
    faults,
    isComplete,
    has: (file) => kinds.get(file) === 'file',
    hasFolder: (folder) => kinds.get(folder) === 'folder',
    namesIn: (folder) =>
      below(folder)
        .map((path) => relative(folder, path))
        .filter((name) => !name.includes('/')),
    filesBelow: (folder) =>
      below(folder)
        .filter((path) => kinds.get(path) === 'file')
        .map((path) => relative(folder, path)),
  };
}
