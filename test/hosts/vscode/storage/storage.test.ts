import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { withComputers } from './computers.ts';

describe('a store', () => {
  const computer = withComputers();

  it("has a value in the place of its kind, and in VS Code's state only under the kind's name", async () => {
    const { storage, globalState, workspaceState, folder } = computer();
    assert.deepEqual([storage.languageModel.keys(), storage.openExams.keys()], [[], []]);
    await storage.languageModel.update('languageModel', 'first');
    await storage.openExams.update('openExams', ['Mock']);
    await storage.coachedAt.update('why', 5);
    assert.deepEqual(
      [globalState.keys(), workspaceState.keys(), readdirSync(folder)],
      [['languageModel'], ['openExams'], ['coachedAt']],
    );
    assert.deepEqual(
      [storage.languageModel.keys(), storage.languageModel.changedAt('languageModel')],
      [['languageModel'], 0],
    );
  });

  it('dates each change later than the one before, and no write that changes nothing', async () => {
    const { coachedAt } = computer().storage;
    const timeAfter = async (...update) => (await coachedAt.update('why', ...update), coachedAt.changedAt('why'));
    assert.deepEqual([await timeAfter(1, 5), await timeAfter(1)], [5, 5]);
    assert.ok((await timeAfter(2)) > 2e12);
    assert.deepEqual([await timeAfter(3, 9e12), await timeAfter(4)], [9e12, 9e12 + 1]);
  });

  it('offers the text of a value that fails its schema, but not that of a valid, an emptied or a missing one', async () => {
    const { answers } = computer().storage;
    for (const [key, value] of Object.entries({ damaged: { a: 1 }, valid: 'Words', emptied: '' }))
      await answers.update(key, value, 1);
    assert.deepEqual(
      ['damaged', 'valid', 'emptied', 'missing'].map((key) => answers.damagedText(key)),
      ['{"a":1}', undefined, undefined, undefined],
    );
  });
});
