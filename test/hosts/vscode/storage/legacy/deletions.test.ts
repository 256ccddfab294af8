import assert from 'node:assert/strict';
import { idOf, NO_PROGRESS, questionKey, recordAnswer } from '#course/progress/progress.ts';
import { recordDeletion } from '#hosts/vscode/storage/deletions.ts';
import { Documents } from '#hosts/vscode/storage/documents.ts';
import { migrateDeletions } from '#hosts/vscode/storage/legacy/deletions.ts';
import { topic } from '../../../../course/practice/topics.ts';
import { contentsOf, createTimedStores } from '../in-memory.ts';

const designs = topic('designs', 0, 3);
const packs = [{ modules: [{ topics: [designs] }] }];
const keys = designs.questions.map((question) => questionKey(designs, question));

describe('the rounds that 0.12.0 has deleted', () => {
  /** The three designs were answered at 15, 25 and 35. @returns those that keep their answer */
  async function migrate(stored: Record<string, [text: string, changedAt: number]>, deletedAt?: number) {
    const stores = createTimedStores();
    for (const [key, entry] of Object.entries(stored)) await stores.answers.update(key, ...entry);
    if (deletedAt)
      await recordDeletion(stores, { kind: 'answers', key: 'interview/10' }, { at: deletedAt, versions: [] });
    const { get } = stores.answers;
    const answers = {
      ...stores.answers,
      get: (key) => (['', 'damaged'].includes(get(key)) ? undefined : get(key)),
      damagedText: (key) => (get(key) === 'damaged' ? '{' : undefined),
    };
    let current = keys.reduce((before, key, index) => recordAnswer(before, key, true, 15 + 10 * index), NO_PROGRESS);
    const progress = { update: async (change) => void (current = change(current)) };
    await migrateDeletions({ ...stores, answers, documents: new Documents({ ...stores, answers }) }, progress, packs);
    return [keys.flatMap((key) => (current.items[idOf(key)] ? key.itemId : [])).join(' '), contentsOf(stores.answers)];
  }

  it('are only those with an empty text', async () => {
    const others = { 'interview/10': ['{}', 99], 'interview/20': ['damaged', 99], 'experience/story/30': ['', 99] };
    assert.deepEqual(await migrate(others), ['d0 d1 d2', others]);
  });

  it('each take one result along, the latest round first, and leave no text', async () =>
    assert.deepEqual(await migrate({ 'interview/10': ['', 99], 'interview/12': ['', 20] }), ['d2', {}]));

  it('take no result from after their deletion, whose record counts before the time of their text', async () => {
    const after = async (...given) => (await migrate(...given))[0];
    assert.deepEqual(
      [
        await after({ 'interview/10': ['', 14] }),
        await after({ 'interview/10': ['', 99] }, 14),
        await after({ 'interview/10': ['', 14] }, 15),
      ],
      ['d0 d1 d2', 'd0 d1 d2', 'd1 d2'],
    );
  });
});
