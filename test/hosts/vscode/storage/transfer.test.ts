/** What an export, an import and a reset do with the data that is no text. */
import assert from 'node:assert/strict';
import { NOTHING_STORED } from '#course/progress/stored/record.ts';
import { clearAll, mergeAll, readAll } from '#hosts/vscode/storage/transfer.ts';
import { contentsOf, createTimedStores } from './in-memory.ts';

function open() {
  const storage = createTimedStores();
  const progress = {
    stored: NOTHING_STORED,
    updateStored: async (change) => void (progress.stored = change(progress.stored)),
    clock: () => 99,
  };
  const learner = { storage, progress };
  return {
    ...learner,
    learner,
    imports: (data, other = NOTHING_STORED) => mergeAll(learner, { data, progress: other }),
  };
}

const recordWith = (id: string) => ({ version: 1, items: { [id]: { kind: 'lesson', state: 'done', changedAt: 1 } } });

describe('an export', () => {
  it("has each value with its time, but no conversation, consent, local version or panel's final state", async () => {
    const { storage, learner } = open();
    const versions = [
      { value: 'Travels', changedAt: 1 },
      { value: 'Stays', changedAt: 1, isLocal: true },
    ];
    await storage.answers.update('why', 'Because.', 3);
    await storage.drafts.update('page', { finished: { text: 'Stays' } }, 4);
    await storage.earlierVersions.update('answers/why', versions, 5);
    await storage.earlierVersions.update('answers/how', versions.slice(1), 6);
    for (const name of [
      'threads',
      'sharing',
      'coachedAt',
      'folders',
      'runs',
      'startedPrograms',
      'personalDestinations',
      'openExams',
      'knowsDictation',
      'typedUntil',
      'lastReset',
      'pendingExercise',
      'programWords',
    ])
      await storage[name].update(name, 'Stays');
    const { data } = readAll(learner);
    assert.deepEqual(
      [data.written, data.drafts, data.earlierVersions],
      [{ why: 'Because.' }, { page: { finished: {} } }, { 'answers/why': versions.slice(0, 1) }],
    );
    assert.deepEqual([data.times.written, data.times.earlierVersions], [{ why: 3 }, { 'answers/why': 5 }]);
    assert.doesNotMatch(JSON.stringify(data), /Stays/u);
  });
});

describe('an imported value', () => {
  for (const [rule, own, imported, merged] of [
    ['is added with its time', undefined, ['B', 2], ['B', 2]],
    ['replaces an earlier one', ['A', 1], ['B', 2], ['B', 2]],
    ['loses at the same time', ['A', 2], ['B', 2], ['A', 2]],
    ['loses to one of unknown age', ['A', 0], ['B', 2], ['A', 0]],
    ['gives a later time to the same value', ['A', 0], ['A', 2], ['A', 2]],
    ['gives no earlier time to the same value', ['A', 3], ['A', 2], ['A', 3]],
  ])
    it(rule, async () => {
      const { storage, imports } = open();
      if (own) await storage.pictures.update('a', { name: own[0] }, own[1]);
      await imports({ pictures: { a: { name: imported[0] } }, times: { pictures: { a: imported[1] } } });
      assert.deepEqual(contentsOf(storage.pictures), { a: [{ name: merged[0] }, merged[1]] });
    });

  it('never replaces what describes this computer', async () => {
    const { storage, imports } = open();
    await storage.whereabouts.update('a', 'here', 1);
    await imports({ whereabouts: { a: 'there', b: 'there' }, times: { whereabouts: { a: 2, b: 2 } } });
    assert.deepEqual(contentsOf(storage.whereabouts), { a: ['here', 1], b: ['there', 2] });
  });

  it("adds test results, and replaces the learner's own only if it's later", async () => {
    const [passed, failed] = ['passed', 'failed'].map((state) => ({ state, code: 'c' }));
    for (const [changedAt, both] of [
      [1, failed],
      [3, passed],
    ]) {
      const { storage, imports } = open();
      await storage.results.update('a', { own: failed, both: failed }, 2);
      await imports({ results: { a: { both: passed, added: passed } }, times: { results: { a: changedAt } } });
      assert.deepEqual(storage.results.get('a'), { own: failed, both, added: passed });
    }
  });

  it("is counted if it's damaged, and ignored if its kind doesn't travel", async () => {
    const { storage, imports } = open();
    const data = { pictures: { a: 1, b: 2, c: {} }, written: { a: '' }, hints: null, sharing: { code: true, bad: 1 } };
    assert.equal((await imports(data)).leftOut, 3);
    assert.deepEqual([storage.pictures.keys(), storage.sharing.keys()], [['c'], []]);
  });

  it('comes with progress that is added to the own', async () => {
    const { progress, imports } = open();
    for (const id of ['core/a/lesson/lesson', 'core/b/lesson/lesson']) await imports({}, recordWith(id));
    assert.deepEqual(Object.keys(progress.stored.items), ['core/a/lesson/lesson', 'core/b/lesson/lesson']);
  });
});

describe('a reset', () => {
  it('leaves only its time, a refusal, and what no export could bring back', async () => {
    const { storage, progress, learner } = open();
    const local = { value: 'Local', changedAt: 1, isLocal: true };
    progress.stored = recordWith('core/a/lesson/lesson');
    for (const [name, key, value] of [
      ['answers', 'why', 'Because.'],
      ['answers', 'how', 'Like this.'],
      ['plan', 'plan', {}],
      ['sharing', 'code', true],
      ['sharing', 'progress', false],
      ['threads', 'course', { draft: 'Why?' }],
      ['runs', 'a', [1]],
      ['earlierVersions', 'answers/why', [{ value: 'Exported', changedAt: 2 }, local]],
    ])
      await storage[name].update(key, value, 5);
    await clearAll(learner);
    const left = Object.entries(storage).flatMap(([name, store]) =>
      store.keys().length > 0 ? [[name, contentsOf(store)]] : [],
    );
    assert.deepEqual(Object.fromEntries(left), {
      earlierVersions: { 'answers/why': [[local], 5] },
      threads: { course: [{ draft: 'Why?' }, 5] },
      sharing: { progress: [false, 5] },
      runs: { a: [[1], 5] },
      lastReset: { lastReset: [99, 0] },
    });
    assert.deepEqual(progress.stored, NOTHING_STORED);
  });

  it("leaves what can't be read, unless it's of no use to the learner", async () => {
    const { storage, learner } = open();
    const names = ['answers', 'threads', 'typedUntil'];
    for (const name of names) {
      await storage[name].update('a', 'Damaged');
      Object.assign(storage[name], { get: () => undefined, damagedText: () => 'Damaged' });
    }
    await clearAll(learner);
    assert.deepEqual(
      names.map((name) => storage[name].keys()),
      [['a'], ['a'], []],
    );
  });

  it("clears today's list last, because a change of the progress writes it again", async () => {
    const { storage, progress, learner } = open();
    await storage.answers.update('why', 'Because.');
    progress.updateStored = () => storage.plan.update('plan', { answers: storage.answers.keys() });
    await clearAll(learner);
    assert.deepEqual(storage.plan.keys(), []);
  });
});
