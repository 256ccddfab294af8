/** Lets one process try many changes. Modules that a change can't reach stay loaded, and keep their optimized code. */
import { registerHooks, stripTypeScriptTypes } from 'node:module';
import { rootUrl } from '../lib/project.ts';

let [round, outdated] = [0, new Set<string>()];
/** Node caches stripped TypeScript by its URL, which changes in every round. This cache goes by the source. */
const stripped = new Map<string, string>();

registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context);
    const [file = '', query] = found.url.slice(rootUrl.length).split('?');
    if (!found.url.startsWith(rootUrl) || !outdated.has(file)) return found;
    // Node knows a module by its whole URL.
    return { ...found, url: `${rootUrl}${file}?${query === undefined ? '' : `${query}&`}round=${round}` };
  },
  load(url, context, next) {
    const loaded = next(url, context);
    if (loaded.format !== 'module-typescript' || !url.endsWith(`round=${round}`)) return loaded;
    const source = Buffer.from(loaded.source as Uint8Array).toString();
    return { format: 'module', source: stripped.getOrInsertComputed(source, () => stripTypeScriptTypes(source)) };
  },
});

/** From now on, imports get new instances of these files. */
export function reload(files: readonly string[]): void {
  [round, outdated] = [round + 1, new Set(files)];
}
