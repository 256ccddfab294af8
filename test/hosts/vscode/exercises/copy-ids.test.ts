// @tag slow
import assert from 'node:assert/strict';
import { cpSync, renameSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { until } from '#harness/until.ts';
import { openWindow, ROUND } from '../storage/whole-window.ts';

const FOLDER = `workspace/exercises/${ROUND.itemId}`;

describe('a copy of an exercise', () => {
  let window;
  /** The page in part 2 of the round, with a failure and a hint. */
  let before;
  beforeEach(async () => {
    window = await openWindow();
    await window.run('startExercise', ROUND);
    await window.panel('exercise').state();
    window.editor.window.answers.push('Skip to Part 2');
    await window.ask('exercise', 'act', { id: 'moveOn' });
    await window.shows('exercise', ({ step }) => step.number === 2);
    await window.run('runExercise', ROUND);
    await window.shows('exercise', ({ failure, running }) => failure && !running);
    await window.ask('exercise', 'showHint');
    before = await page();
    assert.equal(before.hints.length, 1);
  });
  afterEach(() => window.close());

  async function page() {
    const { step, pace, tests, hints, failure } = await window.panel('exercise').state();
    return { part: step.number, parts: pace.parts, tests, hints, failure };
  }
  const at = (name: string) => window.editor.disk.at(name);
  const pageIsIn = (name: string) =>
    until(() => window.panel('exercise').folder.fsPath === at(name), `the page is in ${name}`);
  async function open(name: string) {
    await window.editor.parts.copies.refresh();
    await window.run('openInstructions', window.editor.file(`${name}/README.md`));
    await pageIsIn(name);
    return page();
  }

  it('keeps its round, results and hints when its folder is renamed, and its open page goes on working', async () => {
    renameSync(at(FOLDER), at('workspace/renamed'));
    await window.editor.parts.copies.refresh();
    await pageIsIn('workspace/renamed');
    assert.deepEqual(await page(), before);
    const graded = new Promise((resolve) => window.editor.parts.testing.onDidGrade(resolve));
    await window.ask('exercise', 'act', { id: 'test' });
    assert.equal((await graded).problem, undefined);
  });

  it('keeps a failure that is still being saved when its folder is renamed', async () => {
    const { failures } = window.panel('exercise').services.storage;
    await failures.update(window.panel('exercise').copy.id, undefined);
    const update = failures.update.bind(failures);
    failures.update = async (...change) => {
      renameSync(at(FOLDER), at('workspace/renamed'));
      await window.editor.parts.copies.refresh();
      await setTimeout(500);
      await update(...change);
    };
    await window.ask('exercise', 'act', { id: 'test' });
    await pageIsIn('workspace/renamed');
    // On a busy machine, the earlier run's save may rename the folder, and the new run then ends after the page has moved.
    await window.shows('exercise', ({ failure, running }) => failure && !running);
    assert.deepEqual(await page(), before);
  });

  it('shows the failure of a run during which its folder was renamed', async () => {
    const { copies, storage, testing } = window.panel('exercise').services;
    await storage.failures.update(window.panel('exercise').copy.id, undefined);
    await window.ask('exercise', 'act', { id: 'test' });
    const folder = window.editor.file(FOLDER);
    await until(() => testing.running.in(folder)?.test, 'a test runs');
    renameSync(at(FOLDER), at('workspace/renamed'));
    await copies.refresh();
    await pageIsIn('workspace/renamed');
    await window.shows('exercise', ({ failure }) => failure);
    assert.deepEqual(await page(), before);
  });

  it('is graded in its new folder if Run Tests is pressed before the rename was noticed', async () => {
    renameSync(at(FOLDER), at('workspace/renamed'));
    const graded = new Promise((resolve) => window.editor.parts.testing.onDidGrade(resolve));
    await window.ask('exercise', 'act', { id: 'test' });
    assert.equal((await graded).copy.folder.fsPath, at('workspace/renamed'));
  });

  it('is found by a tab that is restored after the folder has moved, and outlives the global state', async () => {
    const { editor } = window;
    const restored = {
      version: 1,
      subject: { folder: editor.file(FOLDER).toString() },
      saved: window.panel('exercise').restoreData(),
    };
    renameSync(at(FOLDER), at('workspace/renamed'));
    editor.context.globalState.values.clear();
    editor.restart();
    await editor.parts.panels.exercise.restore(
      editor.window.fake.panel('distributedSystemsMastery.exercise'),
      restored,
    );
    assert.deepEqual(await page(), before);
  });

  it('stays apart from a duplicate, whatever their names, and also once the duplicate is renamed', async () => {
    cpSync(at(FOLDER), at('workspace/a'), { recursive: true });
    assert.partialDeepStrictEqual(await open('workspace/a'), { part: 1, failure: null });
    renameSync(at('workspace/a'), at('workspace/b'));
    assert.deepEqual(await open(FOLDER), before);
    rmSync(at(FOLDER), { recursive: true });
    assert.partialDeepStrictEqual(await open('workspace/b'), { part: 1, failure: null });
  });

  it('says so if Run Tests is pressed after its folder was deleted', async () => {
    rmSync(at(FOLDER), { recursive: true });
    await window.editor.parts.copies.refresh();
    await window.ask('exercise', 'act', { id: 'test' });
    await until(() => window.editor.says("isn't part of an exercise anymore"), 'the message is shown');
  });
});
