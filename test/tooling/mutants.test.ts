// @tag slow
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, rmSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mock } from 'node:test';
import { pathToFileURL } from 'node:url';
import esbuild from 'esbuild';
import { inProject } from '#scripts/lib/project.ts';
import type { Change } from '#scripts/mutants/changes.ts';
import { parseEquivalentChanges } from '#scripts/mutants/no-difference.ts';
import { collectExecutedRanges } from '#scripts/mutants/ranges.ts';
import { executes, type Batch } from '#scripts/mutants/recordings.ts';
import { scoreOf } from '#scripts/mutants/score.ts';
import { selectSteps, type Step } from '#scripts/mutants/selection.ts';
import { Bundle } from '#scripts/mutants/source-maps.ts';
import { Trials } from '#scripts/mutants/trials.ts';
import { onUnix } from '#harness/systems.ts';
import { Disk } from '../transcripts/kit/disk.ts';

const FILE = 'src/shared/os/write-whole.ts';
const changeAt = (start: number): Change => ({
  file: FILE,
  original: 'x'.repeat(99),
  edits: [{ start, end: start + 1, text: 'y' }],
  isStatic: false,
});

describe('mutation testing', () => {
  it('takes the innermost range that V8 reports', () => {
    const ranges = [
      { startOffset: 0, endOffset: 90, count: 1 },
      { startOffset: 30, endOffset: 40, count: 2 },
      { startOffset: 10, endOffset: 60, count: 0 },
    ];
    const functions = [{ functionName: '', isBlockCoverage: true, ranges }];
    const scripts = [FILE, 'scripts/test.ts'].map((file) => ({
      scriptId: '',
      url: pathToFileURL(inProject(file)).href,
      functions,
    }));
    assert.equal(JSON.stringify(collectExecutedRanges(scripts)), `{"${FILE}":[[0,10],[30,40],[60,90]]}`);
  });

  it("finds what a browser has executed in a panel's source", async () => {
    const file = 'webviews/simulation/time.ts';
    const options = {
      absWorkingDir: inProject(),
      entryPoints: [file],
      outdir: 'dist',
      sourcemap: true,
      write: false as const,
    };
    const [map, code] = (await esbuild.build(options)).outputFiles.map(({ text }) => text) as [string, string];
    const skipped = (text: string) =>
      [text.indexOf('function formatSpan'), text.indexOf('function formatSpeed')] as const;
    const [from, to] = skipped(code);
    const [[name, executed] = []] = new Bundle(code, map).sourcesOf([
      [0, from],
      [to, code.length],
    ]);
    const source = readFileSync(inProject(file), 'utf8');
    // A function is mapped from its name on.
    const [start, end] = skipped(source).map((offset) => offset + 'function '.length);
    assert.deepEqual(name, file);
    assert.deepEqual(executed, [
      [0, start],
      [end, source.length],
    ]);
  });

  it('tries for a panel the tests without a browser, then a transcript, then those that execute rare code', () => {
    const change = { ...changeAt(5), file: 'webviews/a.ts' };
    const tests = {
      common: [1, 10],
      rare: [1, 90],
      'a transcript': [4, 10],
      'in Node': [0.1, 10],
      elsewhere: [0.1, 3],
    } as const;
    const batches = Object.entries(tests).map(([title, [seconds, end]]): Batch => ({
      titles: [`${title} of it`],
      isSetup: false,
      seconds,
      startsOthers: false,
      executed: { [change.file]: [[0, end]] },
    }));
    const [step] = selectSteps(
      change,
      [{ file: 'test/webviews/a.test.ts', fingerprint: '', sources: {}, batches, failed: [] }],
      10,
    );
    assert.deepEqual(step?.titles, ['in Node of it', 'a transcript of it', 'rare of it', 'common of it']);
  });

  it("runs only tests that execute the place, the module's own first, and no more than fit", () => {
    const batch = (title: string, seconds: number, end: number): Batch => ({
      titles: [title],
      isSetup: false,
      seconds,
      startsOthers: false,
      executed: { [FILE]: [[0, end]] },
    });
    const recordings = [
      { file: 'test/shared/util/text.test.ts', batches: [batch('far', 1, 20), batch('broken', 1, 20)] },
      { file: 'test/shared/os/write-whole.test.ts', batches: [batch('slow', 9, 20), batch('near', 2, 10)] },
    ].map((recording) => ({ ...recording, fingerprint: '', sources: {}, failed: ['broken'] }));
    const chosen = ({ offset, seconds }) =>
      selectSteps(changeAt(offset), recordings, seconds).flatMap(({ titles }) => titles);
    assert.deepEqual(chosen({ offset: 5, seconds: 60 }), ['near', 'slow', 'far']);
    assert.deepEqual(chosen({ offset: 5, seconds: 5 }), ['near', 'far']);
    assert.deepEqual(chosen({ offset: 15, seconds: 60 }), ['slow', 'far']);
    assert.deepEqual(chosen({ offset: 25, seconds: 60 }), []);
  });

  it('counts a changed && or || as executed if only its left side ran', () => {
    const isExecuted = (original: string, skipped: string, text: string): boolean => {
      const start = original.indexOf(skipped);
      const batch = { executed: { [FILE]: [[0, start]] } };
      return executes(batch, { file: FILE, original, edits: [{ start, end: start + skipped.length, text }] });
    };
    assert.equal(isExecuted('a && b', '&&', '||'), true);
    assert.equal(isExecuted('a || b', '||', '&&'), true);
    assert.equal(isExecuted('if (a) b();', 'b();', ';'), false);
  });

  onUnix.it('ignores a test file that appears during a run', async () => {
    const disk = new Disk();
    try {
      // The script takes the folder above its own for the checkout.
      for (const name of ['scripts', 'test/harness']) cpSync(inProject(name), disk.at(name), { recursive: true });
      for (const name of readdirSync(inProject()))
        if (!['scripts', 'test', '.git', '.vscode-test'].includes(name)) disk.link(inProject(name), name);
      disk.write({
        'test/early.test.ts': `import { writeFileSync } from 'node:fs';
          it('adds a test', () => writeFileSync(process.env.LATE_TEST, ''));`,
      });
      // The script lists the tests again for each place.
      const args = ['scripts/mutants.ts', '--gaps', FILE, FILE];
      const env = { ...process.env, LATE_TEST: disk.at('test/late.test.ts') };
      const { status, stderr } = spawnSync(process.execPath, args, { cwd: disk.folder, env, encoding: 'utf8' });
      assert.equal(status, 0, stderr);
      assert.deepEqual(stderr.match(/^Recorded .*/gm), ['Recorded test/early.test.ts']);
      assert.equal(disk.read('test/late.test.ts'), '');
    } finally {
      disk.remove();
    }
  });

  it("leaves mutants that don't compile out of the score", () =>
    assert.equal(
      scoreOf(['tests', 'tests', 'tests', 'nobody', 'compiler', 'compiler'], 1),
      "75% (3 of 4 mutants killed). Not counted: 2 that don't compile, 1 equivalent.",
    ));

  it('has no score if no mutant compiles', () => assert.match(scoreOf(['compiler'], 0), /^no score\./));

  it('prefers a test that executes more of the file to a quicker one that repeats another', () => {
    const batches = [10, 10, 20].map((end, index) => ({
      titles: [`test ${index}`],
      isSetup: false,
      seconds: 0.5 + index / 10,
      startsOthers: false,
      executed: { [FILE]: [[0, end] as const] },
    }));
    const [step] = selectSteps(
      changeAt(5),
      [{ file: 'test/shared/os/write-whole.test.ts', batches, fingerprint: '', sources: {}, failed: [] }],
      1.5,
    );
    assert.deepEqual(step?.titles, ['test 0', 'test 2']);
  });

  it('leaves out only the very change that is listed, and only with a reason', () => {
    const entry = `${FILE}\n-  a < b\n+  a <= b`;
    const isListed = parseEquivalentChanges(`${entry}\nThey are never equal.\n`);
    const to = (text: string, file = FILE): Change => ({
      ...changeAt(0),
      file,
      original: 'first\na < b\n',
      edits: [{ start: 8, end: 9, text }],
    });
    assert.deepEqual([to('<='), to('>'), to('<=', 'src/shared/os/bytes.ts')].map(isListed), [true, false, false]);
    assert.throws(() => parseEquivalentChanges(entry), {
      message: `Add a line that says why this makes no difference:\n${entry}`,
    });
  });

  it("doesn't count a test that always fails, and continues from its journal", async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'journal-'));
    const warned = mock.method(console, 'error', () => undefined).mock;
    let [isChanged, runs] = [false, 0];
    const copy = {
      async with<Result>({ edits }: Change, act: () => Promise<Result>) {
        isChanged = edits.length > 0;
        return act().finally(() => (isChanged = false));
      },
      async firstFailure(steps: readonly Step[]) {
        runs += steps.length;
        return steps.find(({ file }) => file === 'broken' || (file === 'sharp' && isChanged));
      },
      startOver: () => undefined,
      compiles: () => true,
    };
    const verdictOf = (...files: readonly string[]) =>
      new Trials(copy, path.join(folder, 'journal')).verdictOn(
        changeAt(0),
        files.map((file) => ({ file, fingerprint: file, seconds: 1 })),
      );
    try {
      assert.equal(await verdictOf('blunt', 'broken'), 'nobody');
      assert.equal(await verdictOf('broken', 'sharp'), 'tests');
      runs = 0;
      assert.equal(await verdictOf('blunt'), 'nobody');
      assert.equal(await verdictOf('blunt', 'sharp'), 'tests');
      assert.equal(runs, 0);
      assert.equal(warned.callCount(), 2);
    } finally {
      warned.restore();
      rmSync(folder, { recursive: true });
    }
  });
});
