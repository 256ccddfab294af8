import assert from 'node:assert/strict';
import { openWindow } from '../storage/whole-window.ts';

describe('New Course Pack', () => {
  it("doesn't give a pack the id of the built-in one", async () => {
    const { editor, run, close } = await openWindow();
    try {
      await run('newPack', undefined, 'Core');
      assert.equal(JSON.parse(editor.disk.read('workspace/packs/core-2/pack.json')).id, 'core-2');
    } finally {
      close();
    }
  });
});
