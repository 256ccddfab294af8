/**
 * Expected output is a text file, complete and readable. `npm run transcripts` rewrites these files, so that
 * `git diff` shows what has changed.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { createPatch } from 'diff';
import { root } from '../../scripts/lib/project.ts';

/** Whether expected files are rewritten instead of compared. `npm run transcripts` turns this on. */
export const rewrites = process.env['DSM_ACCEPT_TRANSCRIPTS'] !== undefined;

export type Lines = AsyncIterable<string> | Iterable<string>;
type Output = string | Lines;

export async function linesOf(played: Lines): Promise<readonly string[]> {
  const lines: string[] = [];
  for await (const line of played) lines.push(line);
  return lines;
}

async function textOf(output: Output): Promise<string> {
  const text = typeof output === 'string' ? output : (await linesOf(output)).join('\n');
  return text.replaceAll(/ +$/gm, '').replace(/^\n+/, '').trimEnd();
}

/** Reads a file. Returns an empty string if it hasn't been written yet. */
function contentOf(file: URL): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** Fails unless the file has exactly this output. @param file such as `new URL('./limits.txt', import.meta.url)` */
export async function expectText(file: URL, output: Output): Promise<void> {
  const actual = `${await textOf(output)}\n`;
  if (!rewrites) return compare(file, contentOf(file), actual);
  mkdirSync(new URL('.', file), { recursive: true });
  writeFileSync(file, actual);
}

interface Example {
  readonly title: string;
  readonly input: string;
  output: string;
}

/**
 * Declares a test for each example in a file, like the data-driven tests of etcd's raft. An example is a title after
 * `=== `, its input, a line `---`, and its output. To add one, write the first three and rewrite the file. Text
 * before the first example is a comment.
 */
export function examples(file: URL, run: (input: string, title: string) => Output | Promise<Output>): void {
  const [comment = '', ...blocks] = readFileSync(file, 'utf8').split(/^=== /m);
  const all = blocks.map(parseExample);
  describe(nameOf(file), () => {
    for (const example of all)
      it(example.title, async () => {
        const actual = await textOf(await run(example.input, example.title));
        if (rewrites) example.output = actual;
        else compare(file, `${example.output}\n`, `${actual}\n`);
      });
    if (rewrites) after(() => writeFileSync(file, comment + all.map(printExample).join('\n')));
  });
}

function parseExample(block: string): Example {
  const divider = block.search(/^---$/m);
  if (divider < 0) throw new Error(`The example "${block.split('\n')[0]}" has no line "---" after its input.`);
  const [title = '', ...input] = block.slice(0, divider).trimEnd().split('\n');
  return { title, input: input.join('\n'), output: block.slice(divider + '---\n'.length).trimEnd() };
}

function printExample({ title, input, output }: Example): string {
  return `${[`=== ${title}`, input, '---', output].filter((part) => part !== '').join('\n')}\n`;
}

function nameOf(file: URL): string {
  return path.relative(root, fileURLToPath(file)).split(path.sep).join('/');
}

/**
 * A failure shows this much of the diff, which is enough to see the kind of change. After rewriting, git shows it all.
 */
const LINES_OF_DIFF = 60;

function compare(file: URL, expected: string, actual: string): void {
  if (actual === expected) return;
  const diff = createPatch('', expected, actual, '', '', { context: 2 })
    .split('\n')
    .slice(4, 4 + LINES_OF_DIFF);
  const remedy = `The output has changed. If that is intended: npm run transcripts -- ${nameOf(file)}`;
  throw new Error([remedy, ...diff].join('\n'));
}
