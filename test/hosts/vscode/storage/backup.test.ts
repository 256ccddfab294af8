import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { BackedUp } from '#hosts/vscode/storage/backed-up.ts';
import { Backup, packCopy } from '#hosts/vscode/storage/backup.ts';
import { keptFiles } from '#hosts/vscode/storage/kept-files.ts';
import { openStorage } from '#hosts/vscode/storage/storage.ts';
import { createFake, createMemento, FakeUri } from '../fake.ts';

const incompressible = (bytes: number) => createHash('shake256', { outputLength: bytes }).digest('base64');

describe("the copies of a learner's files in VS Code's state", () => {
  let folder: string;
  let state: ReturnType<typeof createMemento>;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'backup-'));
    state = createMemento();
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  /** A dev container, with a disk of its own. @param written keys of files, and their times */
  function container(name: string, written: Readonly<Record<string, number>> = {}) {
    const files = keptFiles(path.join(folder, name), 'answers');
    for (const [key, at] of Object.entries(written)) files.restore(key, `${key} in ${name}`, at);
    const kept = new BackedUp(
      files,
      new Backup(state, 230_000).section('answers', () => 0),
    );
    return { files, kept, values: () => kept.keys().map((key) => kept.get(key)) };
  }

  /** A container whose disk has a later `a` and an earlier `b` than the copies, and no `c`. */
  async function rebuiltContainer() {
    await container('old', { a: 1000, b: 4000, c: 5000 }).kept.catchUp();
    return container('new', { a: 3000, b: 2000 });
  }

  it('outlive a container, and the later of a file and its copy counts', async () =>
    assert.deepEqual((await rebuiltContainer()).values(), ['a in new', 'b in old', 'c in old']));

  it('bring back a missing file with its time', async () => {
    const { files, kept } = await rebuiltContainer();
    await kept.catchUp();
    assert.equal(files.get('c'), 'c in old');
    assert.equal(files.writtenAt('c'), 5000);
  });

  it('keep the time of the edit apart from that of the write', async () => {
    const old = container('old');
    old.files.restore('a', 'A', 2000, 1500);
    await old.kept.catchUp();
    const { files, kept } = container('new', { a: 1000 });
    assert.deepEqual([kept.changedAt('a'), kept.writtenAt('a')], [1500, 2000]);
    await files.update('a', undefined);
    await kept.catchUp();
    assert.deepEqual([files.changedAt('a'), files.writtenAt('a')], [1500, 2000]);
    files.restore('a', 'B', 3000, 2500);
    assert.deepEqual([kept.changedAt('a'), kept.writtenAt('a')], [2500, 3000]);
  });

  it('stand in for a damaged file, whose text is only offered if there is no copy', () => {
    const files = { get: () => undefined, writtenAt: () => 2000, damagedText: () => '{' };
    const kept = new BackedUp(files, { copies: () => [packCopy('a', 'A', 1000)] });
    assert.deepEqual([kept.get('a'), kept.damagedText('a'), kept.damagedText('b')], ['A', undefined, '{']);
  });

  it('count as nearly full above nine tenths of their room, once', async () => {
    const copy = (key: string, size: number) => ({
      key,
      at: 1,
      brotli: 'x'.repeat(size - '{"key":"a","at":1,"brotli":""},'.length),
    });
    const warnings = [];
    const section = new Backup(state, 1000, () => warnings.push(section.copies().length)).section('answers', () => 0);
    const countsAfter = async (...copies) => {
      await section.replace(['a', 'b'], copies);
      return [section.copies().length, warnings.length];
    };
    // The empty rest of the state takes two characters.
    assert.deepEqual(await countsAfter(copy('a', 898)), [1, 0]);
    assert.deepEqual(await countsAfter(copy('a', 899)), [1, 1]);
    assert.deepEqual(await countsAfter(copy('a', 898), copy('b', 100)), [2, 1]);
    assert.deepEqual(await countsAfter(copy('a', 898), copy('b', 101)), [1, 1]);
    assert.deepEqual([await countsAfter(), state.keys()], [[0, 1], []]);
  });

  it("are ignored if they aren't a list of copies", async () => {
    const section = new Backup(state, 1000).section('answers', () => 0);
    for (const stored of [{}, [{ key: 'a' }]]) {
      for (const key of ['backup.answers', 'backup.answers.removed']) await state.update(key, stored);
      assert.deepEqual([section.copies(), section.removals()], [[], []]);
    }
  });

  it('remember the last removal of each of the latest 300 keys', async () => {
    const section = new Backup(state, 230_000).section('answers', () => 0);
    for (let at = 0; at <= 301; at++) await section.recordRemoval({ key: String(Math.min(at, 300)), at });
    const removals = section.removals();
    assert.deepEqual(
      [removals.length, removals[0], removals.at(-1)],
      [300, { key: '1', at: 1 }, { key: '300', at: 301 }],
    );
  });

  it('are updated from later files', async () => {
    await (await rebuiltContainer()).kept.catchUp();
    assert.deepEqual(container('empty').values(), ['a in new', 'b in old', 'c in old']);
  });

  it("aren't written again if nothing has changed", async () => {
    const { kept } = await rebuiltContainer();
    await kept.catchUp();
    const stored = state.get('backup.answers');
    await kept.catchUp();
    assert.equal(state.get('backup.answers'), stored);
  });

  it('are deleted with their files', async () => {
    const { kept, values } = await rebuiltContainer();
    await kept.catchUp();
    for (const key of ['a', 'b', 'c']) await kept.update(key, undefined);
    assert.deepEqual(values(), []);
    assert.equal(state.get('backup.answers'), undefined);
  });

  it("don't come back from another disk after they were deleted, unless that has a later version", async () => {
    const local = container('local', { a: 1000, b: 1000 });
    await local.kept.catchUp();
    const { kept } = container('wsl');
    for (const key of ['a', 'b']) await kept.update(key, undefined);
    local.files.restore('b', 'written later', 2000);
    await local.kept.catchUp();
    assert.deepEqual([local.values(), container('wsl').values()], [['written later'], ['written later']]);
  });

  it("have what can't be written to the disk", async () => {
    writeFileSync(path.join(folder, 'unwritable'), 'A file is in the way of the folder.');
    await assert.rejects(container('unwritable').kept.update('a', 'mine'));
    assert.deepEqual(container('unwritable').values(), ['mine']);
  });

  it('hide no file if they are damaged', async () => {
    for (const damaged of ['nonsense', ['a', 'b'].map((key) => ({ key, at: 9000, deflated: '?' }))]) {
      await state.update('backup.answers', damaged);
      const { files, kept } = container('new', { a: 1000 });
      assert.equal(kept.get('a'), 'a in new');
      await kept.catchUp();
      assert.deepEqual(files.keys(), ['a']);
    }
  });

  it('are the latest ones that fit', async () => {
    const { files, kept } = container('old');
    files.restore('small', incompressible(10), 1000);
    files.restore('large and earlier', incompressible(100_000), 2000);
    files.restore('large and later', incompressible(100_000), 3000);
    files.restore('too large', incompressible(200_000), 4000);
    await kept.catchUp();
    assert.deepEqual(container('new').kept.keys(), ['small', 'large and later']);
  });

  it('are read as earlier versions wrote them', async () => {
    await state.update('backup.answers', [
      { key: 'a', at: 1000, deflated: deflateRawSync('"Then"').toString('base64') },
    ]);
    assert.deepEqual(container('new').values(), ['Then']);
  });

  function open(disk: string, remoteName?: string, workspaceState = createMemento()) {
    const fake = createFake();
    Object.assign(fake.vscode.env, { remoteName });
    const globalStorageUri = FakeUri.file(path.join(folder, disk));
    return { ...fake, ...openStorage(fake.vscode, { globalState: state, workspaceState, globalStorageUri }) };
  }
  const sizeOfState = () => JSON.stringify(Object.fromEntries(state.values)).length;
  const LARGE = incompressible(20_000);

  it('leave out replays, then the oldest conversations, and keep stories and answers that are older still', async () => {
    const { answers, predictions } = open('old', 'dev-container');
    await answers.update('experience/story/1', LARGE);
    await answers.update('core/raft/question/why', LARGE);
    const mocks = Array.from({ length: 20 }, (_, index) => `interview/${index}`);
    for (const key of mocks.slice(0, 14)) await answers.update(key, LARGE);
    await predictions.update('replay', LARGE);
    await answers.update(mocks[14], LARGE);
    const rebuilt = open('new');
    assert.deepEqual([rebuilt.answers.keys().length, rebuilt.predictions.keys()], [17, []]);
    for (const key of mocks.slice(15)) await answers.update(key, LARGE);
    assert.deepEqual(rebuilt.answers.keys(), ['experience/story/1', 'core/raft/question/why', ...mocks.slice(5)]);
  });

  it('keep the whole global state below the 512 KB at which VS Code warns', async () => {
    await state.update('progress', 'x'.repeat(200_000));
    const { answers, drafts, predictions } = open('old');
    for (const kept of [answers, drafts, predictions])
      for (let key = 0; key < 8; key++) await kept.update(String(key), LARGE);
    assert.ok(sizeOfState() > 400_000 && sizeOfState() < 500_000, `It has ${sizeOfState()} characters.`);
  });

  it('lead to one offer of an export before anything is left out, but only on a remote machine', async () => {
    const { answers, shown } = open('old', 'dev-container');
    let count = 0;
    while (shown.length === 0) await answers.update(String(count++), LARGE);
    assert.equal(open('new').answers.keys().length, count);
    const local = open('local');
    for (const kept of [answers, local.answers]) for (const key of 'abc') await kept.update(key, LARGE);
    assert.deepEqual([shown.length, local.shown], [1, []]);
    assert.match(shown[0], /Export your progress/);
  });

  it('include runs only on a remote machine, in the state of the workspace', async () => {
    const workspaceState = createMemento();
    await open('old', undefined, workspaceState).runs.update('a', 1);
    assert.deepEqual(workspaceState.keys(), []);
    await open('old', 'dev-container', workspaceState).runs.update('a', 1);
    assert.deepEqual(workspaceState.keys(), ['backup.runs']);
    assert.deepEqual(state.keys(), []);
  });
});
