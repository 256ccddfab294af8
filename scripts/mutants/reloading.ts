/** Lets one process try many changes. Modules that a change can't reach stay loaded, and keep their optimized code. */
import { registerHooks } from 'node:module';
import { rootUrl } from '../lib/project.ts';

let [round, outdated] = [0, new Set<string>()];

registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context);
    const [file = '', query] = found.url.slice(rootUrl.length).split('?');
    if (!found.url.startsWith(rootUrl) || !(file.startsWith('test/') || outdated.has(file))) return found;
    // Node knows a module by its whole URL.
    return { ...found, url: `${rootUrl}${file}?${query === undefined ? '' : `${query}&`}round=${round}` };
  },
});

/** From now on, imports get new instances of these files, and of all files of tests. */
export function reload(files: readonly string[]): void {
  [round, outdated] = [round + 1, new Set(files)];
}
