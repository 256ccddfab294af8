/** Reads the files that a scenario names, such as its design. A scenario in a pack reads nothing outside that pack. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { decodeExactly } from './files.ts';

const MOST_MEGABYTES = 1;

/**
 * The origin of a scenario that is in a file.
 * @param file an absolute path
 * @param unsaved the text of a file that an editor has changed
 */
export function besideFile(file: string, unsaved: (file: string) => string | undefined = () => undefined) {
  return {
    near: file,
    /** @throws RangeError that says why the file can't be read, and what to do */
    readFile(this: void, name: string): string {
      const place = path.resolve(path.dirname(file), relativePath(name));
      const pack = packAround(file);
      const outside = new RangeError(`"${name}" is outside the pack. Move it into the pack.`);
      if (pack !== undefined && !isInside(pack, place)) throw outside;
      if (!existsSync(place)) throw missing(name);
      if (pack !== undefined && !isInside(realpathSync(pack), realpathSync(place))) throw outside;
      return reading(name, () => unsaved(place) ?? textOf(place));
    },
  };
}

/** @throws RangeError for an absolute path. On Windows, merely looking at one can contact another computer */
export function relativePath(name: string): string {
  if (/^[\\/]|^\w+:/.test(name)) throw new RangeError(`Write "${name}" as a path from the scenario's folder.`);
  return name.replaceAll('\\', '/');
}

export function missing(name: string): RangeError {
  return new RangeError(`There is no "${name}" beside this scenario.`);
}

/** @throws RangeError that names the file, if `read` fails */
export function reading<Result>(name: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw new RangeError(`"${name}" can't be read. ${(error as Error).message}`, { cause: error });
  }
}

export function requireSmall(bytes: number): void {
  if (bytes > 1e6 * MOST_MEGABYTES) throw new Error(`It has more than ${MOST_MEGABYTES} MB.`);
}

function textOf(file: string): string {
  // Before it is opened, because opening a pipe waits for a writer.
  const stats = statSync(file);
  if (!stats.isFile()) throw new Error("It isn't a file.");
  requireSmall(stats.size);
  return decodeExactly(readFileSync(file));
}

export const exists: (place: string) => boolean = existsSync;

/** Empty if the folder doesn't exist yet. */
export function entriesIn(folder: string): { readonly name: string; readonly isFolder: boolean }[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).map((each) => ({
      name: each.name,
      isFolder: each.isDirectory(),
    }));
  } catch {
    return [];
  }
}

/** The folder of the pack that contains this file. */
export function packAround(file: string): string | undefined {
  const folder = path.dirname(file);
  if (folder === file) return undefined;
  return existsSync(path.join(folder, 'pack.json')) ? folder : packAround(folder);
}

function isInside(folder: string, place: string): boolean {
  const way = path.relative(folder, place);
  return way.split(path.sep)[0] !== '..' && !path.isAbsolute(way);
}
