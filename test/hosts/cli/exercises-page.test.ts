// @tag slow
/** Keeps the example of docs/learning/exercises.md true. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { linesOf } from '#harness/expected.ts';
import { inTerminal } from '../../transcripts/kit/terminal.ts';

const page = readFileSync(inProject('docs/learning/exercises.md'), 'utf8');
const [code, printed, fix] = Array.from(page.matchAll(/^```\w+\n([^]+?)^```/gm), ([, block]) => block);

/** What `dsim` prints for this solution, without the command line and the terminal's indentation. */
async function outputOf(command, solution) {
  const [, ...lines] = await linesOf(
    inTerminal((terminal) => {
      terminal.disk.write({ 'mine/index.ts': solution });
      return terminal.runs(command);
    }),
  );
  return lines.join('\n').replaceAll(/^ {2}/gm, '');
}

describe("the manual's example of an exercise", () => {
  const grade = (solution) => outputOf('grade lamport-clocks mine --single', solution);

  it('fails only the last case', async () => assert.match(await grade(code), /mine +5\/6 +restart: /));

  it('fails as shown', async () =>
    assert.equal(await outputOf('repeat lamport-clocks mine restart', code), `${printed}exit code 1`));

  it('passes with the fix', async () => {
    const line = Number(/after line (\d+)/.exec(page)[1]);
    const fixed = code.split('\n').toSpliced(line, 0, fix.trimEnd()).join('\n');
    assert.match(await grade(fixed), /mine +6\/6[^]*exit code 0$/);
  });
});
