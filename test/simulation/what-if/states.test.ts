import assert from 'node:assert/strict';
import { describeStates, tellField } from '#simulation/what-if/states.ts';

/** @param steps for each step, the number that each node holds */
function statesOf(...steps: number[][]) {
  const nodes = steps[0].map((_, id) => ({ name: `n${id}`, kind: 'server' }));
  const definition = { describeNode: ({ held }) => ({ role: 'server', summary: `holds ${held}`, log: [] }) };
  const fields = [{ name: 'held' }, { name: 'status' }, { name: 'absent' }];
  const vocabulary = { fields, valueOf: (node, name: string) => (node.held > 0 ? node[name] : undefined) };
  const at = (step: number) => ({ nodes: steps[step].map((held, id) => ({ id, held, status: held ? 'up' : 'down' })) });
  return describeStates({ definition, system: { nodes }, vocabulary }, { at });
}

describe('the states of the nodes in a what-if', () => {
  it('are told only if they have changed since they were last told', () => {
    const tell = statesOf([1, 2], [1, 3], [0, 3]);
    assert.deepEqual(
      [0, 1, 2, 2].map((step) => tell(step)),
      [['n0 (server): holds 1', 'n1 (server): holds 2'], ['n1 (server): holds 3'], ['n0 (server, down): holds 0'], []],
    );
  });

  it('are all told at the end, with the fields that they have', () => {
    const tell = statesOf([1, 0]);
    tell(0);
    assert.deepEqual(tell(0, true), ['n0 (server): holds 1 [held = 1, status = up]', 'n1 (server, down): holds 0']);
  });

  it('are told for at most 16 nodes', () => {
    const lastLines = (count: number): string[] => statesOf(Array(count).fill(1))(0).slice(15);
    assert.deepEqual([16, 17, 20].map(lastLines), [
      ['n15 (server): holds 1'],
      ['n15 (server): holds 1', 'and 1 more node'],
      ['n15 (server): holds 1', 'and 4 more nodes'],
    ]);
  });
});

describe('a field', () => {
  it('has four decimals below 10, and none from there on', () =>
    assert.deepEqual(
      [1 / 3, 9.87654, 10.4, -10.6, 2].flatMap((value) => tellField('x', value)),
      ['x = 0.3333', 'x = 9.8765', 'x = 10', 'x = -11', 'x = 2'],
    ));

  it('is told only if its value is simple', () =>
    assert.deepEqual(
      ['a', false, null, undefined, [1]].flatMap((value) => tellField('x', value)),
      ['x = a', 'x = false'],
    ));
});
