import assert from 'node:assert/strict';
import { Documents } from '#hosts/vscode/storage/documents.ts';
import { listWork } from '#hosts/vscode/storage/lists.ts';
import { createTimedStores } from './in-memory.ts';

describe("the learner's work", () => {
  it('is listed by its type, the oldest first, whatever the order of its writes', async () => {
    const stores = createTimedStores();
    for (const [index, prefix] of ['interview/', 'experience/story/', 'experience/project/'].entries())
      for (const at of [20 + index, 3 + index, 100 + index])
        await stores.answers.update(
          `${prefix}${at}`,
          JSON.stringify({ at, kind: 'design', title: '', share: 0, panel: {} }),
        );
    const { past, stories, projects } = listWork(new Documents(stores));
    assert.deepEqual(
      [past, stories, projects].map((all) => all.map(({ at }) => at)),
      [
        [3, 20, 100],
        [4, 21, 101],
        [5, 22, 102],
      ],
    );
  });
});
