import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { ResultStatus } from '../../../src/vscode/testing/result-status.ts';
import { createFake } from '../fake.ts';

describe('the result in the status bar', () => {
  it('names the first failure, also for screen readers, and offers its run until the next tests begin', () => {
    const { vscode, statusBarItem, statusBarButton } = createFake();
    const status = new ResultStatus(vscode);
    const run = { id: 'two' } as vscode.TestItem;
    status.end('Counter', [
      { title: 'Starts', state: 'passed' },
      { title: 'Counts', state: 'failed', message: 'It skips 2.', run },
      { title: 'Ends', state: 'errored', message: 'It never ends.' },
    ]);
    assert.equal(statusBarItem.text, 'Counter: 1 of 3 tests pass. Failed: Counts');
    assert.deepEqual(statusBarItem.accessibilityInformation, {
      label: 'Counter: 1 of 3 tests pass. Failed: Counts. It skips 2.',
      role: 'status',
    });
    assert.deepEqual((statusBarButton.command as vscode.Command).arguments, [run]);
    assert.deepEqual(
      [statusBarButton.text, statusBarButton.accessibilityInformation],
      ['$(play-circle) Open the Failing Run', { label: 'Open the Failing Run', role: 'button' }],
    );
    status.begin('Counter');
    assert.equal(statusBarItem.text, 'Counter: tests are running');
    assert.equal(statusBarButton.command, undefined);
    status.end('Counter', [{ title: 'Counts', state: 'passed' }]);
    assert.equal(statusBarItem.text, 'Counter: 1 of 1 tests pass');
  });
});
