import assert from 'node:assert/strict';
import { applyEdit, newId } from '#course/experience/edit.ts';
import { PROJECT, STORY } from './invented.ts';

describe('an edit of a story or a project', () => {
  const BLANK = { at: 1, changedAt: 1, texts: {} };

  it('replaces only the fields that it names', () =>
    assert.deepEqual(
      applyEdit({ ...BLANK, marks: ['a'], texts: { title: 'A', task: 'B' } }, { texts: { task: 'C' } }, 2),
      {
        at: 1,
        changedAt: 2,
        marks: ['a'],
        texts: { title: 'A', task: 'C' },
      },
    ));

  for (const [name, texts, field] of [
    ['story', STORY, 'result'],
    ['project', PROJECT, 'story'],
  ] as const)
    it(`finishes a ${name} once, even if it's emptied and finished again`, () => {
      let work = BLANK;
      const edits = [{ ...texts, [field]: '' }, texts, texts, { [field]: '' }, texts];
      assert.deepEqual(
        edits.map((each, index) => (work = applyEdit(work, { texts: each }, 2 + index)).finishedAt),
        [undefined, 3, 3, 3, 3],
      );
    });

  it('dates work that an earlier version has finished by its last edit there', () =>
    assert.equal(applyEdit({ at: 1, changedAt: 2, texts: STORY }, { texts: { result: '' } }, 3).finishedAt, 2));
});

describe('the id of new work', () => {
  it('is the present time, or comes after every other id', () =>
    assert.deepEqual(
      [[], [4], [5], [3, 9, 7]].map((ids) => newId(ids, 5)),
      [5, 5, 6, 10],
    ));
});
