/** Keeps docs/testing/histories.md true. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkHistory } from '#hosts/cli/check-history.ts';
import { FIELD_NAMES } from '#engine/check/import/field-names.ts';
import { WORKLOADS } from '#engine/check/import/workloads.ts';
import { go, java, python } from '#course/grader/languages/language.ts';
import { needs } from '../../course/grader/languages/needs.ts';

const page = readFileSync(new URL('../../../docs/testing/histories.md', import.meta.url), 'utf8');

const blockOf = (language: string): string => page.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;
const namesIn = (cell: string): string[] => [...cell.matchAll(/`(.+?)`/g)].map(([, name]) => name!);

/** The cells of the table under a heading. */
function rowsOf(heading: string): string[][] {
  const lines = page.split(`## ${heading}\n`)[1]!.split('\n## ')[0]!.split('\n');
  return lines.filter((line) => line.startsWith('| `')).map((line) => line.split('|').slice(1, -1));
}

describe('the page about histories', () => {
  it('shows what its example prints', () => {
    assert.deepEqual(
      checkHistory(['history.jsonl'], () => blockOf('json')),
      { exitCode: 1, output: blockOf('text').trimEnd() },
    );
  });

  it('lists every name of every field of an operation, and every object', () => {
    const { time: _, index: __, ...ofOperations } = FIELD_NAMES;
    assert.deepEqual(
      rowsOf('Fields').map(([field, , others]) => namesIn(field! + others!)),
      Object.values(ofOperations),
    );
    assert.deepEqual(
      rowsOf('Objects').flatMap(([models]) => namesIn(models!)),
      WORKLOADS,
    );
  });

  for (const [name, language, file, command, ...args] of [
    ['python', python, 'recorder.py', 'python3'],
    ['typescript', undefined, 'recorder.mts', process.execPath],
    ['java', java, 'Recorder.java', 'java'],
    ['go', go, 'recorder.go', 'go', 'run'],
  ] as const) {
    it(`has a recorder in ${name} whose history can be judged`, async () => {
      if (language) await needs(language).call(this);
      const folder = mkdtempSync(join(tmpdir(), 'recorder-'));
      try {
        const sample = new URL(`../../../samples/recorders/${file}`, import.meta.url);
        writeFileSync(join(folder, file), name === 'python' ? blockOf(name) : readFileSync(sample));
        const history = execFileSync(command, [...args, file], { cwd: folder, encoding: 'utf8' });
        assert.match(
          checkHistory(['-'], () => history).output,
          /HOLDS.*\n {2}line 1 {2}process 1 {2}write x 5.*\n {2}line 2 {2}process 2 {2}read x → 5$/s,
        );
      } finally {
        rmSync(folder, { recursive: true });
      }
    });
  }
});
