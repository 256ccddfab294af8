// @tag slow
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { decompressProgress, MAX_SYNCED_CHARACTERS } from '#course/progress/stored/compact-progress.ts';
import { NO_PROGRESS } from '#course/progress/progress.ts';
import { ProgressService } from '#hosts/vscode/course/progress-service.ts';
import { record } from '../../../course/progress/large-record.ts';
import { createFake, createMemento } from '../fake.ts';

/** A machine without journals, like a browser. `sendTo` transfers what Settings Sync would. */
function machine() {
  let keys = [];
  const memento = { ...createMemento(), setKeysForSync: (chosen) => void (keys = chosen) };
  const open = () => new ProgressService(createFake().vscode, memento, () => 2e12);
  const synced = () => Object.fromEntries(keys.map((key) => [key, memento.get(key)]));
  return {
    memento,
    open,
    synced,
    size: () => JSON.stringify(Object.values(synced())).length,
    async sendTo(other) {
      const state = synced();
      other.open();
      for (const key of Object.keys(other.synced())) await other.memento.update(key, state[key]);
    },
  };
}

async function transferred(progress) {
  const [here, there] = [machine(), machine()];
  await here.open().updateStored(() => progress);
  assert.ok(here.size() <= MAX_SYNCED_CHARACTERS + 20, `${here.size()} characters are synced.`);
  assert.deepEqual(here.open().stored, progress, 'The machine itself keeps everything.');
  assert.deepEqual(here.memento.get('progress'), progress, 'So does an earlier version on it.');
  await here.sendTo(there);
  return { here, there, arrived: there.open().stored };
}

describe('synced progress', () => {
  it('is only the compact copy, however small the record is', async () => {
    const { here, arrived } = await transferred(record(100, 1));
    assert.deepEqual(Object.keys(here.synced()), ['progress.v1.compact']);
    assert.deepEqual(arrived, record(100, 1));
  });

  it('is compact from the first start after an upgrade, before anything changes', async () => {
    const [here, there] = [machine(), machine()];
    await here.memento.update('progress', record(800, 6));
    here.open();
    await setImmediate();
    await here.sendTo(there);
    assert.ok(here.size() <= MAX_SYNCED_CHARACTERS + 20);
    assert.deepEqual(there.open().stored, record(800, 6));
  });

  it("doesn't undo a reset when another machine sends its copy back", async () => {
    const { here, there } = await transferred(record(800, 6));
    await there.open().update((before) => ({ ...before }));
    await here.open().update(() => ({ ...NO_PROGRESS }));
    await here.sendTo(there);
    await there.open().update((before) => ({ ...before }));
    assert.ok(there.size() <= MAX_SYNCED_CHARACTERS + 20);
    await there.sendTo(here);
    assert.deepEqual(here.open().current, NO_PROGRESS);
  });

  it('is kept when it arrives in an open window, which then sends what the copy lacks', async () => {
    const { here } = await transferred(record(1, 1));
    const [fake, memento] = [createFake(), createMemento()];
    const lesson = { kind: 'lesson', state: 'done', changedAt: 2e12 };
    await new ProgressService(fake.vscode, memento).update((before) => ({ ...before, items: { lesson } }));
    await memento.update('progress.v1.compact', here.memento.get('progress.v1.compact'));
    fake.fire('onDidChangeWindowState', { focused: true });
    await setImmediate();
    const both = { ...record(1, 1).items, lesson };
    assert.deepEqual(memento.get('progress').items, both);
    assert.deepEqual(decompressProgress(memento.get('progress.v1.compact')).items, both);
  });

  it('is compressed, and arrives whole with six answers to each question of a course', async () => {
    assert.deepEqual((await transferred(record(800, 6))).arrived, record(800, 6));
  });

  it("keeps each question's latest answers if all don't fit, and the others survive the way back", async () => {
    const progress = record(400, 40);
    const { here, there, arrived } = await transferred(progress);
    for (const [id, item] of Object.entries(progress.items))
      assert.deepEqual(arrived.items[id], { ...item, reviews: item.reviews.slice(-10) });
    const lesson = { kind: 'lesson', state: 'done', changedAt: 2e12 };
    await there.open().update((before) => ({ ...before, items: { ...before.items, lesson } }));
    await there.sendTo(here);
    assert.deepEqual(here.open().current.items, { ...progress.items, lesson });
  });

  it("keeps the latest items if even those answers don't fit", async () => {
    const { items } = (await transferred(record(6000, 1))).arrived;
    assert.deepEqual(['core/topic/question/q0' in items, 'core/topic/question/q5999' in items], [false, true]);
  });

  it('is gone after a reset, and ignored if it is damaged', async () => {
    const [{ here }, there] = [await transferred(record(800, 1)), machine()];
    await here.open().update(() => ({ ...NO_PROGRESS }));
    assert.deepEqual(here.open().current, NO_PROGRESS);
    await there.memento.update('progress.v1.compact', 'damaged');
    assert.deepEqual(there.open().current, NO_PROGRESS);
  });
});
