import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { CancellationTokenSource } from '../fake.ts';
import { exerciseInTestingView, failed, passed } from './exercise.ts';

describe('Debug This Run, while it waits for the minimal run', () => {
  async function waiting() {
    const view = await exerciseInTestingView();
    const { vscode, testing, grader, folder } = view;
    const grade = grader.grade;
    grader.grade = (request, options) => (request.record ? new Promise(() => {}) : grade(request, options));
    grader.results = [passed('positive'), failed('negative', { seed: 7, hasRun: true })];
    await view.runTests();
    const [tabs, edits, pauses] = [1, 2, 3].map(() => new vscode.EventEmitter());
    const group = { activeTab: { label: 'Notes' } };
    vscode.window.tabGroups = { all: [group], onDidChangeTabs: tabs.event };
    vscode.workspace.onDidChangeTextDocument = edits.event;
    vscode.debug.onDidChangeActiveStackItem = pauses.event;
    const notification = new CancellationTokenSource();
    const isShown = Promise.withResolvers();
    vscode.window.withProgress = (options, task) => (isShown.resolve(options), task({}, notification.token));
    testing.controller.createTestRun = () => assert.fail('The debugger has started.');
    const ended = testing.debugFailingRun(testing.items.itemOf(folder));
    assert.equal((await isShown.promise).cancellable, true);
    const fileTab = (path) => ({ input: new vscode.TabInputText(vscode.Uri.file(path)) });
    const open = (tab) => ((group.activeTab = tab), tabs.fire({}));
    const edit = (path) => edits.fire({ document: { uri: vscode.Uri.file(path) }, contentChanges: [{}] });
    return { ...view, ended, notification, pauses, fileTab, open, edit };
  }

  const WAYS = {
    "the page's Cancel": ({ testing, folder }) => testing.running.in(folder).stop.abort(),
    "the notification's Cancel": ({ notification }) => notification.cancel(),
    'another run of the tests': ({ testing, folder }) => testing.running.replace(folder, false, async () => {}),
    "another exercise's code": ({ open, fileTab }) => open(fileTab('/other/index.ts')),
    'a lesson': ({ open }) => open({ label: 'Raft' }),
    'an edit of the code': ({ edit }) => edit('/copy/index.ts'),
  };
  for (const [name, act] of Object.entries(WAYS))
    it(`ends with ${name}`, async () => {
      const view = await waiting();
      await act(view);
      await view.ended;
      assert.equal(view.testing.running.in(view.folder), undefined);
    });

  it("goes on while the learner stays with the exercise, and after the debugger's first pause", async () => {
    const { testing, folder, open, edit, fileTab, pauses } = await waiting();
    for (const tab of [fileTab('/copy/log.ts'), { label: 'Double' }, { label: 'Notes' }]) open(tab);
    edit('/notes.md');
    pauses.fire({ frameId: 1 });
    open(fileTab('/library/asyncio.py'));
    await setImmediate();
    assert.equal(testing.running.in(folder).stop.signal.aborted, false);
  });
});
