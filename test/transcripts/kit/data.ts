import { joined, type Fact } from './facts.ts';

/**
 * Lists the facts of a state that the page shows as it is: each value by its path, unless it is empty. A flat list is
 * one fact.
 */
export function* factsOfData(data: unknown, place = ''): Iterable<Fact> {
  if (typeof data !== 'object') {
    if (data !== undefined && data !== '') yield [place, inOneLine(data)];
  } else if (Array.isArray(data) && data.every((each) => typeof each !== 'object')) {
    if (data.length > 0) yield [place, data.map(inOneLine).join(' | ')];
  } else for (const [name, value] of Object.entries(data ?? {})) yield* factsOfData(value, joined([place, name], '.'));
}

function inOneLine(value: unknown): string {
  return String(value).trim().replaceAll('\n', ' ⏎ ');
}
