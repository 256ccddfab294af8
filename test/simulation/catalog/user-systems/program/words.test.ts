import assert from 'node:assert/strict';
import { playedSimulation } from '#simulation/catalog/user-systems/program/played.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import {
  compareStates,
  describeChange,
  explainMessage,
  labelMessage,
  labelState,
} from '#simulation/catalog/user-systems/program/words.ts';

describe('the words for a program', () => {
  for (const [message, label] of [
    [{ kind: 'accept', proposal: { ballot: 13, value: 'x' } }, 'accept, proposal (ballot 13, value x)'],
    [{ type: 'vote', granted: false, for: null }, 'vote, not granted, for none'],
    [{ kind: 'append', entries: Array.from({ length: 9 }, () => ({ term: 1 })) }, 'append, entries [9 entries]'],
    [{ kind: 'snapshot', data: [...Buffer.from('{"term":1,"log":[]}')] }, 'snapshot, data [19 numbers]'],
    [{ seen: new Set([1, 2]), clock: {} }, 'seen [1, 2], clock (empty)'],
    ['ping', 'ping'],
  ] as const)
    it(`label a message as "${label}"`, () => assert.equal(labelMessage(message), label));

  it('say that a label leaves out fields', () => {
    assert.equal(labelMessage({ kind: 'a', one: 1, two: 2 }, 10), 'a, one 1, …');
  });

  it('explain a message in any spelling, unless it lacks a field of the sentence', () => {
    const words = { messages: { 'request-vote': '{sender} has {lastEntry.term}.' } };
    const explain = (message) => explainMessage(words, message, 'Ana', 'Ben');
    assert.equal(explain({ kind: 'RequestVote', last_entry: { term: 2 } }), 'Ana has 2.');
    assert.equal(explain({ kind: 'request-vote' }), undefined);
    assert.equal(explain({ kind: 'constructor' }), undefined);
  });

  it('show the listed fields in their order, or else all', () => {
    const shown = { a: 1, b: 2, c: 3, d: null, role: 'leader' };
    assert.equal(labelState({ fields: { c: '', a: '' } }, shown), 'leader, c 3, a 1');
    assert.equal(labelState({ fields: { other: '' } }, shown), 'leader, a 1, b 2, c 3');
  });

  it('tell only what has changed', () => {
    const before = { role: 'candidate', vote: 1, log: [1] };
    const tell = (changes) => describeChange(compareStates({}, before, { ...before, ...changes }));
    assert.deepEqual([{ log: [1] }, { role: 'leader' }, { vote: null }].map(tell), [
      '',
      'becomes leader',
      'sets vote to none',
    ]);
  });

  it('name the nodes to play with, and give commands to those that exist', () => {
    const commands = [1, 2].map((node) => ({ node, command: 'go', at: 5 }));
    const played = playedSimulation({ nodes: { names: ['hub'], noun: 'spoke', initial: 2 }, commands }, true);
    const values = resolveValues(played.parameters, {});
    assert.deepEqual(played.build(values).labels, { n0: 'hub', n1: 'spoke 1' });
    assert.deepEqual(played.schedule(values), [{ at: 5_000, action: { kind: 'command', node: 1, command: 'go' } }]);
  });
});
