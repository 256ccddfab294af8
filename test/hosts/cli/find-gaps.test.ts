// @tag slow
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { childScript } from '../../course/grader/support.ts';
import { runDsim } from './support.ts';

const EXERCISE = 'topics/my-topic/exercises/durable-counter';

describe('dsim check-pack --find-gaps', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'gaps-'));
    cpSync(inProject('samples/pack'), folder, { recursive: true });
    const tests = path.join(folder, EXERCISE, 'tests/index.ts');
    writeFileSync(tests, readFileSync(tests, 'utf8').replace(/t\.crash\(\);|counter\.start[^]*?waiting\.'\);/g, ''));
    writeFileSync(
      path.join(folder, EXERCISE, 'harmless.yaml'),
      `- because: The disk is never slow.
  changes: |
    add: await this.#store.sync() → this.#store.sync()
    add: await this.#store.sync(); → nothing
    async add(amount: number): Promise<number> → does nothing while an earlier call waits
`,
    );
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  let progress = '';
  const run = (...args: readonly string[]) =>
    runDsim(['check-pack', folder, ...args], {
      scripts: { grading: childScript, scenarios: '', programs: '', diagrams: '' },
      cores: 2,
      progress: (...report) => void (progress = report.join(' ')),
    });

  it('prints and writes the gaps in the tests, with the names to paste', async () => {
    const { exitCode, printed, written } = await run('--find-gaps', 'durable-counter', '--json', 'gaps.json');
    const file = `${EXERCISE}/solution/counter.ts`;
    const name =
      "add: this.#store.set('sum', sum); await this.#store.sync(); → await this.#store.sync(); this.#store.set('sum', sum);";
    const diff = [
      '@@ -13,4 +13,4 @@',
      "     const sum = (this.#store.get<number>('sum') ?? 0) + amount;",
      "-    this.#store.set('sum', sum);",
      '     await this.#store.sync();',
      "+    this.#store.set('sum', sum);",
      '     return sum;',
    ];
    assert.equal(
      printed,
      `${path.join(path.relative('', folder), file)}:14:5: No test catches this change.\n${diff.map((line) => `    ${line}\n`).join('')}  ${name}\n` +
        'durable-counter: 10 changes, 6 caught, 3 harmless, 1 unnoticed.',
    );
    assert.equal(exitCode, 1);
    assert.equal(progress, 'durable-counter 7 7 changes');
    const gaps = [{ file, line: 14, column: 5, name, diff: diff.join('\n') }];
    assert.deepEqual(JSON.parse(written['gaps.json']!), {
      format: 'distributed-systems-mastery/gaps',
      version: 1,
      exercises: [{ exercise: 'durable-counter', changes: 10, caught: 6, harmless: 3, gaps, problems: [] }],
    });
  });

  it('writes nothing without a search', async () => {
    const { exitCode, complaints } = await run('--json', 'gaps.json');
    assert.equal(exitCode, 2);
    assert.match(complaints, /^--json belongs to --find-gaps\./);
  });

  it('refuses a folder with several packs', async () => {
    const packs = path.join(folder, 'packs');
    for (const name of ['a', 'b']) cpSync(path.join(folder, 'pack.json'), path.join(packs, name, 'pack.json'));
    assert.equal((await runDsim(['check-pack', packs, '--find-gaps'], {})).complaints, `"${packs}" isn't one pack.`);
  });

  it('groups similar gaps, and reports marks that match no change', async () => {
    writeFileSync(
      path.join(folder, EXERCISE, 'harmless.yaml'),
      '- because: It is gone.\n  changes: |\n    add: a → b\n',
    );
    const { printed, written } = await run('--find-gaps', 'durable-counter', '--json', 'gaps.json');
    assert.match(printed, /gaps-.*harmless\.yaml:3:5: The solution has no place for .*\n {4}Remove the line/);
    assert.match(printed, /:15:5: No test catches this change, or 1 more like it\.\n/);
    assert.match(printed, /→ nothing\n {2}add: .* → this\.#store\.sync\(\)\n.* 4 unnoticed in 3 groups\.$/);
    assert.match(written['gaps.json']!, /"problems": \[\s+\{\s+"file": ".*harmless\.yaml",\s+"line": 3,/);
  });
});
