import assert from 'node:assert/strict';
import { recordDeletion } from '#hosts/vscode/storage/deletions.ts';
import { keepVersion } from '#hosts/vscode/storage/earlier-versions.ts';
import { deleteGapAnswers } from '#hosts/vscode/storage/gap-answers.ts';
import { createTimedStores } from './in-memory.ts';

const keyOf = (id: string): string => `core/raft/question/${id}`;

describe('the answers to the questions of gaps', () => {
  /** Rounds 1 and 2 are deleted, 3 was imported again since, and 4 has never been on this computer. */
  async function leftAfter(isAlsoGone?: (question: string) => boolean) {
    const stores = createTimedStores();
    for (const at of [1, 2, 3])
      await recordDeletion(stores, { kind: 'answers', key: `interview/${at}` }, { at: 9, versions: [] });
    await stores.answers.update('interview/3', '{}');
    for (const key of ['gap 1-0', 'gap 1-1', 'gap 2-0', 'gap 3-0', 'gap 4-0', 'why', 'how'].map(keyOf)) {
      await stores.answers.update(key, 'An answer');
      await stores.drafts.update(`answer ${key}`, { text: 'A draft' });
      await keepVersion(stores, { kind: 'answers', key, value: 'A version', changedAt: 1 });
    }
    await deleteGapAnswers(stores, isAlsoGone);
    const [answers, ...others] = ['answers', 'drafts', 'earlierVersions'].map((kind) =>
      stores[kind].keys().flatMap((key) => key.split('/question/')[1] ?? []),
    );
    assert.deepEqual([others, stores.answers.get('interview/3')], [[answers, answers], '{}']);
    return answers;
  }

  it('go with each deleted round, and so do their drafts and earlier versions', async () =>
    assert.deepEqual(await leftAfter(), ['gap 3-0', 'gap 4-0', 'why', 'how']));

  it('take other answers along only on request', async () =>
    assert.deepEqual(await leftAfter((question) => question !== keyOf('how')), ['gap 3-0', 'gap 4-0', 'how']));
});
