/** What a deleted round leaves in the progress, in Practice and in exports. */
import assert from 'node:assert/strict';
import { FORMER_ROUNDS } from '#course/interview/legacy/past/index.ts';
import { FINISHED_ROUNDS } from '#course/interview/past.ts';
import { listCountedMocks } from '#course/plan/mocks.ts';
import { designScenarios } from '#course/practice/interview.ts';
import { topicsOf } from '#course/practice/syllabus.ts';
import { firstDoneAt } from '#course/progress/first-done.ts';
import { recordMarkedAnswer } from '#course/progress/open-answers.ts';
import { withProjectRehearsed } from '#course/progress/preparation.ts';
import { idOf, itemState, questionKey, recordAnswer, recordStart, reviewsOf } from '#course/progress/progress.ts';
import { readProgressFile, writeProgressFile } from '#course/progress/stored/progress-file.ts';
import { SYNCED_KEYS } from '#course/progress/stored/progress-store.ts';
import { ProgressService } from '#hosts/vscode/course/progress-service.ts';
import { deleteRounds } from '#hosts/vscode/storage/deleted-rounds.ts';
import { deletionOf, isVersionDeleted } from '#hosts/vscode/storage/deletions.ts';
import { Documents } from '#hosts/vscode/storage/documents.ts';
import { keepVersion } from '#hosts/vscode/storage/earlier-versions.ts';
import { migrateDeletions } from '#hosts/vscode/storage/legacy/index.ts';
import { listFinishedRounds } from '#hosts/vscode/storage/lists.ts';
import { mergeAll, readAll } from '#hosts/vscode/storage/transfer.ts';
import { corePack } from '../../../course/pack/loaded.ts';
import { createFake } from '../fake.ts';
import { withComputers } from './computers.ts';
import { createTimedStores } from './in-memory.ts';

const [MINUTE, DAY] = [60_000, 86_400_000];

describe("a deleted round's traces", () => {
  const gaps = [5, 6, 7].map((at) => ({ at, gap: `Gap of ${at}` }));
  const stateWith = (all) => ({ recalled: all, repaired: all, gaps: [{ repeats: all }], other: gaps });

  async function deleteAmong(drafts: object, opened = []) {
    const stores = createTimedStores();
    const documents = new Documents(stores);
    const storage = { ...stores, ...documents.stores, documents };
    for (const [key, value] of Object.entries(drafts)) await storage.drafts.update(key, value, 1);
    const closed = [];
    const panels = { opened, panelFor: (subject) => ({ dispose: () => closed.push(subject) }) };
    await deleteRounds({ storage, progress: { update: async () => undefined } }, panels, [5, 7]);
    return { storage, closed, drafts: Object.keys(drafts).map((key) => storage.drafts.get(key)) };
  }

  it("leave the other rounds' lists of gaps and their fields, but no other page", async () => {
    const fields = { '5/said': 'A', '55/said': 'B', 5: 'C' };
    const { drafts } = await deleteAmong({ 'interview a': stateWith(gaps), 'interview b': fields, 'drill a': fields });
    assert.deepEqual(drafts, [stateWith([gaps[1]]), { '55/said': 'B', 5: 'C' }, fields]);
  });

  it('leave only an empty final state of their own panel', async () => {
    const [own, other] = [5, 6].map((since) => ({ saved: { set: { since } } }));
    const { drafts } = await deleteAmong({
      'interview a': own,
      'interview b': { finished: own },
      'interview c': other,
    });
    assert.deepEqual(drafts, [{ finished: {} }, { finished: {} }, other]);
  });

  it("can't return as an earlier version from another computer", async () => {
    const [worded, plain] = [{ recalled: gaps }, { '5/tick': true, text: 'Stays' }];
    const { storage } = await deleteAmong({ 'interview a': worded, 'interview b': plain });
    const isDeleted = (key: string, value: object): boolean =>
      isVersionDeleted(deletionOf(storage, { kind: 'drafts', key }), { kind: 'drafts', key, value, changedAt: 1 });
    assert.deepEqual([isDeleted('interview a', worded), isDeleted('interview b', plain)], [true, false]);
  });

  it('close each panel that shows or recalls it, and no other', async () => {
    const panel = (subject: object, state?: object) => ({ subject, content: { restoreData: () => state } });
    const opened = [panel({ past: 7 }), panel({ a: 1 }, { recalled: gaps }), panel({ a: 2 }), panel({ past: 6 }, {})];
    const { closed } = await deleteAmong({ 'interview {"a":2}': { recalled: gaps } }, opened);
    assert.deepEqual(closed, [{ past: 7 }, { a: 1 }, { a: 2 }]);
  });
});

describe('a round whose deletion is recorded', () => {
  const computer = withComputers();
  let packs, shop, chat;
  before(async () => {
    packs = [await corePack()];
    [shop, chat] = designScenarios(topicsOf(packs)).map(({ topic, question }) => questionKey(topic, question));
  });

  function learnerAt(start = 1.9e12) {
    const { storage, globalState } = computer();
    let now = start;
    const progress = new ProgressService(createFake().vscode, globalState, () => now);
    const learner = { storage, progress };
    const record = (change, key, ...rest) => progress.update((before, at) => change(before, key, ...rest, at));
    return {
      ...learner,
      globalState,
      record,
      wait: (milliseconds: number) => void (now += milliseconds),
      /** Takes a round on these questions, and returns when it began. */
      async take(keys, kind = 'design', finish = (key) => record(recordMarkedAnswer, key, false, 'model'), panel = {}) {
        const at = (now += MINUTE);
        now += 45 * MINUTE;
        const questions = keys.map(({ packId, topicId, itemId }) => ({ packId, topicId, questionId: itemId }));
        const round = { at, kind, title: 'Mock', share: 0, panel: { set: { since: at, questions }, ...panel } };
        await storage.answers.update(FINISHED_ROUNDS.keyOf(at), JSON.stringify(round), now++);
        for (const key of keys) await finish(key);
        return at;
      },
      remove: (at: number) => deleteRounds(learner, { opened: [] }, [at]),
      counted: () =>
        listCountedMocks({ progress: progress.current, past: listFinishedRounds(storage.documents) }, packs, 'design'),
      exports: () => writeProgressFile(readAll(learner)),
      imports: (file: string) => mergeAll(learner, readProgressFile(file)),
    };
  }

  it('leaves no count and no mark, whereas a mock with only a record of progress counts', async () => {
    const { take, remove, record, counted, progress, wait } = learnerAt();
    await record(recordAnswer, chat, true);
    const at = await take([shop]);
    assert.deepEqual([counted().length, reviewsOf(progress.current, shop).map(({ right }) => right)], [2, [false]]);
    await remove(at);
    assert.deepEqual([counted().length, reviewsOf(progress.current, shop)], [1, []]);
    assert.deepEqual([Object.keys(progress.current.items), progress.current.markedByModelAt], [[idOf(chat)], {}]);
    wait(MINUTE);
    await record(recordAnswer, shop, true);
    assert.equal(counted().length, 2);
  });

  it('leaves the results of the other rounds on its question', async () => {
    const { take, remove, record, progress, counted } = learnerAt();
    const hire = (key) => record(recordAnswer, key, true);
    const times = [await take([shop], 'design', hire), await take([shop]), await take([shop], 'design', hire)];
    await remove(times[1]);
    assert.deepEqual(
      reviewsOf(progress.current, shop).map(({ right }) => right),
      [true, true],
    );
    await remove(times[2]);
    assert.deepEqual([itemState(progress.current, shop), counted().length], ['done', 1]);
  });

  it("doesn't leave its question begun, its project rehearsed, or its technical answers, but those of Practice", async () => {
    const { take, remove, record, progress, wait } = learnerAt();
    const quiz = { ...shop, itemId: 'quiz' };
    const times = [
      await take([shop], 'design', (key) => record(recordStart, key)),
      await take([chat], 'project', () => progress.update(withProjectRehearsed)),
      await take([quiz], 'technical'),
    ];
    wait(DAY);
    await record(recordAnswer, quiz, true);
    for (const at of times) await remove(at);
    const { current } = progress;
    assert.deepEqual(
      [itemState(current, shop), firstDoneAt(current, { kind: 'project-rehearsal' }), reviewsOf(current, quiz).length],
      ['new', undefined, 1],
    );
  });

  it('leaves none of the questions begun that its review has chosen for Practice', async () => {
    const { take, remove, record, progress } = learnerAt();
    const [earlier, chosen] = ['earlier', 'chosen'].map((itemId) => ({ ...shop, itemId }));
    await record(recordStart, earlier);
    await remove(
      await take([shop], 'design', () => record(recordStart, chosen), { review: { practice: ['Caching'] } }),
    );
    assert.deepEqual(Object.keys(progress.current.items), [idOf(earlier)]);
  });

  it('returns through neither an earlier export nor Settings Sync, and goes on the other computers too', async () => {
    const [here, there, synced] = [learnerAt(), learnerAt(), learnerAt()];
    const at = await here.take([shop]);
    const [file, copy] = [here.exports(), here.globalState.get(SYNCED_KEYS[0])];
    await there.imports(file);
    await synced.globalState.update(SYNCED_KEYS[0], copy);
    await synced.record(recordStart, { ...chat, itemId: 'quiz' });
    assert.equal(synced.counted().length, 1);
    await here.remove(at);
    await synced.globalState.update(SYNCED_KEYS[0], here.globalState.get(SYNCED_KEYS[0]));
    await synced.record(recordStart, { ...chat, itemId: 'quiz' });
    await here.globalState.update(SYNCED_KEYS[0], copy);
    await here.imports(file);
    await there.imports(here.exports());
    for (const { counted, progress } of [here, there, synced])
      assert.deepEqual([counted(), reviewsOf(progress.current, shop)], [[], []]);
  });

  it("takes along the answers to its gaps' questions, and only those", async () => {
    const [here, there] = [learnerAt(), learnerAt()];
    const [at, other] = [await here.take([shop]), await here.take([chat])];
    await there.imports(here.exports());
    const answer = async ({ storage, record }, itemId: string, text: string) => {
      const key = idOf({ ...shop, itemId });
      await keepVersion(storage, { kind: 'answers', key, value: `${text} at first`, changedAt: 1 });
      await storage.answers.update(key, text);
      await storage.drafts.update(`answer ${key}`, { text: `${text} again` });
      await record(recordAnswer, { ...shop, itemId }, false);
    };
    await answer(here, `gap ${at}-0`, 'Acme');
    await answer(here, `${shop.itemId}: api`, 'Acme');
    await answer(here, `gap ${other}-0`, 'Kept');
    await answer(there, `gap ${at}-1`, 'Acme');
    await here.remove(at);
    await there.imports(here.exports());
    for (const { exports, progress } of [here, there]) {
      assert.doesNotMatch(exports(), /Acme/u);
      assert.match(exports(), /Kept again/u);
      assert.deepEqual(Object.keys(progress.current.items), [idOf(chat), idOf({ ...shop, itemId: `gap ${other}-0` })]);
    }
  });

  it('leaves nothing either if 0.12.0 has deleted it, here or on another computer', async () => {
    const [here, there] = [learnerAt(), learnerAt()];
    const at = await here.take([shop]);
    await here.storage.answers.update(idOf({ ...shop, itemId: `gap ${at}-0` }), 'Acme');
    here.wait(2 * DAY);
    await here.record(recordAnswer, chat, true);
    await there.imports(here.exports());
    await here.storage.answers.update(FINISHED_ROUNDS.keyOf(at), '');
    await there.imports(here.exports());
    await migrateDeletions(here.storage, here.progress, packs);
    for (const { counted, exports } of [here, there]) {
      assert.deepEqual(
        counted().map(({ scenario }) => scenario.question.questionId),
        [chat.itemId],
      );
      assert.doesNotMatch(exports(), /Acme/u);
    }
  });

  it('takes its record in the format of an earlier version along, and no other', async () => {
    const { remove, storage } = learnerAt();
    for (const at of [5, 6]) await storage.answers.update(FORMER_ROUNDS.keyOf(at), JSON.stringify({ at, asked: [] }));
    await remove(5);
    assert.deepEqual(storage.answers.keys(), [FORMER_ROUNDS.keyOf(6)]);
  });

  it("isn't scrubbed out of a round that can't be read", async () => {
    const { take, remove, storage } = learnerAt();
    const at = await take([shop]);
    const later = JSON.stringify({ at: 'a later format', recalled: [{ gap: 'A race', at }] });
    await storage.answers.update('interview/9', later);
    await remove(at);
    assert.equal(storage.answers.get('interview/9'), later);
  });
});
