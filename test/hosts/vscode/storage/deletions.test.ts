/** How deletions are recorded, and what becomes of a deleted text when two computers exchange their exports. */
import assert from 'node:assert/strict';
import { deleteRounds } from '#hosts/vscode/storage/deleted-rounds.ts';
import {
  deletionOf,
  isDeletedSince,
  isVersionDeleted,
  joinDeletions,
  recordDeletion,
} from '#hosts/vscode/storage/deletions.ts';
import { deleteVersion, listVersions, restoreVersion } from '#hosts/vscode/storage/earlier-versions.ts';
import { fingerprintOf } from '#hosts/vscode/storage/passages.ts';
import { withComputers } from './computers.ts';
import { createTimedStores } from './in-memory.ts';

const STORY = 'experience/story/1';
const DRAFT = 'answer core/raft/question/why';
const story = (situation: string): string => JSON.stringify({ at: 1, texts: { situation } });
const printed = (situation: string): string => `## situation\n\n${situation}`;

describe('the record of a deletion', () => {
  const at = (time?: number) => ({ ...(time !== undefined && { at: time }), versions: [] });

  it('has the later of two times, or the only one', () => {
    for (const [own, added, joined] of [[1, 2, 2], [2, 1, 2], [1, undefined, 1], [undefined, 0, 0], []])
      assert.deepEqual(joinDeletions(at(own), at(added)), at(joined));
    assert.deepEqual(joinDeletions(undefined, at(1)), at(1));
  });

  it('gains each version that no recorded one contains', () => {
    const own = { versions: [['a', 'b'], ['c']] };
    const added = { versions: [['b'], ['c'], ['c', 'd'], ['e']] };
    assert.deepEqual(joinDeletions(own, added).versions, [['a', 'b'], ['c'], ['c', 'd'], ['e']]);
  });

  it('adds up for its own text, and has none of its words', async () => {
    const stores = createTimedStores();
    const text = { kind: 'answers', key: 'Acme' };
    for (const deletion of [at(1), { versions: [['a']] }, at(3), at(2)]) await recordDeletion(stores, text, deletion);
    assert.deepEqual(
      [text, { ...text, kind: 'drafts' }, { ...text, key: 'other' }].map((each) => deletionOf(stores, each)),
      [{ at: 3, versions: [['a']] }, at(), at()],
    );
    assert.doesNotMatch(stores.deletions.keys().join(), /Acme/u);
  });

  it('covers the edits through its time, and none without a time', () => {
    assert.deepEqual(
      [4, 5, 6].map((edit) => isDeletedSince(at(5), edit)),
      [true, true, false],
    );
    assert.equal(isDeletedSince(at(), 0), false);
  });

  it('covers a later version only if one of the deleted versions has all of its passages', () => {
    const version = (value: object, changedAt = 9) => ({ kind: 'drafts', key: 'page', value, changedAt });
    const deletion = { at: 5, versions: [{ a: 'A', b: 'B' }, { c: 'C' }].map((each) => fingerprintOf(version(each))) };
    const versions = [version({ d: 'D' }, 5), version({ a: 'A' }), version({ c: 'C' }), version({ a: 'A', c: 'C' })];
    assert.deepEqual(
      versions.map((each) => isVersionDeleted(deletion, each)),
      [true, true, true, false],
    );
  });
});

describe('what was deleted', () => {
  const computer = withComputers();
  async function sharing(kind: string, key: string, value: unknown, options?: object) {
    const a = computer();
    const b = computer(options);
    await a.storage[kind].update(key, value);
    await b.imports(a.exports());
    return [a, b];
  }

  for (const [name, kind, key, value, deleted] of [
    ['a story', 'answers', STORY, story('Acme'), ''],
    ['a round', 'answers', 'interview/5', JSON.stringify({ title: 'Acme' }), ''],
    ['an example', 'answers', 'example/core/raft/why', 'Acme', ''],
    ['a draft that was handed in', 'drafts', DRAFT, { text: 'Acme' }, undefined],
    ['a draft with words in its key', 'drafts', 'interview {"own":"Acme"}', { text: 'Acme' }, undefined],
    ['a round that was finished', 'drafts', 'interview x', { text: 'Acme' }, { finished: { text: 'Acme' } }],
  ] as const)
    for (const behindMs of [0, 7_200_000])
      it(`stays deleted: ${name}, with a clock that is ${behindMs} ms behind`, async () => {
        const [a, b] = await sharing(kind, key, value, { behindMs });
        await b.storage[kind].update(key, deleted);
        assert.deepEqual(await b.imports(a.exports()), { deletedHere: 1 });
        assert.deepEqual(await a.imports(b.exports()), { deletedElsewhere: 1 });
        assert.deepEqual([await b.imports(a.exports()), await a.imports(b.exports())], [{}, {}]);
        assert.doesNotMatch(a.exports() + b.exports(), /Acme/u);
        assert.match(a.earlier().join('|'), /^[^|]*Acme$/u);
        assert.deepEqual(b.earlier(), []);
      });

  it("isn't the drawing of an answer that has lost its text", async () => {
    const question = 'core/designs/question/chat';
    const [a, b] = await sharing('answers', question, 'My notes');
    await b.storage.answers.update(`${question}/design`, 'flowchart LR');
    await b.storage.answers.update(question, undefined);
    for (const each of [b, a]) {
      await each.imports(b.exports());
      assert.equal(each.storage.answers.get(`${question}/design`), 'flowchart LR');
    }
  });

  it('returns if it was edited later elsewhere', async () => {
    const [a, b] = await sharing('answers', STORY, story('First'));
    await b.storage.answers.update(STORY, '');
    await a.storage.answers.update(STORY, story('Edited'));
    assert.deepEqual([await a.imports(b.exports()), await b.imports(a.exports())], [{}, {}]);
    for (const { storage } of [a, b]) assert.equal(storage.answers.get(STORY), story('Edited'));
  });

  it('stays deleted if it was written again and deleted a second time', async () => {
    const [a, b] = await sharing('answers', STORY, story('First'));
    await b.storage.answers.update(STORY, '');
    await b.storage.answers.update(STORY, story('Second'));
    await a.imports(b.exports());
    await b.storage.answers.update(STORY, '');
    assert.deepEqual(await b.imports(a.exports()), { deletedHere: 1 });
    await a.imports(b.exports());
    for (const { storage } of [a, b]) assert.equal(storage.answers.get(STORY), undefined);
  });

  it('reaches a third computer through one that never had it', async () => {
    const [a, b] = await sharing('answers', STORY, story('Acme'));
    const between = computer();
    await b.storage.answers.update(STORY, '');
    await between.imports(b.exports());
    await a.imports(between.exports());
    assert.equal(a.storage.answers.get(STORY), undefined);
  });

  it('can be restored where it was displaced, and then travels again, whatever the clocks say', async () => {
    const [ahead, behind] = await sharing('answers', STORY, story('Acme'), { behindMs: 7_200_000 });
    await ahead.storage.answers.update(STORY, '');
    await behind.imports(ahead.exports());
    await restoreVersion(behind.storage, listVersions(behind.storage)[0]);
    await ahead.imports(behind.exports());
    assert.deepEqual([ahead.storage.answers.get(STORY), behind.earlier()], [story('Acme'), []]);
  });

  it("isn't what a reset removes, which leaves the versions that no export has", async () => {
    const [a, b] = await sharing('answers', STORY, story('Kept'));
    await a.storage.drafts.update(DRAFT, { text: 'Half' });
    await b.imports(a.exports());
    await a.storage.drafts.update(DRAFT, undefined);
    await b.imports(a.exports());
    await b.resets();
    b.restart();
    assert.deepEqual([JSON.parse(b.exports()).deletions, await a.imports(b.exports())], [{}, {}]);
    await b.imports(a.exports());
    assert.deepEqual([b.storage.answers.get(STORY), b.earlier()], [story('Kept'), ['Half']]);
  });

  it('can be one earlier version, which neither an old file nor the other computer brings back', async () => {
    const [a, b] = await sharing('answers', STORY, story('At Acme'));
    const oldFile = a.exports();
    for (const situation of ['At a firm', 'At a bank']) {
      await b.storage.answers.update(STORY, story(situation));
      await a.imports(b.exports());
    }
    await b.imports(a.exports());
    await deleteVersion(b.storage, listVersions(b.storage)[1]);
    assert.deepEqual([await b.imports(oldFile), await b.imports(a.exports())], [{}, {}]);
    assert.deepEqual(await a.imports(b.exports()), { deletedElsewhere: 1 });
    assert.doesNotMatch(a.exports() + b.exports(), /Acme/u);
    assert.deepEqual(b.earlier(), [printed('At a firm')]);
    assert.deepEqual(a.earlier(), [printed('At a firm'), printed('At Acme')]);
  });

  it("leaves nothing of a round in its panel's state, in the next round's, or as the answer to its question", async () => {
    const { storage, exports } = computer();
    const [copied, own] = ['copied', 'own'].map((id) => `core/designs/question/${id}`);
    const answers = { [`5/${copied}`]: { text: 'Acme' }, [`5/${own}`]: { text: 'Acme, too' } };
    const panel = { set: { since: 5 }, answers };
    const look = { drafts: { [`5/${own}/said`]: { text: 'Acme' }, [`6/${own}/said`]: { text: 'Next' } } };
    await storage.answers.update('interview/5', JSON.stringify({ at: 5, kind: 'design', title: '', share: 0, panel }));
    await storage.answers.update(copied, 'Acme');
    await storage.answers.update(own, 'Handed in');
    await storage.drafts.update('interview {"a":1}', { finished: { saved: panel } });
    await storage.drafts.update('interview {"a":2}', { saved: { set: { since: 6 } }, look });
    const closed = [];
    const opened = [5, 6, 7].map((since) => ({
      subject: { a: since - 4 },
      content: { restoreData: () => ({ set: { since } }) },
    }));
    const panels = { opened, panelFor: ({ a }) => ({ dispose: () => closed.push(a) }) };
    await deleteRounds({ storage, progress: { update: async () => undefined } }, panels, [5]);
    const drafts = JSON.stringify(storage.drafts.keys().map((key) => storage.drafts.get(key)));
    assert.doesNotMatch(exports() + drafts, /Acme/u);
    assert.match(drafts, /Next/u);
    assert.deepEqual([closed, storage.answers.get(own)], [[1, 2], 'Handed in']);
  });
});
