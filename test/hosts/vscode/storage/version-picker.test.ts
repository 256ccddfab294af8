import assert from 'node:assert/strict';
import { keepVersion, listVersions } from '#hosts/vscode/storage/earlier-versions.ts';
import { provideVersions } from '#hosts/vscode/storage/version-documents.ts';
import { deleteCompared, restoreCompared, showEarlierVersions } from '#hosts/vscode/storage/version-picker.ts';
import { withDialogs } from './dialogs.ts';
import { createTimedStores } from './in-memory.ts';

const STORY = 'experience/story/1';
const WHY = 'core/raft/question/why';
const questions = [
  { questionId: 'why-not', title: 'Why not?' },
  { questionId: 'why', title: ' Why Raft?\nExplain.' },
];
const course = { catalog: async () => ({ topics: [{ topic: { packId: 'core', topicId: 'raft', questions } }] }) };
const story = (texts: object) => ({ key: STORY, value: JSON.stringify({ texts }) });

/** @param versions are of unknown age, unless they say otherwise */
async function open(versions: object[], ...answers) {
  const { vscode, shown } = withDialogs(...answers);
  const [storage, comparisons, closed] = [createTimedStores(), [], []];
  const tabs = ['dsim-version', 'file'].map((scheme) => ({ input: { original: { scheme } } }));
  vscode.window.tabGroups = { all: [{ tabs }], close: async ({ input }) => closed.push(input.original.scheme) };
  vscode.commands = { executeCommand: async (...given) => comparisons.push(given) };
  for (const version of versions) await keepVersion(storage, { kind: 'answers', changedAt: 0, ...version });
  return { vscode, storage, course, shown, comparisons, closed };
}

describe('the list of earlier versions', () => {
  async function entryFor(version: object, current?: string): Promise<string[]> {
    const services = await open([version]);
    await services.storage.answers.update(version.key, current);
    await showEarlierVersions(services, undefined);
    return services.shown[1].trim().split(' | ');
  }

  for (const [label, version] of [
    ['The outage', story({ title: 'The outage' })],
    ['Billing', story({ name: 'Billing' })],
    ['x'.repeat(48), story({ title: 'x'.repeat(48) })],
    [`${'x'.repeat(47)}…`, story({ title: 'x'.repeat(49) })],
    [`${'x'.repeat(46)}…`, story({ title: `${'x'.repeat(46)} yz` })],
    ['Untitled', story({ task: 'A' })],
    ['Why Raft?', { key: WHY, value: 'A' }],
    ['Why Raft?', { key: `${WHY}/1`, value: 'A' }],
    ['Example: Why Raft?', { key: 'example/core/raft/why', value: 'A' }],
    ['Draft: Why Raft?', { kind: 'drafts', key: `answer ${WHY}`, value: { text: 'A' } }],
    ['Unfinished work', { kind: 'drafts', key: 'page', value: { text: 'A' } }],
  ] as const)
    it(`calls a version of ${version.key} "${label}"`, async () => assert.equal((await entryFor(version))[0], label));

  it("dates a version, and says if it isn't exported", async () => {
    const changedAt = new Date(2027, 0, 11, 9, 30).getTime();
    assert.match((await entryFor({ key: WHY, value: 'A', changedAt }))[1], /^Jan 11, 2027, 9:30\sAM$/u);
    assert.equal((await entryFor({ key: WHY, value: 'A', isLocal: true }))[1], 'date unknown, not exported');
  });

  it('shows the beginning of the first line that the current text lacks, and no heading', async () => {
    const earlier = story({ situation: 'A sale.', task: 'x'.repeat(201), action: 'I fixed it.' });
    assert.equal((await entryFor(earlier, story({ situation: 'A sale.' }).value))[2], 'x'.repeat(200));
    assert.equal((await entryFor({ key: WHY, value: 'A' }, 'A and B'))[2], 'The current version has all of its text.');
  });

  it('can be limited to one text, and says if that has none', async () => {
    const services = await open([story({ title: 'A' }), { key: WHY, value: 'B' }]);
    for (const key of [STORY, 'other']) await showEarlierVersions(services, key);
    assert.deepEqual(services.shown.slice(0, 2), [
      'Choose a version to compare, restore or delete',
      '  A | date unknown | A',
    ]);
    assert.match(services.shown[2], /^information: There are no earlier versions\./u);
    assert.deepEqual([services.shown.length, services.comparisons], [3, []]);
  });
});

describe('the comparison of an earlier version', () => {
  async function compare(...answers: string[]) {
    const versions = ['First', 'Second'].map((text) => ({ kind: 'drafts', key: `answer ${WHY}`, value: { text } }));
    const services = await open(versions, 1, ...answers);
    await services.storage.drafts.update(`answer ${WHY}`, { text: 'Current' });
    await showEarlierVersions(services, undefined);
    const [[command, left, right, title]] = services.comparisons;
    assert.deepEqual([command, title], ['vscode.diff', 'Draft: Why Raft?: earlier ↔ current']);
    services.shown.length = 0;
    return { ...services, left, right, texts: () => listVersions(services.storage).map(({ value }) => value.text) };
  }

  it('has that version on the left and the current text on the right, and no words in its addresses', async () => {
    const { vscode, storage, left, right } = await compare();
    vscode.workspace.registerTextDocumentContentProvider = (scheme, provider) => ({ scheme, ...provider });
    const { scheme, provideTextDocumentContent } = provideVersions(vscode, storage);
    assert.deepEqual([left, right].map(provideTextDocumentContent), ['Second\n', 'Current\n']);
    assert.deepEqual([left.scheme, /Second|Current/u.test(JSON.stringify([left, right]))], [scheme, false]);
  });

  it('restores it with its question, once the comparisons are closed', async () => {
    const services = await compare();
    const restored = [];
    await restoreCompared(services, services.left, async ({ value }, { question }) =>
      restored.push(value.text, question, ...services.closed),
    );
    assert.deepEqual(restored, ['Second', questions[1], 'dsim-version']);
    assert.match(services.shown.join(), /^information: Restored the earlier version of "Draft: Why Raft\?"\./u);
  });

  it('deletes it only after a confirmation, and only once', async () => {
    const services = await compare(undefined, 'Delete');
    await deleteCompared(services, services.right);
    assert.deepEqual([services.texts(), services.closed], [['First', 'Second'], []]);
    await deleteCompared(services, services.right);
    assert.deepEqual([services.texts(), services.closed], [['First'], ['dsim-version']]);
    assert.deepEqual(services.shown.slice(1), [
      `warning: Delete this earlier version of "Draft: Why Raft?"? Your current text stays. This can't be undone, not even by an import. [Delete] (modal)`,
      'information: Deleted the earlier version of "Draft: Why Raft?".',
    ]);
    await assert.rejects(deleteCompared(services, services.right), /has been restored or deleted/u);
  });
});
