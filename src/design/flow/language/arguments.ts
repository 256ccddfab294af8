/** The arguments of a call as Python and JavaScript write them: lists, maps and named values. */
import { unquoted } from './outline.ts';

/** Splits a text that begins with a bracket into the items inside, and what follows its closing bracket. */
export function parseBracketed(
  text: string,
): { readonly items: readonly string[]; readonly after: string } | undefined {
  if (!/^[([{]/.test(text)) return undefined;
  const items: string[] = [];
  let [depth, start] = [0, 1];
  for (const { 0: mark, index } of unquoted(text).matchAll(/[()[\]{},]/g)) {
    if (mark !== ',') depth += '([{'.includes(mark) ? 1 : -1;
    if (depth === 0 || (depth === 1 && mark === ',')) {
      items.push(text.slice(start, index).trim());
      start = index + 1;
    }
    if (depth === 0) return { items: items.filter(Boolean), after: text.slice(start) };
  }
  return undefined;
}

/** The items of a text that is one list or map, and nothing else. */
export function parseItems(text: string): readonly string[] | undefined {
  const list = parseBracketed(text);
  return list?.after === '' ? list.items : undefined;
}

/** Reads `a=1`, `a: 1` or `'a': 1`. A positional argument has an empty name. */
export function parseEntry(item: string): readonly [name: string, value: string] {
  const match = /^(['"]?)([:#]?[\w-]+)\1 ?[:=] ?(.+)$/.exec(item);
  return match ? [match[2]!, match[3]!] : ['', item];
}

/** JavaScript passes named arguments in a map. */
export const spread = (items: readonly string[]): readonly string[] =>
  items.flatMap((item) => (item.startsWith('{') && parseItems(item)) || item);
