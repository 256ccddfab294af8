import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { eventually, extensionParts, treeText } from './support.ts';

describe('a window without a folder', () => {
  it('shows the topics and opens panels', async () => {
    const parts = await extensionParts();
    assert.match(await treeText(parts), /A tiny pack/);
    await vscode.commands.executeCommand('distributedSystemsMastery.openLesson', {
      packId: 'tiny',
      topicId: 'doubling',
    });
    await eventually(() => parts.panels.lesson.panels.length === 1, 'the lesson opens');
  });

  it('has no exercises in the Testing view', async () => {
    const { testing } = await extensionParts();
    await testing.discover();
    assert.equal(testing.items.all().length, 0);
  });
});
