/** Several windows that record progress, each with files and a global state as VS Code gives them. */
import assert from 'node:assert/strict';
import {
  appendFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileJournal } from '../../src/course/journal-files.ts';
import { ProgressStore } from '../../src/course/progress-store.ts';
import {
  answered,
  graded,
  itemState,
  lessonKey,
  marked,
  NO_PROGRESS,
  reviewsOf,
  started,
  type Progress,
} from '../../src/course/progress.ts';

const lesson = lessonKey({ packId: 'core', topicId: 'clocks' });
const exercise = { kind: 'exercise', packId: 'core', topicId: 'clocks', itemId: 'counter' } as const;
const question = (itemId: string) => ({ kind: 'question', packId: 'core', topicId: 'clocks', itemId }) as const;

/**
 * Each window has a copy of everything and writes all of it at once. The others learn about it later, or only when they
 * are opened.
 */
class GlobalState {
  saved: Readonly<Record<string, unknown>> = {};

  window() {
    const copy: Record<string, unknown> = structuredClone(this.saved);
    return {
      get: (key: string) => copy[key],
      set: async (key: string, value: unknown) => {
        copy[key] = structuredClone(value);
        this.saved = structuredClone(copy);
      },
    };
  }
}

describe('progress that several windows record', () => {
  let folder: string;
  let state: GlobalState;
  let time: number;
  const clock = (): number => ++time;
  const open = (): ProgressStore => new ProgressStore(state.window(), clock, fileJournal(folder));
  /** A version without journals. */
  const openOlder = (): ProgressStore => new ProgressStore(state.window(), clock);
  const answers = (progress: Progress, id: string): number => reviewsOf(progress, question(id)).length;

  beforeEach(() => {
    folder = path.join(mkdtempSync(path.join(tmpdir(), 'progress-')), 'journal');
    state = new GlobalState();
    time = 0;
  });
  afterEach(() => rmSync(path.dirname(folder), { recursive: true }));

  it('loses nothing, even if they all write at once', async () => {
    const windows = [open(), open()];
    await Promise.all(
      windows.flatMap((window, which) =>
        Array.from({ length: 20 }, (_, index) => [
          window.update((before, now) => answered(before, question(`${which}-${index}`), true, now)),
          window.update((before, now) => answered(before, question('both'), which === 0, now)),
        ]).flat(),
      ),
    );
    for (const { current } of [...windows, open()]) {
      assert.equal(Object.keys(current.items).length, 41);
      assert.equal(answers(current, 'both'), 40);
    }
  });

  it('joins the test results of an exercise that is graded in two windows', async () => {
    const [here, there] = [open(), open()];
    const grade =
      (id: string) =>
      (before: Progress, now: number): Progress =>
        graded(before, exercise, ['a', 'b'], [{ id, state: 'passed' }], now);
    await Promise.all([here.update(grade('a')), there.update(grade('b'))]);
    const { items } = open().current;
    assert.deepEqual(
      Object.values(items).map((item) => item.kind === 'exercise' && item.cases),
      [{ a: 'passed', b: 'passed' }],
    );
  });

  it('loses at most the record that was cut off', async () => {
    const store = open();
    for (const id of ['first', 'second', 'third'])
      await store.update((before, now) => answered(before, question(id), true, now));
    state.saved = {};
    const file = path.join(folder, readdirSync(folder)[0] ?? '');
    const whole = readFileSync(file);
    const lastLine = whole.lastIndexOf('\n', whole.length - 2);
    for (let length = whole.length; length >= lastLine; length--) {
      truncateSync(file, length);
      const { current } = open();
      assert.deepEqual([answers(current, 'first'), answers(current, 'second')], [1, 1], `cut off at ${length}`);
    }
    await store.update((before, now) => answered(before, question('fourth'), true, now));
    assert.equal(answers(open().current, 'fourth'), 1);
    appendFileSync(file, '{"at": 1, "items"');
    assert.equal(answers(open().current, 'fourth'), 1);
  });

  it('includes the progress of an older version, and everything that it records at the same time', async () => {
    await openOlder().update((before, now) => answered(before, question('before'), true, now));
    const [older, newer] = [openOlder(), open()];
    await newer.update((before, now) => answered(before, question('new'), true, now));
    // It writes its own copy, in which the new answer is missing.
    await older.update((before, now) => answered(before, question('old'), true, now));
    const { current } = open();
    for (const id of ['before', 'new', 'old']) assert.equal(answers(current, id), 1, id);
    await open().update((before, now) => started(before, lesson, now));
    assert.equal(Object.keys(openOlder().current.items).length, 4, 'The older version finds everything too.');
  });

  it('stays reset, and withdrawn changes stay withdrawn', async () => {
    const [here, there] = [open(), open()];
    await there.update((before, now) => answered(before, question('a'), true, now));
    await here.update((before, now) => marked(before, lesson, true, now));
    await there.update((before, now) => marked(before, lesson, false, now));
    assert.equal(itemState(here.current, lesson), 'in-progress');
    await here.update(() => NO_PROGRESS);
    assert.deepEqual([here.current, there.current, open().current], [NO_PROGRESS, NO_PROGRESS, NO_PROGRESS]);
    await there.update((before, now) => answered(before, question('b'), true, now));
    assert.deepEqual(Object.keys(open().current.items), ['core/clocks/question/b']);
  });

  it("merges old files, but not those that it doesn't fully understand", async () => {
    for (let index = 0; index < 25; index++)
      await open().update((before, now) => answered(before, question('a'), index > 0, now));
    const newer = path.join(folder, 'newer.jsonl');
    writeFileSync(newer, '{"at": 1, "items": {"x": {"kind": "essay"}}}\n');
    for (const name of readdirSync(folder)) utimesSync(path.join(folder, name), 0, 0);
    time = 2 * 86_400_000;
    const before = open().current;
    await open().update((progress, now) => answered(progress, question('b'), true, now));
    assert.equal(readdirSync(folder).length, 3, 'The joined one, the one of this window, and the newer one.');
    state.saved = {};
    assert.equal(answers(open().current, 'a'), 25);
    assert.deepEqual(reviewsOf(open().current, question('a')), reviewsOf(before, question('a')));
  });

  it('stays reset after old files were merged, even if a window still has a copy from before', async () => {
    for (let index = 0; index < 25; index++)
      await open().update((before, now) => answered(before, question('a'), true, now));
    const outdated = state.saved;
    await open().update(() => NO_PROGRESS);
    for (const name of readdirSync(folder)) utimesSync(path.join(folder, name), 0, 0);
    time = 2 * 86_400_000;
    await open().update((before, now) => answered(before, question('b'), true, now));
    assert.equal(readdirSync(folder).length, 2);
    state.saved = outdated;
    assert.deepEqual(Object.keys(open().current.items), ['core/clocks/question/b']);
  });

  it("leaves today's files alone, however many there are", async () => {
    for (let index = 0; index < 25; index++)
      await open().update((before, now) => answered(before, question('a'), true, now));
    assert.equal(readdirSync(folder).length, 25);
  });

  it('stays in the global state alone if no file can be written', async () => {
    writeFileSync(folder, 'no folder');
    await open().update((before, now) => answered(before, question('a'), true, now));
    assert.equal(answers(open().current, 'a'), 1);
  });
});
