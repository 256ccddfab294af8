import assert from 'node:assert/strict';
import { listChanges } from '../../../../src/course/interview/talk/changes.ts';

const SIGNS = { added: '+', removed: '-' };
const changesOf = (before, after) =>
  listChanges(
    before,
    after.split('\n').map((text) => ({ text, quote: '' })),
  ).map(({ text, change }) => `${SIGNS[change] ?? ''}${text}`);

describe('the changes of a fix', () => {
  it('are its new and its removed lines, under the heading of their operation alone', () =>
    assert.deepEqual(changesOf('book:\n  a\n\npay:\n  b\n  c\nend:\n  e', 'book:\n  a\npay:\n  b\n  d\nend:\n  e'), [
      'pay:',
      '-  c',
      '+  d',
    ]));

  it('show a statement that has moved', () => assert.equal(changesOf('pay:\n  a\n  b', 'pay:\n  b\n  a').length, 3));
});
