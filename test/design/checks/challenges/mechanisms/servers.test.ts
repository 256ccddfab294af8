import assert from 'node:assert/strict';
import { challengeOf, PLAIN, setUp, target, traffic } from '../small.ts';

describe('the count of servers', () => {
  const load = (role, more = {}) =>
    challengeOf([{ ...target('box', [role], { rate: 50 }), ...more }], [traffic('order', 100, ['box'])]);
  const asked = (...input) => setUp(...input).questions.find(({ kind }) => kind === 'number');

  it('is asked for by the name of the box, and only a store may have shards', () =>
    assert.deepEqual(
      ['server', 'database'].map((role) => asked(load(role), PLAIN).text),
      ['How many servers of API share this load?', 'How many servers or shards of PostgreSQL share this load?'],
    ));

  it('is taken from the drawing, which is only a proposal where the size is judged', () => {
    const drawing = `${PLAIN}\n%% api: 6 servers`;
    assert.equal(asked(load('server'), drawing), undefined);
    assert.deepEqual(asked(load('server', { sized: true }), drawing).answer, { value: '6', source: 'drawing' });
  });

  it('stays open if the answer is "none"', () =>
    assert.equal(asked(load('server'), PLAIN, { answers: { 'servers api': 'none' } }).answer, undefined));
});
