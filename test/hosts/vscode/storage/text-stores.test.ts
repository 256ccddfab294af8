import assert from 'node:assert/strict';
import { deletionOf, recordDeletion } from '#hosts/vscode/storage/deletions.ts';
import { keepVersion, storedVersionsOf } from '#hosts/vscode/storage/earlier-versions.ts';
import { recordingDeletions } from '#hosts/vscode/storage/text-stores.ts';
import { createTimedStores } from './in-memory.ts';

const NOW = 100;
const WHY = 'core/raft/question/why';
const open = () => recordingDeletions(createTimedStores(), () => NOW);

describe('an edit of a text', () => {
  /** @returns when its deletion is recorded, and what has become of an earlier version */
  async function edit(kind: string, key: string, before: unknown, after: unknown, changedAt?: number) {
    const stores = open();
    await stores[kind].update(key, before, 1);
    await keepVersion(stores, { kind, key, value: 'Earlier', changedAt: 0 });
    await stores[kind].update(key, after, changedAt);
    assert.deepEqual(stores[kind].get(key), after);
    const [version] = storedVersionsOf(stores, { kind, key });
    return [deletionOf(stores, { kind, key }).at, version ? (version.isLocal ? 'local' : 'kept') : 'gone'];
  }

  it('is a deletion if it takes the last words away, and the earlier versions then stay on this computer', async () => {
    for (const after of [undefined, ' ']) assert.deepEqual(await edit('answers', WHY, 'A', after), [NOW, 'local']);
    assert.deepEqual(await edit('drafts', 'interview/x', { text: 'A' }, undefined), [NOW, 'local']);
  });

  it('takes the earlier versions along if it removes a story or a round, even one without words', async () => {
    for (const [key, before] of [
      ['experience/story/1', 'A'],
      ['interview/1', '{}'],
      ['interview/1', undefined],
    ])
      assert.deepEqual(await edit('answers', key, before, undefined), [NOW, 'gone']);
    assert.deepEqual(await edit('answers', 'experience/story/1', 'A', '{}'), [NOW, 'local']);
  });

  it('is no deletion if words remain, if there were none, or if it comes with its time', async () => {
    for (const change of [
      ['A', 'B'],
      [' ', undefined],
      ['A', undefined, 5],
    ])
      assert.deepEqual(await edit('answers', WHY, ...change), [undefined, 'kept']);
    assert.deepEqual(await edit('answers', `${WHY}/design`, 'flowchart', undefined), [undefined, 'kept']);
  });

  it('is later than the last edit and the last deletion, even if their clock was ahead', async () => {
    for (const [editedAt, deletedAt, changedAt] of [
      [1, 2, NOW],
      [300, 200, 301],
      [200, 300, 301],
    ]) {
      const stores = open();
      await stores.answers.update(`${WHY}/design`, 'A', editedAt);
      await recordDeletion(stores, { kind: 'answers', key: WHY }, { at: deletedAt, versions: [] });
      await stores.answers.update(`${WHY}/design`, 'B');
      assert.equal(stores.answers.changedAt(`${WHY}/design`), changedAt);
    }
  });

  it('records a second deletion of the same text', async () => {
    const stores = open();
    for (const value of ['A', undefined, 'B', undefined]) await stores.answers.update(WHY, value);
    assert.equal(deletionOf(stores, { kind: 'answers', key: WHY }).at, NOW + 3);
  });

  it('gets no new time if it changes nothing', async () => {
    const writes = [];
    const inner = createTimedStores();
    await inner.drafts.update('page', { text: 'A' }, 1);
    const drafts = { ...inner.drafts, update: async (...given) => writes.push(given) };
    await recordingDeletions({ ...inner, drafts }, () => NOW).drafts.update('page', { text: 'A' });
    assert.deepEqual(writes, [['page', { text: 'A' }]]);
  });
});
