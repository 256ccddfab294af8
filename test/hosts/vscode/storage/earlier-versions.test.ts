import assert from 'node:assert/strict';
import { deletionOf, isVersionDeleted } from '#hosts/vscode/storage/deletions.ts';
import {
  deleteVersion,
  keepVersion,
  listVersions,
  restoreVersion,
  storedVersionsOf,
  versionsOf,
} from '#hosts/vscode/storage/earlier-versions.ts';
import { draftKeyOf, readText, writeText } from '#hosts/vscode/storage/texts.ts';
import { createTimedStores } from './in-memory.ts';

const PAGE = { kind: 'drafts', key: 'page' };
const ANSWER = { kind: 'answers', key: 'core/raft/question/why' };
const DRAFT = { kind: 'drafts', key: draftKeyOf(ANSWER.key) };

/** Each letter is a passage. */
const page = (letters: string, changedAt = 1) => ({ ...PAGE, value: [...letters], changedAt });
const lettersOf = (versions) => versions.map(({ value }) => value.join(''));

describe('the earlier versions of a text', () => {
  let stores;
  beforeEach(() => void (stores = createTimedStores()));
  const keep = (...versions) => Array.fromAsync(versions.values().map((each) => keepVersion(stores, each)));

  it('are kept with the latest first', async () => {
    assert.deepEqual(await keep(page('a', 2), page('b', 3), page('c', 1)), [true, true, true]);
    assert.deepEqual(stores.earlierVersions.get('drafts/page'), [
      { value: ['b'], changedAt: 3 },
      { value: ['a'], changedAt: 2 },
      { value: ['c'], changedAt: 1 },
    ]);
  });

  it('take none without words, or whose words one of them has', async () => {
    assert.deepEqual(await keep(page(''), page('ab'), page('c'), page('b'), page('c', 9)), [
      false,
      true,
      true,
      false,
      false,
    ]);
    assert.deepEqual(lettersOf(storedVersionsOf(stores, PAGE)), ['ab', 'c']);
  });

  it('give way to one that has all of their words', async () => {
    await keep(page('a'), page('b'), page('cd'), page('abc'));
    assert.deepEqual(lettersOf(storedVersionsOf(stores, PAGE)), ['cd', 'abc']);
  });

  it('give way once to the same words with marks', async () => {
    const version = (attempt?: string) => ({
      ...ANSWER,
      value: 'A',
      changedAt: 1,
      ...(attempt && { attached: { attempt } }),
    });
    assert.deepEqual(await keep(version(), version('{}'), version('{"at":2}'), version()), [true, true, false, false]);
    assert.deepEqual(storedVersionsOf(stores, ANSWER), [version('{}')]);
  });

  it("don't give way to fewer words with marks", async () => {
    const marked = {
      ...ANSWER,
      value: undefined,
      attached: { attempt: '{"replies": {"": {"text": "A"}}}' },
      changedAt: 2,
    };
    const whole = { ...ANSWER, value: ['A', 'B'], changedAt: 1 };
    assert.deepEqual(await keep(whole, marked), [true, false]);
  });

  it('are listed only if the text lacks some of their words, those of the text that changed last first', async () => {
    await keep(page('a', 3), page('b', 2), page('c', 1), { ...page('z'), key: 'other' });
    await writeText(stores, page('bx'));
    assert.deepEqual([versionsOf(stores, PAGE), listVersions(stores)].map(lettersOf), [
      ['a', 'c'],
      ['z', 'a', 'c'],
    ]);
  });

  it('are deleted one by one, and each deletion is recorded', async () => {
    const versions = [page('a'), page('b'), page('c')];
    await keep(...versions);
    for (const version of versions.slice(0, 2)) await deleteVersion(stores, version);
    assert.deepEqual(lettersOf(storedVersionsOf(stores, PAGE)), ['c']);
    assert.deepEqual(
      versions.map((each) => isVersionDeleted(deletionOf(stores, PAGE), each)),
      [true, true, false],
    );
    await deleteVersion(stores, versions[2]);
    assert.deepEqual(stores.earlierVersions.keys(), []);
  });

  it('change places with the text each time that one is restored', async () => {
    await keep(page('a', 2), page('b', 1));
    await writeText(stores, page('c'), 3);
    await restoreVersion(stores, page('a'));
    assert.deepEqual(lettersOf([readText(stores, PAGE), ...storedVersionsOf(stores, PAGE)]), ['a', 'c', 'b']);
    await restoreVersion(stores, page('b'));
    assert.deepEqual(lettersOf([readText(stores, PAGE), ...storedVersionsOf(stores, PAGE)]), ['b', 'c', 'a']);
  });

  it('displace the draft that would hide a restored answer, whereas a restored draft leaves the answer', async () => {
    await writeText(stores, { ...DRAFT, value: { text: 'Half' } }, 2);
    await restoreVersion(stores, { ...ANSWER, value: 'Old', changedAt: 1 });
    const [displaced] = storedVersionsOf(stores, DRAFT);
    assert.deepEqual([stores.drafts.keys(), displaced.value], [[], { text: 'Half' }]);
    await restoreVersion(stores, displaced);
    assert.deepEqual([stores.answers.get(ANSWER.key), stores.drafts.get(DRAFT.key)], ['Old', { text: 'Half' }]);
  });

  it("are restored with their own attempt, or else with the current one's time, and without its marks", async () => {
    const attempt = JSON.stringify({ at: 7, answer: { kind: 'spoken' }, rubric: [0], replies: { 0: { text: 'B' } } });
    const bare = JSON.stringify({ at: 7, answer: { kind: 'text' }, rubric: [], replies: {} });
    for (const own of [undefined, '{"at":1}']) {
      await writeText(stores, { ...ANSWER, value: 'New', attached: { attempt } }, 2);
      await restoreVersion(stores, { ...ANSWER, value: 'Old', attached: { design: 'LR', attempt: own }, changedAt: 1 });
      assert.deepEqual(readText(stores, ANSWER).attached, { design: 'LR', attempt: own ?? bare });
    }
  });
});
