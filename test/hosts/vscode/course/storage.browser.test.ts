import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { createStorage } from '../../../../src/hosts/vscode/course/storage.browser.ts';

describe('storage in a browser', () => {
  it('writes at once, and then only the latest of what was typed meanwhile', async () => {
    const [written, slow] = [[], Promise.withResolvers()];
    const update = (_, [[, text]]) => written.push(text) && slow.promise;
    const { answers } = createStorage({}, { globalState: { get: () => undefined, update } });
    const saves = [];
    for (const text of ['A', 'An', 'And']) {
      saves.push(answers.update('story', text));
      await setImmediate();
    }
    assert.deepEqual([written, answers.get('story')], [['A'], 'And']);
    slow.resolve();
    await Promise.all(saves);
    assert.deepEqual(written, ['A', 'And']);
  });
});
