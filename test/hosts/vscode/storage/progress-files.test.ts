import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { NOTHING_STORED } from '#course/progress/stored/record.ts';
import { recordDeletion } from '#hosts/vscode/storage/deletions.ts';
import { ProgressFiles } from '#hosts/vscode/storage/progress-files.ts';
import { examples } from '#harness/expected.ts';
import { FakeUri } from '../fake.ts';
import { withDialogs } from './dialogs.ts';
import { createTimedStores } from './in-memory.ts';

function open(...given: (string | undefined)[]) {
  const dialogs = withDialogs(...given);
  const storage = createTimedStores();
  const note = (name: string) => () => void dialogs.shown.push(`${name} with ${storage.answers.keys().length} answers`);
  const commands = new ProgressFiles({
    vscode: dialogs.vscode,
    storage,
    progress: { stored: NOTHING_STORED, updateStored: async () => undefined, clock: () => 1 },
    course: { catalog: async () => ({ topics: [] }) },
    mockFolder: new FakeUri('memory', '/mocks'),
    closeViews: note('closes the views'),
    refreshViews: note('refreshes the views'),
    openHome: note('opens Home'),
  });
  return { ...dialogs, storage, commands };
}

/** Imports a file with this many texts of each fate, and as many damaged entries. */
async function importWith(count: number, fates: string[], answers: string[]) {
  const [here, there] = [open('file.json', ...answers), open('file.json')];
  const deleted = { at: 2, versions: [] };
  for (const key of fates.flatMap((fate) => Array.from({ length: count }, (_, index) => `${fate} ${index}`))) {
    const [fate] = key.split(' ');
    if (fate === 'damaged') await there.storage.pictures.update(key, 'no object');
    else if (fate === 'deletedHere') await recordDeletion(here.storage, { kind: 'answers', key }, deleted);
    else await here.storage.answers.update(key, 'Mine', fate === 'passedOver' ? 3 : 1);
    if (fate === 'deletedElsewhere') await recordDeletion(there.storage, { kind: 'answers', key }, deleted);
    else if (fate !== 'damaged') await there.storage.answers.update(key, 'Theirs', 2);
  }
  await there.commands.export();
  here.files.set('file.json', there.files.get('file.json'));
  // A version's date depends on the time zone.
  here.vscode.window.showQuickPick = async () => void here.shown.push('lists the earlier versions');
  await here.commands.import();
  return here;
}

examples(new URL('./progress-files.txt', import.meta.url), async (input) => {
  const [command, ...answers] = input.split('\n');
  const [name, count, ...fates] = command.split(' ');
  const { commands, storage, shown, files } =
    name === 'import' ? await importWith(Number(count), fates, answers) : open(...answers);
  if (name !== 'import') {
    await storage.answers.update('why', 'Because.', 1);
    if (count) await storage.threads.update('course', {});
    await commands[name]();
  }
  await setImmediate();
  return [
    ...shown,
    `files: ${[...files.keys()].join()}; answers: ${storage.answers.keys().length}; threads: ${storage.threads.keys().length}`,
  ];
});

describe('a file of progress', () => {
  for (const [text, message] of [
    ['{"format":', /^"a\.json" is damaged: .* Nothing was changed\.$/u],
    ['{}', /^"a\.json" holds no progress\. .* Nothing was changed\.$/u],
  ])
    it(`is refused before any view closes if it has ${text}`, async () => {
      const { commands, files, shown } = open();
      files.set('a.json', text);
      await assert.rejects(commands.import(new FakeUri('memory', '/folder/a.json')), { message });
      assert.deepEqual(shown, []);
    });

  it("isn't imported if the learner chooses none", async () => {
    const { commands, shown } = open();
    await commands.import();
    assert.equal(shown.length, 1);
  });

  it('has no answer that a page has stored for a gap since its round was deleted', async () => {
    const { commands, storage, files } = open('a.json');
    await recordDeletion(storage, { kind: 'answers', key: 'interview/5' }, { at: 6, versions: [] });
    await storage.answers.update('core/raft/question/gap 5-0', 'Acme', 7);
    await commands.export();
    assert.doesNotMatch(files.get('a.json'), /Acme/u);
  });
});
