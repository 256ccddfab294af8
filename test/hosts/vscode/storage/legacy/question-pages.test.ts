import assert from 'node:assert/strict';
import { keepVersion, listVersions } from '#hosts/vscode/storage/earlier-versions.ts';
import { migrateQuestionPage } from '#hosts/vscode/storage/legacy/question-pages.ts';
import { digestOfAnswer } from '#hosts/vscode/storage/texts.ts';
import { contentsOf, createTimedStores } from '../in-memory.ts';

const WHY = 'core/raft/question/why';
const ORIGIN = { subject: { packId: 'core', topicId: 'raft' }, changedAt: 3, isWritten: (key: string) => key === WHY };

describe('a page of questions with texts of its own', () => {
  let stores;
  beforeEach(() => void (stores = createTimedStores()));

  async function migrate(before: object, origin = {}) {
    const { page, stored } = migrateQuestionPage(stores, before, { ...ORIGIN, ...origin });
    await stored;
    return page;
  }
  const showing = (text: string, design?: string, questionId = 'why') => ({
    saved: { questionId, answer: { kind: 'text', text, design }, marks: [1] },
  });
  const typing = (text: string, id = 'why') => ({ look: { drafts: { [id]: { text } } } });
  const versions = () => listVersions(stores).map(({ kind, value }) => `${kind} ${value.text ?? value}`);

  for (const [subject, id] of [
    [ORIGIN.subject, 'why'],
    [{ reading: 1 }, 'core/raft/why'],
    [{ practice: 1 }, `20/${WHY}`],
  ] as const)
    it(`hands the answer to "${id}" to its question, and keeps a digest`, async () => {
      const answer = { kind: 'text', digest: digestOfAnswer({ text: 'Shown', design: 'LR' }) };
      assert.deepEqual(await migrate(showing('Shown', 'LR', id), { subject }), {
        saved: { questionId: id, answer, marks: [1] },
      });
      assert.deepEqual(contentsOf(stores.answers), { [WHY]: ['Shown', 3], [`${WHY}/design`]: ['LR', 3] });
    });

  it('stays as it is if its subject is unknown, or its answer is no text', async () => {
    const [unknown, choice] = [
      { ...showing('Shown'), ...typing('Half') },
      { saved: { questionId: 'why', answer: { kind: 'estimate', text: '12' } }, look: 1 },
    ];
    assert.deepEqual(
      [await migrate(unknown, { subject: {} }), await migrate(choice), await migrate({})],
      [unknown, choice, {}],
    );
    assert.deepEqual([stores.answers.keys(), stores.drafts.keys()], [[], []]);
  });

  it("leaves the question's own answer, beside which a different one becomes a version", async () => {
    await stores.answers.update(WHY, 'Own', 1);
    for (const text of ['Own', 'Shown']) await migrate(showing(text));
    assert.deepEqual(
      [contentsOf(stores.answers), stores.earlierVersions.get(`answers/${WHY}`)],
      [{ [WHY]: ['Own', 1] }, [{ value: 'Shown', changedAt: 3 }]],
    );
  });

  it("joins its answer to the question's own drawing", async () => {
    await stores.answers.update(`${WHY}/design`, 'Own', 1);
    await migrate(showing('Shown', 'LR'));
    assert.deepEqual([stores.answers.get(WHY), stores.answers.get(`${WHY}/design`)], ['Shown', 'Own']);
  });

  it('hands over what was typed for a written question, and keeps the rest of its layout', async () => {
    const others = { how: { text: 'Stays' }, 'why/follow-up/0': { text: '' } };
    const layoutWith = (why: object) => ({ tab: 1, drafts: { why: { ...why, caret: 2 }, ...others } });
    const page = await migrate({ look: { layout: layoutWith({ text: '', design: 'LR' }), unconfirmed: 5 } });
    assert.deepEqual(page, { look: { layout: layoutWith({ text: '', design: '' }), unconfirmed: 5 } });
    assert.deepEqual(contentsOf(stores.drafts), { [`answer ${WHY}`]: [{ text: '', design: 'LR' }, 3] });
  });

  it('drops a draft that the question has in any form, and makes a version of a second or a past one', async () => {
    await stores.answers.update(WHY, 'Whole', 1);
    await keepVersion(stores, { kind: 'answers', key: WHY, value: 'Old', changedAt: 1 });
    await migrate(typing('Past'), { isPast: true });
    for (const text of ['Whole', 'Old', 'First', 'First', 'Second']) await migrate(typing(text));
    assert.deepEqual(
      [stores.drafts.get(`answer ${WHY}`).text, versions()],
      ['First', ['drafts Past', 'drafts Second', 'answers Old']],
    );
  });

  it('keeps a reply to a follow-up only if no stored answer has it', async () => {
    await stores.answers.update(`${WHY}/attempt`, JSON.stringify({ replies: { 0: { text: 'Known' } } }), 1);
    await keepVersion(stores, { kind: 'answers', key: WHY, value: 'Old', changedAt: 1 });
    for (const text of ['Known', 'Lost']) await migrate(typing(text, 'why/follow-up/10'));
    assert.deepEqual([versions(), stores.drafts.keys()], [['answers Lost', 'answers Old'], []]);
  });
});
