/** Rounds, stories and projects that this version can't read, in the whole extension. */
import assert from 'node:assert/strict';
import { openWindow } from './whole-window.ts';

const LATER = JSON.stringify({ at: 5, kind: 'a later kind', texts: 'Acme' });
const KEYS = ['interview/5', 'experience/story/5', 'experience/project/5'];

describe("what can't be read", () => {
  it('is shown in its list, and is set aside into a file that an import reads, or deleted', async () => {
    const { editor, storage, run, ask, shows, close } = await openWindow();
    const { answers } = editor.window;
    const stored = () => KEYS.map((key) => storage.answers.get(key));
    const choose = async (...given: ((name: string) => string)[]) => {
      await run('mockInterview');
      const { past } = await shows('mockList', (state) => state.past.length > 0);
      assert.equal(past[0].label, "A round that can't be read");
      answers.push(...given.map((each) => each('round')));
      await ask('mockList', 'open', past[0]);
      await run('openStoryBank');
      const { unreadable } = await shows('stories', (state) => state.unreadable.length > 0);
      answers.push(...given.map((each) => each('story')));
      assert.deepEqual((await ask('stories', 'resolveUnreadable', unreadable[0])).unreadable, []);
      await run('openProject', undefined, "A system that can't be read", ...given.map((each) => each('project')));
    };
    try {
      for (const key of KEYS) await storage.answers.update(key, LATER);
      editor.window.fake.fire('onDidChangeWindowState', { focused: true });
      await choose(
        () => 'Set Aside…',
        (name) => `workspace/${name}.json`,
      );
      assert.deepEqual(stored(), [undefined, undefined, undefined]);
      for (const name of ['round', 'story', 'project'])
        await run('importProgress', undefined, `workspace/${name}.json`);
      assert.deepEqual(stored(), [LATER, LATER, LATER]);
      await choose(() => 'Delete');
      await run('importProgress', undefined, 'workspace/round.json');
      assert.deepEqual(stored(), [undefined, undefined, undefined]);
    } finally {
      close();
    }
  });
});
