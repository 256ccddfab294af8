/** Asks git what the checkout holds, and what has changed since its branch left main, committed or not. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { root } from '../lib/project.ts';

function gitIn(cwd: string, args: readonly string[], input = ''): string {
  return execFileSync('git', args, { cwd, input, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity }).trim();
}

function git(...args: readonly string[]): string {
  return gitIn(root, args);
}

/** Lists each file that git doesn't ignore with the hash of its present content. */
export function listContents(checkout: string): readonly string[] {
  const list = (...flags: readonly string[]): readonly string[] =>
    gitIn(checkout, ['ls-files', '-z', ...flags])
      .split('\0')
      .filter((entry) => entry !== '');
  // An entry is "MODE HASH STAGE<tab>PATH". The index spares us from reading the files that haven't changed.
  const hashes = new Map(list('--stage').map((entry) => [entry.slice(entry.indexOf('\t') + 1), entry.split(' ')[1]]));
  const changed = list('--modified', '--others', '--exclude-standard');
  for (const file of changed) hashes.delete(file);
  const present = changed.filter((file) => existsSync(path.join(checkout, file)));
  const rehashed = gitIn(checkout, ['hash-object', '--stdin-paths'], present.join('\n')).split('\n');
  for (const [index, file] of present.entries()) hashes.set(file, rehashed[index]);
  return [...hashes].map(([file, hash]) => `${file} ${hash}`).sort();
}

/** Lists the changed paths relative to the checkout's root, including deleted files. */
export function changedFiles(): readonly string[] {
  const changed = git('diff', '--name-only', '--no-renames', git('merge-base', 'HEAD', 'main'));
  const added = git('ls-files', '--others', '--exclude-standard');
  return `${changed}\n${added}`.split('\n').filter((file) => file !== '');
}

/** Lists the changed files. Returns undefined without git or a branch called main, as in a downloaded archive. */
export function changedFilesIfKnown(): readonly string[] | undefined {
  try {
    return changedFiles();
  } catch {
    return undefined;
  }
}
