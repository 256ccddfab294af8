/** The copies of an answer that 0.11.0 stored, in a computer's own storage and in an exported file. */
import assert from 'node:assert/strict';
import { deletionOf } from '#hosts/vscode/storage/deletions.ts';
import { listVersions, restoreVersion } from '#hosts/vscode/storage/earlier-versions.ts';
import { migrateTexts } from '#hosts/vscode/storage/legacy/texts.ts';
import { digestOfAnswer } from '#hosts/vscode/storage/texts.ts';
import { withComputers } from '../computers.ts';
import { contentsOf, createTimedStores } from '../in-memory.ts';

const WHY = 'core/raft/question/why';
const PAGE = 'questions {"packId":"core","topicId":"raft"}';

const attempt = (text: string, replies = {}): string =>
  JSON.stringify({ at: 1, answer: { kind: 'text', text }, rubric: ['Votes'], marking: { covered: [0] }, replies });
const typed = (texts: object) => ({
  drafts: Object.fromEntries(Object.entries(texts).map(([id, text]) => [id, { chosen: [], order: [], text }])),
});
const page = (shown: string, texts: object = { why: shown }, questionId = 'why') => ({
  saved: { questionId, answer: { kind: 'text', text: shown } },
  look: typed(texts),
});
/** What 0.11.0 stored after the learner had typed an answer and handed it in. */
const handedIn = (text: string) => ({
  written: { [`${WHY}/attempt`]: attempt(text), [WHY]: text },
  drafts: { [PAGE]: page(text) },
});
const timed = (data: object, at: number) => {
  const timesOf = (values: object) => Object.fromEntries(Object.keys(values).map((key) => [key, at]));
  return { ...data, times: Object.fromEntries(Object.entries(data).map(([kind, values]) => [kind, timesOf(values)])) };
};
const count = (text: string, word: string): number => text.split(word).length - 1;

describe('the texts of 0.11.0', () => {
  const computer = withComputers();
  const WAYS = {
    'in a file': async (data) => {
      const machine = computer();
      await machine.imports(timed(data, 10));
      return machine;
    },
    'on a computer': async ({ written: answers = {}, ...others }) => {
      const machine = computer();
      for (const [kind, values] of Object.entries({ answers, ...others }))
        for (const [key, value] of Object.entries(values)) await machine.storage[kind].update(key, value, 10);
      machine.restart();
      const once = machine.exports();
      machine.restart();
      assert.equal(machine.exports(), once, 'A second migration changes nothing.');
      return machine;
    },
  };

  for (const [where, load] of Object.entries(WAYS))
    describe(where, () => {
      it('merge where they are equal, and keep their marks and times', async () => {
        const { exports, earlier } = await load(handedIn('OLD'));
        const { written, times } = JSON.parse(exports());
        assert.deepEqual([count(exports(), 'OLD'), written[WHY], times.written[WHY], earlier()], [1, 'OLD', 10, []]);
        assert.deepEqual(JSON.parse(written[`${WHY}/attempt`]).marking, { covered: [0] });
      });

      it('survive as a draft or an earlier version where they differ', async () => {
        const reply = { Who: { text: 'REPLY', feedback: '' } };
        const { storage, earlier } = await load({
          written: { [`${WHY}/attempt`]: attempt('ATTEMPT', reply), [WHY]: 'WRITTEN' },
          drafts: {
            [PAGE]: page('SHOWN', { why: 'TYPED', 'why/follow-up/0': 'REPLY', 'why/follow-up/1': 'STRAY', sum: '12' }),
            'questions {"practice":null}': { look: { layout: typed({ [`7/${WHY}`]: 'SECOND' }), unconfirmed: {} } },
            'questions {"reading":[],"from":""}': { finished: page('READ', {}, 'core/raft/why') },
          },
        });
        assert.equal(storage.answers.get(WHY), 'WRITTEN');
        assert.deepEqual(storage.drafts.get(`answer ${WHY}`), { text: 'TYPED', design: '' });
        assert.deepEqual(earlier().toSorted(), ['ATTEMPT\n\n## Who\n\nREPLY', 'READ', 'SECOND', 'SHOWN', 'STRAY']);
        assert.equal(storage.drafts.get(PAGE).look.drafts.sum.text, '12');
        assert.equal(JSON.parse(storage.answers.get(`${WHY}/attempt`)).marking, undefined);
      });

      for (const [owner, copies] of Object.entries({
        attempt: { written: { [`${WHY}/attempt`]: attempt('MINE') } },
        page: { drafts: { [PAGE]: page('MINE') } },
      }))
        it(`give back an answer that a round has overwritten, from its ${owner}`, async () => {
          const round = JSON.stringify({ panel: { answers: { [`5/${WHY}`]: { kind: 'text', text: 'Sorry.' } } } });
          const written = { ...copies.written, [WHY]: 'Sorry.', 'interview/5': round };
          const { storage, earlier, exports } = await load({ ...copies, written });
          assert.deepEqual([storage.answers.get(WHY), earlier(), count(exports(), 'Sorry.')], ['MINE', [], 1]);
        });

      it('have one earlier version for the copies of a displaced answer, with its marks and drawing', async () => {
        const version = (value: unknown) => [{ value, changedAt: 5 }];
        const { storage, earlier } = await load({
          written: { [`${WHY}/attempt`]: attempt('NEW'), [WHY]: 'NEW', 'core/raft/question/shop': 'Now' },
          earlierVersions: {
            [`answers/${WHY}`]: version('OLD'),
            [`answers/${WHY}/attempt`]: version(attempt('OLD')),
            [`drafts/${PAGE}`]: version(page('OLD')),
            'answers/core/raft/question/shop': version('Then'),
            'answers/core/raft/question/shop/design': version('a --> b'),
          },
        });
        assert.deepEqual(earlier().toSorted(), ['OLD', 'Then\n\n## design\n\na --> b']);
        await restoreVersion(
          storage,
          listVersions(storage).find(({ key }) => key === WHY),
        );
        const { marking } = JSON.parse(storage.answers.get(`${WHY}/attempt`));
        assert.deepEqual([storage.answers.get(WHY), marking], ['OLD', { covered: [0] }]);
      });
    });

  it('count as one text in an import', async () => {
    const { imports, earlier } = computer();
    await imports(timed(handedIn('OLD'), 10));
    assert.deepEqual([await imports(timed(handedIn('NEW'), 20)), earlier()], [{ replaced: 1 }, ['OLD']]);
  });

  it('stay deleted if they were deleted or finished then', async () => {
    const { imports } = await WAYS['on a computer']({
      written: { 'experience/story/1': '' },
      drafts: { 'interview x': { finished: {} } },
    });
    const before = { written: { 'experience/story/1': '{"texts":{"a":"A"}}' }, drafts: { 'interview x': { a: 'A' } } };
    assert.deepEqual(await imports(timed(before, 9)), { deletedHere: 2 });
  });
});

const [ATTEMPT, DESIGN] = [`${WHY}/attempt`, `${WHY}/design`];

const attemptWith = (text?: string, rubric = [1]): string =>
  JSON.stringify({ at: 7, answer: { kind: 'text', text }, rubric, replies: {} });
const [MARKED, BARE] = [attemptWith(), attemptWith(undefined, [])];

/** Migrates twice, because the second time must change nothing. @param entries a kind, a key, a value and a time each */
async function migrate(...entries: [string, string, unknown, number?][]) {
  const stores = createTimedStores();
  for (const [kind, ...entry] of entries) await stores[kind].update(...entry);
  const read = () => ['answers', 'drafts', 'earlierVersions', 'deletions'].map((kind) => contentsOf(stores[kind]));
  await migrateTexts(stores);
  const [answers, drafts, versions, deletions] = read();
  await migrateTexts(stores);
  assert.deepEqual(read(), [answers, drafts, versions, deletions]);
  return {
    stores,
    answers,
    drafts,
    versions: Object.fromEntries(Object.entries(versions).map(([id, [all]]) => [id, all])),
  };
}

describe('an answer that 0.11.0 has stored in its attempt, too', () => {
  const withAnswer = (text: string | undefined, changedAt: number, ...others) =>
    migrate(['answers', WHY, text, changedAt], ['answers', ATTEMPT, attemptWith('Tried'), 5], ...others);
  const ATTEMPTED = { [WHY]: ['Tried', 5], [ATTEMPT]: [MARKED, 5] };

  it('keeps its marks if both are the same, or if only the attempt has it', async () => {
    assert.deepEqual((await withAnswer('Tried', 9)).answers, { ...ATTEMPTED, [WHY]: ['Tried', 9] });
    assert.deepEqual((await withAnswer(undefined, 9)).answers, ATTEMPTED);
  });

  it('is the later one if they differ, and the other becomes an earlier version', async () => {
    const [earlier, later] = [await withAnswer('Written', 4), await withAnswer('Written', 5)];
    assert.deepEqual(
      [earlier.answers, earlier.versions],
      [ATTEMPTED, { [`answers/${WHY}`]: [{ value: 'Written', changedAt: 4 }] }],
    );
    assert.deepEqual(later.answers, { [WHY]: ['Written', 5], [ATTEMPT]: [BARE, 5] });
    assert.deepEqual(later.versions, {
      [`answers/${WHY}`]: [{ value: 'Tried', attached: { attempt: MARKED }, changedAt: 5 }],
    });
  });

  it("replaces a later one that is only a round's copy, whether that round is finished or not", async () => {
    const panel = { answers: { '5/core/raft/question/other': {}, [`5/${WHY}`]: { text: 'Copied' } } };
    for (const round of [
      ['answers', 'interview/5', JSON.stringify({ panel })],
      ['drafts', 'interview {}', { saved: panel }],
    ]) {
      const { answers, versions } = await withAnswer('Copied', 9, round);
      assert.deepEqual([answers[WHY], versions], [['Tried', 5], {}]);
      assert.deepEqual((await withAnswer('Own', 9, round)).answers[WHY], ['Own', 9]);
    }
  });
});

describe("the earlier versions of an answer's attachments", () => {
  it("become the answer's, a drawing with the text that was written within five seconds, or else the current one", async () => {
    const { versions } = await migrate(
      ['answers', WHY, 'Current', 1],
      ['earlierVersions', `answers/${WHY}`, [{ value: 'Old', changedAt: 10_000 }]],
      [
        'earlierVersions',
        `answers/${DESIGN}`,
        [
          { value: 'Near', changedAt: 14_999 },
          { value: 'Far', changedAt: 5_000 },
        ],
      ],
      ['earlierVersions', `answers/${ATTEMPT}`, [{ value: attemptWith('Tried'), changedAt: 2 }]],
    );
    assert.deepEqual(versions, {
      [`answers/${WHY}`]: [
        { value: 'Old', attached: { design: 'Near' }, changedAt: 14_999 },
        { value: 'Current', attached: { design: 'Far' }, changedAt: 5_000 },
        { value: 'Tried', attached: { attempt: MARKED }, changedAt: 2 },
      ],
    });
  });
});

describe('a page of questions that 0.11.0 has stored', () => {
  const shown = { saved: { questionId: 'why', answer: { kind: 'text', text: 'Shown' } } };
  const migrated = {
    saved: { questionId: 'why', answer: { kind: 'text', digest: digestOfAnswer({ text: 'Shown' }) } },
  };
  const SHOWN = { [`answers/${WHY}`]: [{ value: 'Shown', changedAt: 3 }] };

  it('hands its answer to its question, and keeps its time', async () => {
    const { answers, drafts } = await migrate(['drafts', PAGE, shown, 3], ['drafts', 'drill {}', shown, 4]);
    assert.deepEqual([answers, drafts], [{ [WHY]: ['Shown', 3] }, { [PAGE]: [migrated, 3], 'drill {}': [shown, 4] }]);
  });

  it('leaves only an earlier version if it was finished, or is an earlier version itself', async () => {
    const finished = await migrate(['drafts', PAGE, { finished: shown }, 3]);
    assert.deepEqual(
      [finished.answers, finished.drafts[PAGE], finished.versions],
      [{}, [{ finished: migrated }, 3], SHOWN],
    );
    const earlier = await migrate(['earlierVersions', `drafts/${PAGE}`, [{ value: shown, changedAt: 3 }]]);
    assert.deepEqual([earlier.answers, earlier.versions], [{}, SHOWN]);
  });

  it("fails if its answer can't be stored, also if it was finished", async () => {
    for (const value of [shown, { finished: shown }]) {
      const stores = createTimedStores();
      await stores.drafts.update(PAGE, value);
      stores.answers.update = stores.earlierVersions.update = () => Promise.reject(new Error('The disk is full.'));
      await assert.rejects(migrateTexts(stores), /The disk is full/u);
    }
  });

  it('hands over a draft only for a question that has a written answer', async () => {
    const look = { drafts: { why: { text: 'Half' }, how: { text: 'Stays' } } };
    const { drafts } = await migrate(['answers', WHY, 'Whole', 1], ['drafts', PAGE, { look }, 3]);
    assert.deepEqual(
      [drafts[`answer ${WHY}`], drafts[PAGE][0].look.drafts.how],
      [[{ text: 'Half', design: '' }, 3], { text: 'Stays' }],
    );
  });
});

describe('a deletion that 0.11.0 has not recorded', () => {
  it('is recorded for finished work, with its time', async () => {
    const { stores } = await migrate(
      ['drafts', 'a', { finished: {} }, 3],
      ['drafts', 'b', {}, 4],
      ['answers', 'c', 'Words', 5],
    );
    assert.deepEqual(
      [deletionOf(stores, { kind: 'drafts', key: 'a' }), stores.deletions.keys().length],
      [{ at: 3, versions: [] }, 1],
    );
  });

  it('is recorded for an emptied answer, but not for a damaged one', async () => {
    const stores = createTimedStores();
    const keys = ['emptied', 'damaged', DESIGN];
    for (const key of keys) await stores.answers.update(key, '', 3);
    Object.assign(stores.answers, {
      get: () => undefined,
      damagedText: (key) => (key === 'damaged' ? '{' : undefined),
    });
    await migrateTexts(stores);
    assert.deepEqual(
      keys.map((key) => deletionOf(stores, { kind: 'answers', key }).at),
      [3, undefined, undefined],
    );
  });
});
