import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { until } from '#harness/until.ts';
import { openWindow } from '../storage/whole-window.ts';

const EXERCISE = { packId: 'core', topicId: 'circuit-breaker', itemId: 'circuit-breaker' };
const FIRST = 'exercises/circuit-breaker';

describe('an exercise with several folders', () => {
  let window;
  beforeEach(async () => {
    window = await openWindow();
    await window.run('startExercise', EXERCISE);
  });
  afterEach(() => window.close());

  const folders = () => readdirSync(window.editor.disk.at('workspace/exercises')).filter((name) => name[0] !== '.');
  const editorOf = (folder: string) => ({
    document: { uri: window.editor.file(`workspace/${folder}/index.ts`) },
    setDecorations() {},
  });
  async function startAgain(clicks: number) {
    assert.equal((await window.panel('exercise').state()).copy, undefined);
    await Promise.all(Array.from({ length: clicks }, () => window.ask('exercise', 'act', { id: 'again' })));
    await window.shows('exercise', ({ copy }) => copy === `${FIRST}-2`);
  }
  async function gradedWith(...shown: string[]) {
    const { fake } = window.editor.window;
    fake.vscode.window.visibleTextEditors = shown.map(editorOf);
    fake.fire('onDidChangeActiveTextEditor', editorOf(shown.at(-1)));
    fake.fire('onDidChangeActiveTextEditor', undefined);
    const graded = new Promise((resolve) => window.editor.parts.testing.onDidGrade(resolve));
    await window.ask('exercise', 'act', { id: 'test' });
    return fake.vscode.workspace.asRelativePath((await graded).copy.folder);
  }

  it('gets one copy from a double click on Start Again', async () => {
    await startAgain(2);
    await until(() => !window.panel('exercise').isCopying, 'the copy is made');
    assert.deepEqual(folders(), ['circuit-breaker', 'circuit-breaker-2']);
  });

  it('grades the copy whose code is on screen, and its page names that copy', async () => {
    await startAgain(1);
    assert.equal(await gradedWith(FIRST), FIRST);
    await window.shows('exercise', ({ copy, failure }) => copy === FIRST && failure);
  });

  it('grades the copy that had the focus last, if two are side by side', async () => {
    await startAgain(1);
    assert.equal(await gradedWith(`${FIRST}-2`, FIRST), FIRST);
  });

  it("starts in a folder of its own if another pack's exercise has its id, and finds that folder again", async () => {
    const manifest = window.editor.disk.at(`workspace/${FIRST}/.dsim-exercise.json`);
    writeFileSync(manifest, readFileSync(manifest, 'utf8').replace('"core"', '"lab-1"'));
    await window.run('startExercise', EXERCISE);
    await window.run('startExercise', EXERCISE, 'Open the Existing Files');
    assert.deepEqual(folders(), ['circuit-breaker', 'circuit-breaker-core']);
    assert.match(window.panel('exercise').folder.path, /circuit-breaker-core$/);
  });
});
