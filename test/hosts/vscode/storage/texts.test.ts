import assert from 'node:assert/strict';
import {
  digestOfAnswer,
  draftKeyOf,
  idOfText,
  listTexts,
  ownerOf,
  parseTextId,
  questionOf,
  readText,
  writeText,
} from '#hosts/vscode/storage/texts.ts';
import { contentsOf, createTimedStores } from './in-memory.ts';

const WHY = 'core/raft/question/why';
const answer = (key: string) => ({ kind: 'answers', key });
const draft = (key: string) => ({ kind: 'drafts', key });

describe('a text', () => {
  it('belongs to a question if it is its answer or its draft', () => {
    assert.deepEqual([answer(WHY), draft(draftKeyOf(WHY))].map(questionOf), [WHY, WHY]);
    for (const other of [draft(WHY), answer('interview/5'), answer(`example/${WHY}`)])
      assert.equal(questionOf(other), undefined);
  });

  it("owns its answer's attempt and drawing", () => {
    for (const name of ['attempt', 'design']) assert.deepEqual(ownerOf(answer(`${WHY}/${name}`)), answer(WHY));
    for (const own of [answer(`${WHY}/1`), answer('core/raft/question/design'), draft(`${WHY}/design`)])
      assert.deepEqual(ownerOf(own), own);
  });

  it('is found again by its id', () => {
    for (const text of [answer('drafts/a'), draft('a')]) assert.deepEqual(parseTextId(idOfText(text)), text);
    assert.equal(parseTextId('answersOfOthers/a'), undefined);
  });

  it('is listed once, whichever side has its value, an attachment or an earlier version', async () => {
    const [one, other] = [createTimedStores(), createTimedStores()];
    await one.answers.update(`${WHY}/design`, 'flowchart');
    await one.drafts.update(WHY, {});
    await other.answers.update(WHY, 'Because.');
    for (const id of ['drafts/page', 'unknown/page']) await other.earlierVersions.update(id, []);
    assert.deepEqual(listTexts(one, other), [answer(WHY), draft(WHY), draft('page')]);
  });

  it('is as old as its latest part, and may have nothing but a drawing', async () => {
    const stores = createTimedStores();
    assert.equal(readText(stores, answer(WHY)), undefined);
    await stores.answers.update(`${WHY}/design`, 'flowchart', 2);
    const drawn = { ...answer(WHY), value: undefined, attached: { design: 'flowchart' }, changedAt: 2 };
    assert.deepEqual(readText(stores, answer(WHY)), drawn);
    for (const [changedAt, latest] of [
      [1, 2],
      [3, 3],
    ]) {
      await stores.answers.update(WHY, 'Because.', changedAt);
      assert.deepEqual(readText(stores, answer(WHY)), { ...drawn, value: 'Because.', changedAt: latest });
    }
  });

  it('has attachments only as the answer to a question', async () => {
    const stores = createTimedStores();
    for (const text of [answer('interview/5'), draft(draftKeyOf(WHY))]) {
      for (const key of [text.key, `${text.key}/design`]) await stores[text.kind].update(key, 'Words', 1);
      assert.deepEqual(readText(stores, text), { ...text, value: 'Words', changedAt: 1 });
    }
  });

  it('is replaced and removed as a whole', async () => {
    const stores = createTimedStores();
    await writeText(stores, { ...answer(WHY), value: 'First', attached: { attempt: '{}', design: 'A' } }, 1);
    await writeText(stores, { ...answer(WHY), value: 'Second', attached: { design: 'B' } }, 2);
    assert.deepEqual(contentsOf(stores.answers), { [WHY]: ['Second', 2], [`${WHY}/design`]: ['B', 2] });
    await writeText(stores, answer(WHY));
    assert.deepEqual(stores.answers.keys(), []);
    await writeText({ answers: { ...stores.answers, update: assert.fail } }, answer(WHY));
  });

  it('has a digest that changes with its words and its drawing', () => {
    const digests = [{ text: 'A' }, { text: 'A', design: '' }, { text: 'B' }, { text: 'A', design: 'C' }].map(
      digestOfAnswer,
    );
    assert.deepEqual(
      digests.map((each) => digests.indexOf(each)),
      [0, 0, 2, 3],
    );
  });
});
