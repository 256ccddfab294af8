/** The grader's dealings with its children, which here only do what their job says. */
import assert from 'node:assert/strict';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { LabChild } from '../../src/lab/child-process.ts';
import type { GraderOptions } from '../../src/lab/grader.ts';
import type { Language } from '../../src/lab/languages/language.ts';
import type { Grader, GradeRequest } from '../../src/lab/verdict.ts';
import { request, sourceGrader } from './support.ts';

const PUPPET = `const ready = () => process.send({ kind: 'ready', openings: { write: true, spawn: true } });
  process.on('message', ({ exports: [kind, stderr = ''] }) => process.stderr.write(stderr, () => {
    if (kind === 'exit') process.exit(3);
    const message = kind === 'crashed' ? 'Over.' : process.execArgv.join(' ');
    process.send({ kind: 'ended', outcome: { kind, message } });
    ready();
  }));
  ready();`;
const language: Language = { id: 'text', title: 'Text', entry: 'index.ts', extension: '.ts', run: ['none'] };

describe('the children of the grader', () => {
  let folder: string;
  let grader: Grader;
  before(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'puppet-')));
    writeFileSync(join(folder, 'child.cjs'), PUPPET);
  });
  afterEach(() => {
    grader.dispose();
    mock.restoreAll();
  });
  after(() => rmSync(folder, { recursive: true, maxRetries: 3 }));
  const start = (options: Partial<GraderOptions>) =>
    (grader = sourceGrader({ childScript: join(folder, 'child.cjs'), ...options }));
  const run = async (exports: string[], more: Partial<GradeRequest> = {}) =>
    (await grader.grade(request('', 'one: (t) => {}', { exports, ...more }))).cases[0]!.message;
  /** @returns a letter for each child so far: whether it has been ended, has worked, or is a spare */
  function watch(): () => string {
    const spies = (['idle', 'start', 'kill'] as const).map((name) => mock.method(LabChild.prototype, name));
    return () => {
      const [all, worked, ended] = spies.map((spy) => new Set(spy.mock.calls.map((call) => call.this)));
      return Array.from(all!, (child) => (ended!.has(child) ? 'e' : worked!.has(child) ? 'w' : 's')).join('');
    };
  }

  it('are reused 50 times, unless one crashes', async () => {
    const children = watch();
    start({ reuse: true });
    for (let runs = 0; runs < 49; runs++) await run([['completed', 'compile-error', 'missing-export'][runs % 3]!]);
    assert.equal(children(), 'w');
    for (const kind of ['completed', 'crashed']) await run([kind]);
    assert.equal(children(), 'ee');
  });

  it('are kept ready for a run of the same kind, and warn once if their permissions have no effect', async () => {
    const [children, warnings] = [watch(), [] as string[]];
    start({ warm: true, warn: (message) => warnings.push(message) });
    const seen: string[] = [];
    for (const more of [{}, {}, { language }, { language, limits: { seconds: 99, memory: 64 } }])
      seen.push(await run(['completed'], more).then(children));
    assert.deepEqual(seen, ['es', 'ees', 'eeees', 'eeeeees']);
    assert.deepEqual(warnings, [
      "This host ignores Node's permission model: the process that runs learner code could write files and start programs. Run only code that you trust.",
    ]);
  });

  it('may start programs only for other languages', async () => {
    start({});
    const flags = (more: string) =>
      `--permission --allow-fs-read=${folder} ${more}--frozen-intrinsics --disallow-code-generation-from-strings --no-warnings --max-old-space-size=128`;
    assert.equal(await run(['compile-error']), flags(''));
    assert.equal(await run(['compile-error'], { language }), flags('--allow-child-process --allow-worker '));
  });

  const memory =
    'Your code needed more than the 128 MB of memory that it may use: does something grow in a loop that never ends?';
  for (const [order, more, message] of [
    [['exit'], {}, 'The process that ran your code ended unexpectedly (exit code 3).'],
    [
      ['exit', 'a\n Error: b \nError: c'],
      {},
      'The process that ran your code ended unexpectedly (exit code 3): Error: b.',
    ],
    [['exit', 'Allocation failed'], {}, memory],
    [['crashed', 'panic: b'], { language }, 'Over. panic: b'],
    [['crashed', 'MemoryError'], { language }, memory],
    [['crashed', 'b'], { language }, 'Over.'],
  ] as const)
    it(`explain their end after ${JSON.stringify(order)}`, async () => {
      start({});
      assert.equal(await run([...order], more), message);
    });
});
