import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { EMPTY_THREAD } from '#course/coach/thread.ts';
import { STORIES } from '#course/experience/work.ts';
import { FINISHED_ROUNDS } from '#course/interview/past.ts';
import { VERSION } from '#course/interview/version.ts';
import { deletionOf, recordDeletion } from '#hosts/vscode/storage/deletions.ts';
import { Documents } from '#hosts/vscode/storage/documents.ts';
import { recordingDeletions } from '#hosts/vscode/storage/text-stores.ts';
import { COACH_THREADS } from '#hosts/vscode/storage/threads.ts';
import { countReads, withComputers } from './computers.ts';
import { createTimedStores } from './in-memory.ts';

const KEY = FINISHED_ROUNDS.keyOf(7);
const ROUND = { at: 7, kind: 'design', title: 'A shop', share: 0, panel: { version: VERSION } };
const LATER = JSON.stringify({ ...ROUND, panel: { version: VERSION + 1 } });
const retitle = (title: string) => (round) => ({ ...round, title: `${round.title}${title}` });

describe('the store of documents', () => {
  const computer = withComputers();
  const roundsOf = ({ documents }) => documents.of(FINISHED_ROUNDS);
  const listen = (store): string[] => {
    const heard = [];
    store.onDidChange((key) => heard.push(`${key} ${store.read(key).state}`));
    return heard;
  };

  it('shows and announces a write before its promise settles, and stores it in the released format', async () => {
    const { storage } = computer();
    const rounds = roundsOf(storage);
    const heard = listen(rounds);
    const writes = [rounds.create(KEY, ROUND), rounds.update(KEY, retitle('1')), rounds.update(KEY, retitle('2'))];
    assert.deepEqual([rounds.read(KEY).value.title, heard.length], ['A shop12', 3]);
    assert.deepEqual(await Promise.all(writes), [true, true, true]);
    assert.equal(storage.answers.get(KEY), JSON.stringify({ ...ROUND, title: 'A shop12' }));
    await storage.documents.of(COACH_THREADS).create('course', EMPTY_THREAD);
    assert.deepEqual(storage.threads.get('course'), EMPTY_THREAD);
  });

  it('reads no file for what it has read once', async () => {
    const { storage, restart } = computer();
    await roundsOf(storage).create(KEY, ROUND);
    const rounds = roundsOf(restart());
    const read = () => [rounds.list(), rounds.read(KEY), rounds.read('interview/8')];
    assert.ok((await countReads(read)) > 0);
    assert.equal(await countReads(read), 0);
  });

  it("builds on another window's write, and doesn't undo its deletion", async () => {
    const { storage, restart } = computer();
    const [here, there] = [roundsOf(storage), roundsOf(restart())];
    await here.create(KEY, ROUND);
    assert.equal(await there.create(KEY, ROUND), false);
    await there.update(KEY, retitle('1'));
    await here.update(KEY, retitle('2'));
    assert.equal(here.read(KEY).value.title, 'A shop12');
    await there.delete(KEY);
    assert.deepEqual([await here.update(KEY, assert.fail), await here.create(KEY, ROUND)], [false, false]);
    assert.deepEqual([here.read(KEY).state, here.keys()], ['deleted', []]);
  });

  it('announces by key what another window, an import and a reset change', async () => {
    const { storage, restart, exports, imports, resets } = computer();
    const rounds = roundsOf(storage);
    const heard = listen(rounds);
    rounds.list();
    await roundsOf(restart()).create(KEY, ROUND);
    await storage.documents.of(STORIES).create(STORIES.keyOf(1), STORIES.blank(1));
    storage.documents.refresh();
    storage.documents.refresh();
    const file = exports();
    await resets();
    await imports(file);
    assert.deepEqual(heard, [`${KEY} present`, `${KEY} deleted`, `${KEY} present`]);
  });

  for (const [name, damage] of Object.entries({
    'of a later version': ({ storage }) => storage.answers.update(KEY, LATER),
    'that fails its schema': ({ storage }) => storage.answers.update(KEY, '{"at": "noon"}'),
    'that is no text': ({ storage }) => storage.answers.update(KEY, { round: ROUND }),
    'whose file is cut off': async ({ storage, folder, globalState }) => {
      await storage.answers.update(KEY, LATER);
      await globalState.update('backup.answers', undefined);
      const [file] = readdirSync(path.join(folder, 'answers'));
      writeFileSync(path.join(folder, 'answers', file), `{"key":"${KEY}","value":"{`);
    },
  }))
    it(`leaves a round ${name} alone, until it's set aside`, async () => {
      const own = computer();
      await damage(own);
      const rounds = roundsOf(own.restart());
      assert.deepEqual([rounds.list(), rounds.listUnreadable()], [[], [KEY]]);
      assert.deepEqual([await rounds.create(KEY, ROUND), await rounds.update(KEY, assert.fail)], [false, false]);
      await own.imports({
        written: { [KEY]: JSON.stringify(retitle('1')(ROUND)) },
        times: { written: { [KEY]: 9e12 } },
      });
      assert.deepEqual([rounds.reread(KEY).state, own.earlier().length], ['unreadable', 1]);
      await assert.rejects(rounds.setAside(KEY, () => Promise.reject(new Error('The disk is full.'))));
      assert.equal(rounds.read(KEY).state, 'unreadable');
      let saved = '';
      await rounds.setAside(KEY, async (text) => void (saved = text));
      assert.match(saved, /^\{"/u);
      assert.equal(await rounds.create(KEY, ROUND), true);
    });

  it('keeps a value that the disk has refused, and stores it with the next write', async () => {
    const { storage, folder, restart } = computer();
    const threads = storage.documents.of(COACH_THREADS);
    const blocked = path.join(folder, 'threads');
    writeFileSync(blocked, '');
    await assert.rejects(threads.create('course', { ...EMPTY_THREAD, draft: 'Why' }));
    rmSync(blocked);
    mkdirSync(blocked);
    await threads.update('course', (thread) => ({ ...thread, draft: `${thread.draft}?` }));
    assert.equal(restart().documents.of(COACH_THREADS).read('course').value.draft, 'Why?');
  });
});

describe("a window's documents", () => {
  const STORY = STORIES.keyOf(1);
  const TEXT = JSON.stringify(STORIES.blank(1));

  function open() {
    const inner = recordingDeletions(createTimedStores(), () => 10);
    const [watches, heard] = [[], []];
    const documents = new Documents(inner, (kind, changed) => {
      const watch = { kind, changed, dispose: () => (watch.isDisposed = true) };
      watches.push(watch);
      return watch;
    });
    documents.onDidChange(({ kind, key }) => heard.push(`${kind} ${key}`));
    const [stories, rounds, threads] = [STORIES, FINISHED_ROUNDS, COACH_THREADS].map((each) => documents.of(each));
    return { inner, documents, watches, heard, stories, rounds, threads };
  }

  it('have one store for each collection, and one watcher for each kind until the end', () => {
    const { documents, watches, stories } = open();
    assert.equal(documents.of(STORIES), stories);
    documents.dispose();
    assert.deepEqual(
      watches.map(({ kind, isDisposed }) => [kind, isDisposed]),
      [
        ['answers', true],
        ['threads', true],
      ],
    );
  });

  it("look for another window's writes in the kind that has changed, or in all", async () => {
    const { inner, documents, watches, heard, stories, threads } = open();
    assert.deepEqual([stories.keys(), threads.keys(), documents.hasAnswers], [[], [], false]);
    await inner.answers.update(STORY, TEXT);
    await inner.threads.update('course', EMPTY_THREAD);
    watches[1].changed();
    assert.deepEqual([heard, documents.hasAnswers], [['threads course'], true]);
    documents.refresh();
    assert.deepEqual(heard, ['threads course', `answers ${STORY}`]);
  });

  it('announce a direct write once, and only if it belongs to a collection', async () => {
    const { inner, documents, heard, stories, rounds } = open();
    for (const key of [STORY, 'an answer']) await documents.stores.answers.update(key, TEXT, 3);
    assert.deepEqual([heard, inner.answers.changedAt(STORY)], [[`answers ${STORY}`], 3]);
    assert.deepEqual([stories.keys(), rounds.keys()], [[STORY], []]);
  });

  it('lack an empty text, and one that is no later than its recorded deletion', async () => {
    const { inner, stories } = open();
    await recordDeletion(inner, { kind: 'answers', key: STORY }, { at: 5, versions: [] });
    for (const [text, changedAt, state] of [
      ['', 6, 'deleted'],
      [TEXT, 5, 'deleted'],
      [TEXT, 6, 'present'],
    ]) {
      await inner.answers.update(STORY, text, changedAt);
      assert.equal(stories.reread(STORY).state, state);
    }
  });

  it("record a deletion, which retires a round's key, but not a story's", async () => {
    const { stories, rounds } = open();
    assert.equal(rounds.isRetired(KEY), false);
    await Promise.all([stories.delete(STORY), rounds.delete(KEY)]);
    assert.deepEqual([stories.isRetired(STORY), rounds.isRetired(KEY)], [false, true]);
  });

  it('record no deletion for what is set aside', async () => {
    const { inner, rounds } = open();
    await inner.answers.update(KEY, LATER);
    await rounds.setAside(KEY, async () => undefined);
    assert.deepEqual([inner.answers.keys(), deletionOf(inner, { kind: 'answers', key: KEY }).at], [[], undefined]);
  });
});
