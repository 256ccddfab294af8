import assert from 'node:assert/strict';
import { compileUntrusted } from '#simulation/what-if/compose.ts';
import { writeRunSoFar } from '#simulation/what-if/so-far.ts';

const crash = (at: number, node: number, more = {}) => ({ at, ...more, action: { kind: 'crash', node } });
const SESSION = {
  type: 'raft',
  values: { nodes: 3 },
  branches: [{ schedule: [crash(1_000, 0), crash(2_000, 1), crash(2_000, 2)] }],
  branch: 0,
};
const CUT = { time: 2_000, stepsTaken: 1, actionsTaken: 2 };
const sceneOf = (changes: object) => compileUntrusted(writeRunSoFar({ ...SESSION, ...changes }, CUT).text);

describe('a run so far', () => {
  it('has its simulation, its moment and the names of its nodes', () => {
    const { text, ...others } = writeRunSoFar(SESSION, CUT);
    assert.deepEqual(others, { type: 'raft', time: 2_000, stepsTaken: 1 });
    assert.match(text, /^\/\/ The nodes: n1, n2, n3, c1.*\nscenario "So far"/u);
  });

  it('has only the actions that were taken, also within one instant', () => {
    const { schedule, until, claims } = sceneOf({});
    assert.deepEqual([schedule, until, claims], [[crash(1_000, 0), crash(2_000, 1)], 2_000, []]);
  });

  it("has the current branch's actions and parameters", () => {
    const branches = [...SESSION.branches, { values: { nodes: 4 }, schedule: [crash(500, 3, { after: 7 })] }];
    const { system, schedule } = sceneOf({ branches, branch: 1 });
    assert.deepEqual([system.parameters, schedule], [{ nodes: 4 }, [crash(500, 3, { after: 7 })]]);
  });

  it("keeps the scene's labels, but its choice of nodes only in the scene's own view", () => {
    const presentation = { view: 'cluster', nodes: [0, 1], labels: { c1: 'Ana' } };
    assert.deepEqual(
      [undefined, 'cluster', 'sequence'].map((view) => sceneOf({ presentation, view }).presentation),
      [presentation, presentation, { view: 'sequence', labels: { c1: 'Ana' } }],
    );
    assert.deepEqual(sceneOf({ view: 'sequence' }).presentation, { view: 'sequence', labels: {} });
  });
});
