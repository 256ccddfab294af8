/** The grader's dealings with its children, which here only do what their job says. */
import assert from 'node:assert/strict';
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { PassThrough } from 'node:stream';
import { mock } from 'node:test';
import { LabChild } from '../../src/lab/child-process.ts';
import type { GraderOptions } from '../../src/lab/grader.ts';
import type { Language } from '../../src/lab/languages/language.ts';
import { longestRun } from '../../src/lab/time-limit.ts';
import type { Grader, GradeRequest } from '../../src/lab/verdict.ts';
import { ProcessGroup } from '../../src/os/process-group.ts';
import { PATIENT, request, sourceGrader } from './support.ts';

const ref = () => undefined;
/** Stands in for a process. */
function puppet(_file: string, args: string[]) {
  const send = (job: GradeRequest) => setImmediate(obey, job);
  const child = Object.assign(new EventEmitter(), {
    stderr: new PassThrough(),
    connected: true,
    send,
    ref,
    unref: ref,
  });
  const ready = () => child.emit('message', { kind: 'ready', openings: { write: true, spawn: true } });
  function obey({ exports: [kind, stderr = '', ms = '0'] }: GradeRequest): void {
    child.stderr.emit('data', stderr);
    mock.timers.tick(Number(ms));
    if (kind === 'exit' || kind?.startsWith('SIG')) return close(child, kind === 'exit' ? null : kind);
    const message = kind === 'crashed' ? 'Over.' : args.slice(0, -1).join(' ');
    child.emit('message', { kind: 'ended', outcome: { kind, message } });
    ready();
  }
  setImmediate(ready);
  return child;
}
const close = (child: EventEmitter, signal: string | null) =>
  void [child.emit('close', 3, signal), child.emit('disconnect')];
const language: Language = { id: 'text', title: 'Text', entry: 'index.ts', extension: '.ts', run: ['none'] };

describe('the children of the grader', () => {
  const folder = import.meta.dirname;
  let grader: Grader;
  beforeEach(() => {
    mock.timers.enable({ apis: ['setTimeout'] });
    mock.method(childProcess, 'spawn', puppet);
    mock.method(ProcessGroup.prototype, 'end', function (this: ProcessGroup) {
      close(this.leader, 'SIGKILL');
    });
    syncBuiltinESMExports();
  });
  afterEach(() => {
    grader.dispose();
    mock.reset();
    syncBuiltinESMExports();
  });
  const start = (options: Partial<GraderOptions>) =>
    (grader = sourceGrader({ childScript: import.meta.filename, ...options }));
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
    grader.dispose();
    assert.deepEqual([await run(['completed']), children()], ['The run was cancelled.', 'eeeeeee']);
    assert.deepEqual(warnings, [
      "This host ignores Node's permission model: the process that runs learner code could write files and start programs. Run only code that you trust.",
    ]);
  });

  it('work in pairs for other languages, if that is asked for', async () => {
    const children = watch();
    start({ warm: true, twoProcesses: true });
    await run(['completed'], { language, cases: [...'abc'] });
    assert.equal(children(), 'eess');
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
  const ended = 'The process that ran your code ended unexpectedly';
  const late = 'Your code did not finish within 100 s: is there a loop that never ends?';
  const patience = (longestRun(PATIENT) + 10) * 1_000;
  for (const [order, more, message] of [
    [['exit'], {}, `${ended} (exit code 3).`],
    [['exit', 'a\n Error: b \nError: c'], {}, `${ended} (exit code 3): Error: b.`],
    [['SIGKILL'], {}, `${ended} (signal SIGKILL).`],
    [['SIGINT'], {}, late],
    [['crashed', 'Error: b', String(patience - 1)], {}, 'Over.'],
    [['crashed', '', String(patience)], {}, late],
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
