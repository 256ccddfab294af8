/** What the oldest runtimes lack, according to MDN's compatibility data. */
import { createRequire } from 'node:module';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';
import { VERSIONS, type Runtime } from './oldest.ts';

const data = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData;

/** A global or one of its members; in CSS, a property or one of its values, and the like. */
export interface Feature {
  /** The name of the feature that this one is a member of. It is undefined at the top level. */
  readonly owner?: string;
  readonly name: string;
  /** Which versions of the runtime have the feature. `later` means that it came with a version after the oldest. */
  readonly support: 'oldest' | 'later' | 'never';
}

/** The globals of JavaScript and of the web platform, with their members. */
export function listApis(runtime: Runtime): readonly Feature[] {
  return [data.javascript['builtins']!, data.api]
    .flatMap((group) => featuresIn(group, runtime))
    .map((api) => ({ ...api, name: api.name.replace(/_static$/, '') }))
    .filter(({ name, owner }) => /^[a-z\d]+$/i.test(name) && name !== owner);
}

/** Chromium's CSS features of one kind. */
export function listStyles(kind: 'properties' | 'selectors' | 'at-rules' | 'types'): readonly Feature[] {
  return featuresIn(data.css[kind]!, 'chrome').filter(({ name }) => /^[a-z-]+$/.test(name));
}

function featuresIn(group: Identifier, runtime: Runtime): readonly Feature[] {
  return childrenOf(group).flatMap(([owner, entry]) => [
    { name: owner, support: supportOf(entry, runtime) },
    ...childrenOf(entry).map(([name, member]) => ({ owner, name, support: supportOf(member, runtime) })),
  ]);
}

function childrenOf(entry: Identifier): readonly (readonly [string, Identifier])[] {
  return Object.entries<Identifier>(entry).filter(([name]) => name !== '__compat');
}

function supportOf(entry: Identifier, runtime: Runtime): Feature['support'] {
  const versions = [entry['__compat']?.support[runtime] ?? []]
    .flat()
    .filter((statement) => !statement.flags && !statement.prefix && !statement.alternative_name)
    .filter((statement) => !statement.version_removed || !isAtMost(statement.version_removed, VERSIONS[runtime]))
    .flatMap((statement) => statement.version_added || []);
  if (versions.length === 0) return 'never';
  return versions.some((version) => isAtMost(version, VERSIONS[runtime])) ? 'oldest' : 'later';
}

/** @param version such as "140", "20.19.0", "≤37" or "preview" */
function isAtMost(version: string, limit: string): boolean {
  const [majorAndMinor] = /\d+(\.\d+)?/.exec(version) ?? [];
  return majorAndMinor !== undefined && majorAndMinor.localeCompare(limit, 'en', { numeric: true }) <= 0;
}
