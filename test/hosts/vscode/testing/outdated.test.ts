import assert from 'node:assert/strict';
import { Catalog } from '../../../../src/hosts/vscode/course/catalog.ts';
import { ExerciseTesting } from '../../../../src/hosts/vscode/testing/controller.ts';
import { load, SAMPLE } from '../../../course/pack/packs.ts';
import { createFake } from '../fake.ts';
import { exerciseInTestingView, failed, passed } from './exercise.ts';

describe("an exercise's results", () => {
  it('are outdated by an edit in its folder, but not by saving', async () => {
    const { vscode, fire } = createFake();
    const quiet = { onDidChange: () => ({ dispose() {} }) };
    const testing = new ExerciseTesting({ vscode, copies: quiet, course: quiet, storage: {} });
    const outdated = [];
    testing.controller.invalidateTestResults = ({ uri }) => outdated.push(uri.path);
    const manifest = { packId: 'sample', topicId: 'clocks', exerciseId: 'counter', id: '' };
    const copies = ['/a', '/b'].map((path) => ({ folder: vscode.Uri.file(path), manifest, problem: null }));
    testing.items.show(copies, new Catalog([await load(SAMPLE)]));
    for (const [path, contentChanges] of Object.entries({ '/a/x.ts': [], '/b/x.ts': [{}], '/c/x.ts': [{}] }))
      fire('onDidChangeTextDocument', { document: { uri: vscode.Uri.file(path) }, contentChanges });
    assert.deepEqual(outdated, ['/b']);
  });

  it('leave the status bar after an edit if they pass, and stay if they fail', async () => {
    const { grader, runTests, fire, vscode, statusBarItem } = await exerciseInTestingView();
    const texts = [];
    for (const last of [passed('negative'), failed('negative')]) {
      grader.results = [passed('positive'), last];
      await runTests();
      fire('onDidChangeTextDocument', { document: { uri: vscode.Uri.file('/copy/index.ts') }, contentChanges: [{}] });
      texts.push(statusBarItem.text);
    }
    assert.deepEqual(texts, [undefined, 'Double: 1 of 2 tests pass. Failed: Negative']);
  });
});
