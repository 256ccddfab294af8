import assert from 'node:assert/strict';
import {
  findQuestion,
  isComplete,
  isEmpty,
  principlesOf,
  STAR,
  storiesShowing,
  titleOf,
} from '#course/experience/stories.ts';
import { STORY } from './invented.ts';

const storyWith = (texts: object, principles: string[] = []) => ({ texts: { ...STORY, ...texts }, principles });

describe('a story', () => {
  for (const { id } of STAR)
    it(`is complete only if its ${id} has words, and no blank`, () =>
      assert.deepEqual(
        ['It took [two] days?', ' ', 'It took [How long?] days.'].map((text) => isComplete(storyWith({ [id]: text }))),
        [true, false, false],
      ));

  it('is empty until any field has a word', () =>
    assert.deepEqual(
      [{}, { title: ' ' }, { title: ' ', task: 'A' }].map((texts) => isEmpty({ texts })),
      [true, true, false],
    ));

  it('has a title even if it was given none', () =>
    assert.deepEqual(
      [' Outage ', ' '].map((title) => titleOf(storyWith({ title }))),
      ['Outage', 'Untitled story'],
    ));

  it('shows each of its principles once it is complete', () => {
    const stories = [
      storyWith({}, ['a', 'b']),
      storyWith({ task: '' }, ['b']),
      storyWith({}, ['a']),
      storyWith({}, ['b']),
    ];
    assert.deepEqual(storiesShowing({ id: 'b' }, stories), [stories[0], stories[3]]);
  });

  it("answers the question for which it was begun while it has that principle, and else its first principle's first", () => {
    const principles = [...'abc'].map((id) => ({ id, questions: [1, 2].map((number) => ({ ask: `${id}${number}` })) }));
    const askOf = (tags: string, question?: string) =>
      findQuestion({ principles: [...tags], question }, principles)?.ask;
    assert.deepEqual([askOf('ba', 'a2'), askOf('ba', 'c2'), askOf('xba'), askOf('x')], ['a2', 'b1', 'b1', undefined]);
  });
});

describe('the principles of several packs', () => {
  it('keep their pack and their company', () => {
    const packOf = (packId: string, company?: string) => ({
      packId,
      interview: { behavioral: { company, principles: [{ id: 'trust' }] } },
    });
    assert.deepEqual(principlesOf([packOf('one', 'Acme'), { packId: 'plain' }, packOf('two')]), [
      { id: 'one/trust', company: 'Acme' },
      { id: 'two/trust', company: undefined },
    ]);
  });
});
