/** Documents that this version can't read. */
import assert from 'node:assert/strict';
import { STORIES } from '#course/experience/work.ts';
import { Documents } from '#hosts/vscode/storage/documents.ts';
import { COACH_THREADS } from '#hosts/vscode/storage/threads.ts';
import { listUnreadable, resolveUnreadable } from '#hosts/vscode/storage/unreadable.ts';
import { withDialogs } from './dialogs.ts';
import { createTimedStores } from './in-memory.ts';
import { openWindow } from './whole-window.ts';

const LATER = JSON.stringify({ at: 5, kind: 'a later kind', texts: 'Acme' });
const KEYS = ['interview/5', 'experience/story/5', 'experience/project/5'];

describe('an unreadable document', () => {
  const [STORY, THREAD] = [STORIES.keyOf(5), `a page: ${'x'.repeat(54)}`];

  async function open(...answers: string[]) {
    const stores = createTimedStores();
    await stores.answers.update(STORY, LATER);
    await stores.threads.update(THREAD, { version: 2 });
    const services = { ...withDialogs(...answers), stores, documents: new Documents(stores) };
    return {
      ...services,
      resolve: (collection, key, remove?) => resolveUnreadable(services, collection, key, 'It', remove),
    };
  }

  it('is listed in the order of the keys, with the time that ends its key', async () => {
    const services = await open();
    const at = new Date(2027, 0, 11, 9, 30).getTime();
    await services.stores.answers.update(STORIES.keyOf(at), '{');
    const [{ date, ...first }, second] = listUnreadable(services, STORIES);
    assert.deepEqual([first, second.key], [{ key: STORIES.keyOf(at), at }, STORY]);
    assert.match(date, /^Jan 11, 2027, 9:30\sAM$/u);
  });

  it('stays unless the learner chooses, and is told whether an import can bring it back', async () => {
    const { resolve, shown } = await open(undefined, 'Set Aside…');
    assert.deepEqual([await resolve(STORIES, STORY), await resolve(COACH_THREADS, THREAD)], [false, false]);
    const ending = /Delete can't be undone\. \[Set Aside…\] \[Delete\] \(modal\)$/u;
    assert.match(shown[0], /^warning: It can't be read\. It's damaged, .* from which Import Progress brings it back/u);
    assert.match(shown[1], /which you can open as text\./u);
    assert.deepEqual(
      [ending.test(shown[0]), shown[2]],
      [true, `save: /workspace/-page-${'x'.repeat(54)}.json {"JSON":["json"]}`],
    );
  });

  it('is set aside as its plain text if no export has its kind', async () => {
    const { resolve, files } = await open('Set Aside…', 'a.json');
    assert.deepEqual([await resolve(COACH_THREADS, THREAD), files.get('a.json')], [true, '{"version":2}']);
  });

  it('is deleted only if it is still unreadable after the confirmation', async () => {
    const { resolve, stores } = await open('Delete', 'Delete');
    const resolved = resolve(STORIES, STORY, assert.fail);
    void stores.answers.update(STORY, JSON.stringify(STORIES.blank(5)));
    assert.deepEqual([await resolved, await resolve(COACH_THREADS, THREAD), stores.threads.keys()], [false, true, []]);
  });

  it('needs no choice once it can be read, or is gone', async () => {
    const { resolve, stores, shown } = await open();
    await stores.answers.update(STORY, JSON.stringify(STORIES.blank(5)));
    assert.deepEqual(
      [await resolve(STORIES, STORY), await resolve(STORIES, STORIES.keyOf(6)), shown],
      [false, true, []],
    );
  });
});

describe("what can't be read, in the whole extension", () => {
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
