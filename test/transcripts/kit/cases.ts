/** A transcript that is its own input: the lines at the margin are a case, and the indented ones what comes of it. */
import { readFileSync } from 'node:fs';

/** @param name such as `live/histories`. Empty lines separate its cases, and `#` begins a comment */
export async function* casesIn(
  name: string,
  play: (lines: readonly string[]) => AsyncIterable<string> | Iterable<string>,
): AsyncIterable<string> {
  for (const block of readFileSync(new URL(`../${name}.txt`, import.meta.url), 'utf8')
    .trim()
    .split('\n\n')) {
    const lines = block.split('\n').filter((line) => !line.startsWith(' '));
    yield* lines;
    for await (const line of play(lines.filter((each) => !each.startsWith('#')))) yield line.replaceAll(/^/gm, '  ');
    yield '';
  }
}
