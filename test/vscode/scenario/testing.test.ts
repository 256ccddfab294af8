import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { inProject } from '../../../scripts/lib/project.ts';
import type { VsCode } from '../../../src/vscode/host.ts';
import { ProgramWords } from '../../../src/vscode/scenario/program-words.ts';
import { ScenarioTesting, type ScenarioTestingServices } from '../../../src/vscode/scenario/testing.ts';
import { until } from '../../harness/until.ts';
import { runServiceFor } from '../run-service.ts';
import { ResultStatus } from '../../../src/vscode/testing/result-status.ts';
import { createFake, createMemento, FakeUri } from '../fake.ts';

describe('the scenarios in the Testing view', () => {
  it('disappear with a text that was never saved, and stay with a file', async () => {
    const fake = createFake();
    const testing = new ScenarioTesting({
      vscode: fake.vscode,
      course: { onDidChange: () => ({ dispose() {} }) },
    } as unknown as ScenarioTestingServices);
    const documents = ['git', 'untitled', 'file'].map((scheme) => ({
      uri: new FakeUri(scheme, '/crash.dsim'),
      isUntitled: scheme === 'untitled',
      languageId: 'dsim',
      getText: () => 'scenario "Crash"\nsystem raft\nuntil 1s\n',
    }));
    for (const document of documents) fake.fire('onDidOpenTextDocument', document);
    const listed = () => testing.items.all().map(({ id }) => id);
    // The language is loaded with the first of them.
    await until(() => listed().length >= 2, 'both are listed');
    for (const document of documents) fake.fire('onDidCloseTextDocument', document);
    assert.deepEqual(listed(), ['file:///crash.dsim']);
    testing.dispose();
  });

  it('name the field that no program shows and the line that threw, and teach the editor the words', async () => {
    const fake = createFake();
    const file = FakeUri.file(inProject('test/fixtures/programs/mine.dsim'));
    const program = inProject('test/fixtures/programs/throwing.ts');
    const text = `scenario "Mine"
system "./throwing.ts" { nodes 2 }
until 1s
never: some node has trem > 5
`;
    const document = { uri: file, languageId: 'dsim', getText: () => text };
    const vscode = { ...fake.vscode, workspace: { ...fake.vscode.workspace, textDocuments: [document] } };
    const words = new ProgramWords(vscode as unknown as VsCode, createMemento());
    const runService = runServiceFor(vscode as unknown as VsCode, createMemento(), words);
    const testing = new ScenarioTesting({
      vscode,
      runService,
      log: { error: assert.fail },
      status: new ResultStatus(fake.vscode),
      course: { onDidChange: () => ({ dispose: () => undefined }) },
    } as unknown as ScenarioTestingServices);
    await until(() => testing.items.all().length === 1, 'it is listed');
    const [item] = testing.items.all();
    const failed: (readonly (string | number | undefined)[])[] = [];
    const run = new Proxy(
      {
        token: { isCancellationRequested: false, onCancellationRequested: () => ({ dispose: () => undefined }) },
        failed: (of: vscode.TestItem, messages: vscode.TestMessage | vscode.TestMessage[]) => {
          for (const { message, stackTrace: [frame] = [] } of [messages].flat())
            failed.push([
              of.id.slice(file.toString().length),
              (message as string).split('\n')[0],
              frame?.uri?.path,
              frame?.position?.line,
            ]);
        },
      },
      { get: (known, name): unknown => Reflect.get(known, name) ?? (() => undefined) },
    );
    testing.controller.createTestRun = () => run as unknown as vscode.TestRun;
    await testing.run({ include: [item!] } as unknown as vscode.TestRunRequest);
    assert.deepEqual(failed, [
      ['#0', 'No node has shown a field "trem". They show term. Did you mean term?', undefined, undefined],
      ['', 'Fails with seed 1 at 0.010 s: no-errors: n1: Error: not so loud (throwing.ts:17)', program, 16],
    ]);
    assert.equal(fake.statusBarItem.text, 'Mine: 0 of 2 tests pass. Failed: never: some node has trem > 5');
    const known = [
      { kind: 'field', name: 'term', holds: ['number'] },
      { kind: 'message', name: 'message', holds: [] },
    ] as const;
    assert.deepEqual(words.all, { [program]: known });
    // A single run may show less.
    await words.add(program, [{ kind: 'field', name: 'term', holds: ['text'] }]);
    assert.deepEqual(words.all, { [program]: [{ ...known[0], holds: ['number', 'text'] }, known[1]] });
    runService.dispose();
    words.dispose();
    testing.dispose();
  });

  it("ask before they start the program of a pack's scene, even when all of them run", async () => {
    const { vscode, files, shown } = createFake();
    Object.assign(vscode.workspace, { findFiles: async () => [] });
    files.set('/pack/scene.dsim', 'scenario "Of a pack" system maelstrom "./missing" until 1s');
    const topic = { topicId: 'topic', title: 'Topic', examples: [{ kind: 'scene', file: 'scene.dsim' }] };
    const catalog = {
      results: [{ origin: { kind: 'folder' }, root: '/pack' }],
      topics: [{ pack: { packId: 'pack', title: 'Pack', root: '/pack' }, topic }],
    };
    const testing = new ScenarioTesting({
      vscode,
      runService: runServiceFor(vscode),
      log: { error: () => undefined },
      status: new ResultStatus(vscode),
      course: { onDidChange: () => ({ dispose: () => undefined }), catalog: async () => catalog },
    } as unknown as ScenarioTestingServices);
    const token = { isCancellationRequested: false };
    const run = new Proxy({}, { get: (_, name) => (name === 'token' ? token : () => undefined) });
    Object.assign(testing.controller, { createTestRun: () => run });
    await testing.run({} as vscode.TestRunRequest);
    assert.deepEqual(shown, ['This scenario starts a program on your computer. Start it?']);
    testing.dispose();
  });
});
