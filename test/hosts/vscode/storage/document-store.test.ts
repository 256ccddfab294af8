import assert from 'node:assert/strict';
import { DocumentStore } from '#hosts/vscode/storage/document-store.ts';

/** A store of numbers. `write` stands for another window, and any text but a number is unreadable. */
function open(initial: Record<string, string> = {}, { knowsTimes = true } = {}) {
  const files = new Map<string, { text: string; at: number }>();
  const [heard, reads, writes] = [[], [], []];
  let now = 0;
  const write = (key: string, text?: string) => (text ? files.set(key, { text, at: ++now }) : files.delete(key));
  for (const [key, text] of Object.entries(initial)) write(key, text);
  const source = {
    keys: () => (reads.push('keys'), [...files.keys()]),
    get: (key) => (reads.push(key), files.get(key)?.text),
    writtenAt: (key) => (knowsTimes && files.get(key)?.at) || 0,
    put: async (key, text) => (writes.push(`put ${key} ${text}`), write(key, text)),
    remove: async (key, isDeletion) => (writes.push(`${isDeletion ? 'delete' : 'free'} ${key}`), write(key)),
    isRetired: (key) => key === 'retired',
  };
  const store = new DocumentStore(source, (text) => (Number.isNaN(Number(text)) ? undefined : Number(text)));
  const listener = store.onDidChange((key) => heard.push(key));
  return { store, write, heard, reads, writes, listener };
}

describe('a store of documents', () => {
  it('tells present, unreadable and deleted documents apart', () => {
    const { store } = open({ a: '0', b: 'damaged', c: '2' });
    assert.deepEqual(
      ['a', 'b', 'never'].map((key) => store.read(key)),
      [{ state: 'present', value: 0 }, { state: 'unreadable' }, { state: 'deleted' }],
    );
    assert.deepEqual([store.keys(), store.list(), store.listUnreadable()], [['a', 'b', 'c'], [0, 2], ['b']]);
  });

  it('lists its source once, reads each document once, and announces neither', () => {
    const { store, reads, heard } = open({ a: '1', b: '2' });
    store.read('b');
    assert.deepEqual(
      [store.list(), store.list()],
      [
        [2, 1],
        [2, 1],
      ],
    );
    assert.deepEqual([reads, heard], [['b', 'keys', 'a'], []]);
  });

  it('creates a document only under a key that is free, and not retired', async () => {
    const { store, write, writes, heard } = open({ b: 'damaged' });
    store.read('a');
    write('a', '1');
    const created = await Promise.all(['a', 'b', 'retired', 'c', 'c'].map((key) => store.create(key, 5)));
    assert.deepEqual([created, writes, heard], [[false, false, false, true, false], ['put c 5'], ['a', 'c']]);
    assert.deepEqual([store.isRetired('retired'), store.isRetired('c')], [true, false]);
  });

  it('updates what is stored at that moment, and writes only a change', async () => {
    const { store, write, writes } = open({ a: '1', b: 'damaged' });
    store.list();
    write('a', '10');
    const updates = [
      ['a', (value) => value + 1],
      ['a', (value) => value],
      ['b', assert.fail],
      ['c', assert.fail],
    ];
    assert.deepEqual(await Promise.all(updates.map((each) => store.update(...each))), [true, true, false, false]);
    assert.deepEqual([writes, store.read('a').value], [['put a 11'], 11]);
  });

  it('announces each deletion at once, also that of a document which was created again', async () => {
    const { store, writes, heard } = open({ a: 'damaged' });
    const changes = [store.delete('a'), store.create('a', 1), store.delete('a')];
    assert.deepEqual([heard, writes, store.keys()], [['a', 'a', 'a'], ['delete a', 'put a 1', 'delete a'], []]);
    await Promise.all(changes);
  });

  it('sets only an unreadable document aside, and only if it has not changed meanwhile', async () => {
    const { store, write, writes } = open({ a: '1', b: 'damaged', c: 'damaged, too' });
    const saved = [];
    for (const key of ['a', 'b', 'never']) await store.setAside(key, async (text) => saved.push(text));
    await store.setAside('c', async () => write('c', '3'));
    assert.deepEqual([saved, writes], [['damaged'], ['free b']]);
  });

  it('announces a direct write only if it has changed the document', () => {
    const { store, write, heard } = open({ a: '1', b: '2' });
    store.list();
    for (const [key, text] of [
      ['a', '1'],
      ['b', '3'],
      ['c', '4'],
    ]) {
      write(key, text);
      store.noteWrite(key);
    }
    assert.deepEqual(
      [heard, store.list()],
      [
        ['b', 'c'],
        [1, 3, 4],
      ],
    );
  });

  it('announces nothing to a listener that is disposed', async () => {
    const { store, heard, listener } = open();
    listener.dispose();
    await store.create('a', 1);
    assert.deepEqual(heard, []);
  });

  for (const knowsTimes of [true, false])
    it(`finds each write of another window once, in a source ${knowsTimes ? 'with' : 'without'} times`, () => {
      const { store, write, heard, reads } = open({ same: '1', changed: '2', deleted: '3' }, { knowsTimes });
      store.list();
      for (const each of [['changed', '4'], ['deleted'], ['added', '5']]) write(...each);
      reads.length = 0;
      store.refresh();
      store.refresh();
      assert.deepEqual(
        [heard, store.list()],
        [
          ['changed', 'deleted', 'added'],
          [1, 4, 5],
        ],
      );
      assert.equal(reads.includes('same'), !knowsTimes);
    });

  it('looks for new documents only once it was listed', () => {
    const { store, write, heard, reads } = open();
    write('a', '1');
    store.refresh();
    assert.deepEqual(reads, []);
    store.reread('a');
    store.keys();
    store.reread('never');
    assert.deepEqual(heard, []);
  });
});
