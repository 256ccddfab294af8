import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject } from '../../scripts/lib/project.ts';
import { dsim } from '../../src/cli/dsim.ts';
import type { CommandContext } from '../../src/cli/command-context.ts';
import { childScript } from '../lab/support.ts';

const EXERCISE = 'topics/my-topic/exercises/durable-counter';

describe('dsim check-pack --find-gaps', () => {
  let folder: string;
  before(() => {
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
  after(() => rmSync(folder, { recursive: true }));

  let progress = '';
  async function run(
    ...args: readonly string[]
  ): Promise<{ exitCode: number; printed: string[]; complaints: string[]; written: Map<string, string> }> {
    const printed: string[] = [];
    const complaints: string[] = [];
    const written = new Map<string, string>();
    const context: Partial<CommandContext> = {
      print: (text) => void printed.push(text),
      complain: (text) => void complaints.push(text),
      writeFile: (file, text) => void written.set(file, text),
      cores: 2,
      isWatched: true,
      progress: (...report) => void (progress = report.join(' ')),
      scripts: { grading: childScript, scenarios: '', programs: '', diagrams: '' },
      onInterrupt: () => () => undefined,
    };
    const exitCode = await dsim(['check-pack', folder, ...args], context as CommandContext);
    return { exitCode, printed, complaints, written };
  }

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
    assert.deepEqual(printed, [
      `${path.join(path.relative('', folder), file)}:14:5: No case notices this change.\n${diff.map((line) => `    ${line}\n`).join('')}  ${name}\n`,
      'durable-counter: 10 changes, 6 caught, 3 harmless, 1 unnoticed.',
    ]);
    assert.deepEqual([exitCode, progress], [1, 'durable-counter 7 7 changes']);
    assert.deepEqual(JSON.parse(written.get('gaps.json')!), {
      format: 'distributed-systems-mastery/gaps',
      version: 1,
      exercises: [
        {
          exercise: 'durable-counter',
          changes: 10,
          caught: 6,
          harmless: 3,
          gaps: [{ file, line: 14, column: 5, name, diff: diff.join('\n') }],
          problems: [],
        },
      ],
    });
  });

  it('writes nothing without a search', async () => {
    const { exitCode, complaints } = await run('--json', 'gaps.json');
    assert.equal(exitCode, 2);
    assert.match(complaints.join(), /^--json belongs to --find-gaps\./);
  });
});
