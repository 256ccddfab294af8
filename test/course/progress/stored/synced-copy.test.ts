// @tag slow
import assert from 'node:assert/strict';
import { ProgressStore, SYNCED_KEYS } from '#course/progress/stored/progress-store.ts';
import { recordAnswer, setItemDone, NO_PROGRESS, recordGrade, recordStart } from '#course/progress/progress.ts';
import { record } from '../large-record.ts';
import { merged } from '../merged.ts';

const [COPY] = SYNCED_KEYS;
const key = (kind, itemId = 'it') => ({ kind, packId: 'p', topicId: 't', itemId });
const finish = (name) => (before, now) => setItemDone(before, key('lesson', name), true, now);
const reset = () => ({ ...NO_PROGRESS });
const namesOn = ({ current }) =>
  Object.keys(current.items)
    .map((id) => id.split('/').at(-1))
    .sort();

/** Settings Sync overwrites the receiver's copy. */
const send = (from, to) => to.values.set(COPY, from.values.get(COPY));

/** Sends the copy back and forth until neither computer writes anything. */
async function settle(from, to) {
  for (let round = 0; round < 4; round++) {
    const writes = from.writes + to.writes;
    send(from, to);
    await to.restart();
    send(to, from);
    await from.restart();
    if (from.writes + to.writes === writes) return;
  }
  assert.fail("Syncing doesn't come to rest.");
}

for (const hasJournal of [true, false])
  describe(`two computers that sync, ${hasJournal ? 'with' : 'without'} journals`, () => {
    let [a, b, time] = [undefined, undefined, 2e12];
    function computer() {
      const [values, entries] = [new Map(), []];
      const storage = {
        get: (name) => values.get(name),
        async set(name, value) {
          store.writes++;
          values.set(name, value);
        },
      };
      const journal = { read: () => entries, append: async (entry) => void entries.push(entry) };
      const open = () => new ProgressStore(storage, () => ++time, hasJournal ? journal : undefined);
      const store = Object.assign(open(), { values, writes: 0, restart: () => open().prepareSync() });
      return store;
    }
    beforeEach(() => void ([a, b] = [computer(), computer()]));

    it('exchange what both did offline, without a further change', async () => {
      await a.update(finish('raft'));
      await b.update(finish('cap'));
      await settle(a, b);
      for (const each of [a, b]) assert.deepEqual(namesOn(each), ['cap', 'raft']);
    });

    it('keep what has arrived when the copy is overwritten', async () => {
      await a.update(finish('raft'));
      await settle(a, b);
      b.values.delete(COPY);
      assert.deepEqual(namesOn(b), ['raft']);
    });

    it("reset only one, even if the other hasn't run since the work arrived", async () => {
      await a.update(finish('raft'));
      send(a, b);
      await a.update(reset);
      await settle(a, b);
      assert.deepEqual([namesOn(a), namesOn(b)], [[], ['raft']]);
      await b.update(finish('cap'));
      await settle(b, a);
      assert.deepEqual([namesOn(a), namesOn(b)], [['cap'], ['cap', 'raft']]);
    });

    it('keep both the reset and the old results when an item is begun again', async () => {
      const [lesson, exercise, question] = ['lesson', 'exercise', 'question'].map((kind) => key(kind));
      await a.update(finish('it'));
      await a.update((before, now) => recordGrade(before, exercise, ['x'], [{ id: 'x', state: 'passed' }], now));
      await a.update((before, now) => recordAnswer(before, question, false, now));
      await settle(a, b);
      await a.update(reset);
      const anew = await a.update((before, now) =>
        recordAnswer(recordStart(recordStart(before, lesson, now), exercise, now), question, true, now),
      );
      await settle(a, b);
      assert.deepEqual(a.current, anew);
      assert.deepEqual(
        Object.values(b.current.items).map(({ state }) => state),
        ['done', 'done', 'done'],
      );
      await b.update((before, now) => recordAnswer(before, question, true, now));
      await settle(b, a);
      assert.deepEqual(
        [a, b].map(({ current }) => current.items['p/t/question/it'].reviews.length),
        [2, 3],
      );
    });

    it('reset what came from a clock that is ahead', async () => {
      await b.update((before, now) => finish('cap')(before, now + 1e6));
      await settle(b, a);
      await a.update(reset);
      await settle(a, b);
      assert.deepEqual([namesOn(a), namesOn(b)], [[], ['cap']]);
    });

    it('restore a reset from its file', async () => {
      const saved = await a.update(finish('raft'));
      await a.update(reset);
      await a.update((before) => merged(before, saved));
      await settle(a, b);
      assert.deepEqual([a.current, b.current], [saved, saved]);
    });

    it('pass on that a lesson is no longer marked as done', async () => {
      await a.update(finish('it'));
      await settle(a, b);
      const unmarked = await a.update((before, now) => setItemDone(before, key('lesson'), false, now));
      await settle(a, b);
      assert.deepEqual([a.current, b.current], [unmarked, unmarked]);
    });

    it('come to rest when they disagree about the same moment', async () => {
      await a.update((before) => setItemDone(before, key('lesson'), true, 1));
      await b.update((before) => setItemDone(before, key('lesson'), false, 1));
      await settle(a, b);
    });

    // These records are large, so each kind of computer tries one kind of cut.
    const [lacking, questions, answers] = hasJournal ? ['answers', 400, 40] : ['items', 6000, 1];
    it(`come to rest with a copy that has no room for all ${lacking}, also after a reset`, async () => {
      const large = await a.updateStored(() => record(questions, answers));
      const small = await b.update(finish('cap'));
      await settle(a, b);
      assert.deepEqual(a.current, merged(large, small));
      const received = b.current;
      assert.notDeepEqual(received, a.current);
      await a.update(reset);
      await settle(a, b);
      assert.deepEqual([a.current, b.current], [NO_PROGRESS, received]);
    });
  });
