import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { judgeCopy, ofUnknownCode } from '#course/progress/results.ts';
import { migrateCopy, migrateGlobalState } from '#hosts/vscode/storage/legacy/index.ts';
import { openStorage } from '#hosts/vscode/storage/storage.ts';
import { mergeAll } from '#hosts/vscode/storage/transfer.ts';
import { createFake, createMemento, FakeUri } from '../../fake.ts';
import { contentsOf, createTimedStores } from '../in-memory.ts';

const FOLDER = 'file:///course/exercises/pace';
const PARTS = [
  { spent: 433_000, passed: 1, wasSolved: true },
  { spent: 611_000, passed: 0, wasSolved: false },
];
const REVISION = {
  task: '3caac28899d81126',
  tests: 'b84ac11c6e44484f',
  starter: '2b6257f8e77f165e',
  caseIds: ['three-ships'],
  changes: '"Set the pace" was updated. The task has changed.',
  earlierTask: '# Set the pace\n\nThe convoy sails as fast as its slowest ship.\n',
};
/** The keys and formats of 0.9.0, and the written answers of the first releases. */
const RELEASED = {
  writtenAnswers: { old: 'Then', both: 'Then' },
  [`exerciseResults/${FOLDER}`]: { 'three-ships': 'passed' },
  [`codingRound/${FOLDER}`]: { parts: PARTS, since: null, isOver: false, passing: [], failing: null, obstacles: [] },
  [`exerciseRevision/java/${FOLDER}`]: REVISION,
  'exerciseFolder/convoy/sailing/pace': 'work/exercises/pace',
};

describe('the storage', () => {
  let folder: string;
  beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'storage-'))));
  afterEach(() => rmSync(folder, { recursive: true }));
  const open = (globalState, workspaceState = createMemento(), fsPath = folder) =>
    openStorage(createFake().vscode, { globalState, workspaceState, globalStorageUri: FakeUri.file(fsPath) });

  it("moves the answers out of an earlier version's global state, and keeps those that were written since", async () => {
    await open(createMemento()).answers.update('both', 'Now');
    const state = createMemento(RELEASED);
    const { answers } = open(state);
    assert.deepEqual([answers.get('old'), answers.get('both')], ['Then', 'Now']);
    await setImmediate();
    assert.deepEqual(
      state.keys().filter((key) => !key.startsWith('backup.')),
      [],
    );
  });

  it('gives a copy the results, the round and the earlier task that were kept under its folder, also on another port', async () => {
    open(createMemento(RELEASED));
    const storage = open(createMemento());
    await migrateCopy(storage, { id: 'id', folder: FOLDER, language: 'java' });
    assert.equal(judgeCopy(storage.results.get('id'), ['three-ships'], 'code'), 'passed earlier');
    assert.deepEqual([storage.rounds.get('id').parts, storage.revisions.get('id')], [PARTS, REVISION]);
    assert.deepEqual(
      [storage.results.keys(), storage.rounds.keys(), storage.revisions.keys()],
      [['id'], ['id'], ['id']],
    );
    assert.equal(storage.whereabouts.get('convoy/sailing/pace'), 'work/exercises/pace');
  });

  it("doesn't make a moved value look edited", async () => {
    const story = JSON.stringify({ at: 1, changedAt: 7 });
    const storage = open(createMemento({ ...RELEASED, writtenAnswers: { old: 'Then', story } }));
    await storage.rounds.update(FOLDER, { ...storage.rounds.get(FOLDER), isOver: true }, 9);
    await migrateCopy(storage, { id: 'id', folder: FOLDER });
    const { answers, results, rounds } = storage;
    assert.deepEqual(
      [answers.changedAt('old'), answers.changedAt('story'), results.changedAt('id'), rounds.changedAt('id')],
      [0, 7, 0, 9],
    );
  });

  it("leaves in the global state what it can't write to the disk", async () => {
    writeFileSync(path.join(folder, 'file'), 'A file is in the way of the folder.');
    const state = createMemento(RELEASED);
    open(state, createMemento(), path.join(folder, 'file'));
    await setImmediate();
    assert.deepEqual(state.get('writtenAnswers'), RELEASED.writtenAnswers);
  });

  it("treats a value in another version's format as missing", async () => {
    const { closedPanels, programWords, plan } = open(
      createMemento(),
      createMemento({ closedPanels: {}, programWords: 1 }),
    );
    await plan.update('today', { basis: '', day: 0, ids: 7 });
    assert.equal(plan.get('today'), undefined);
    assert.deepEqual([closedPanels.get('closedPanels'), programWords.get('programWords')], [undefined, undefined]);
  });

  it('takes nothing from an imported file that would start a program, and counts what is damaged', async () => {
    const storage = open(createMemento());
    const lesson = { panel: 'lesson', saved: { look: 1 } };
    const data = {
      startedPrograms: { startedPrograms: ['["node.py",null]'] },
      closedPanels: { closedPanels: [lesson, { panel: 'simulation', saved: { saved: [{ program: 'node.py' }] } }] },
      failures: { id: { version: '1', tests: '', sources: [{ path: 'index.ts', text: 'run()' }], failures: [] } },
      rounds: { id: 'damaged' },
    };
    const { leftOut } = await mergeAll({ storage, progress: { updateStored: async () => undefined } }, { data });
    assert.equal(leftOut, 1);
    assert.deepEqual([storage.startedPrograms.keys(), storage.closedPanels.get('closedPanels')], [[], [lesson]]);
    assert.doesNotMatch(JSON.stringify(storage.failures.get('id')), /run\(\)/);
  });
});

describe('what earlier versions kept in the global state', () => {
  it('moves to its store with the time that it has itself, unless that has the key already', async () => {
    const [state, stores] = [createMemento(), createTimedStores()];
    const story = JSON.stringify({ changedAt: 5 });
    await stores.answers.update('known', 'New', 9);
    for (const entry of Object.entries({
      writtenAnswers: { known: 'Old', why: 'Because.', story },
      'exerciseResults/a/b': { first: 'passed' },
      'codingRound/a': 'round',
      'exerciseRevision/a': 'revision',
      'exerciseFolder/a': 'folder',
      progress: {},
    }))
      await state.update(...entry);
    await migrateGlobalState(state, stores);
    assert.deepEqual(
      ['answers', 'results', 'rounds', 'revisions', 'whereabouts'].map((name) => contentsOf(stores[name])),
      [
        { known: ['New', 9], why: ['Because.', 0], story: [story, 5] },
        { 'a/b': [ofUnknownCode({ first: 'passed' }), 0] },
        ...['round', 'revision', 'folder'].map((value) => ({ a: [value, 0] })),
      ],
    );
    assert.deepEqual(state.keys(), ['progress']);
  });
});

describe("what earlier versions kept under a copy's folder", () => {
  it('causes no write if there is nothing', async () => {
    const stores = createTimedStores();
    for (const store of Object.values(stores)) store.update = assert.fail;
    await migrateCopy(stores, { id: 'id', folder: 'a' });
  });

  it("moves to the copy's id, unless that has a value already", async () => {
    const stores = createTimedStores();
    for (const [name, key] of [
      ['rounds', 'a'],
      ['revisions', 'go/a'],
      ['revisions', '/a'],
      ['failures', 'a'],
      ['failures', 'id'],
    ])
      await stores[name].update(key, `under ${key}`, 3);
    await migrateCopy(stores, { id: 'id', folder: 'a', language: 'go' });
    await migrateCopy(stores, { id: 'other', folder: 'a' });
    assert.deepEqual(
      ['results', 'rounds', 'revisions', 'failures'].map((name) => contentsOf(stores[name])),
      [{}, { id: ['under a', 3] }, { id: ['under go/a', 3], other: ['under /a', 3] }, { id: ['under id', 3] }],
    );
  });
});
