import assert from 'node:assert/strict';
import { load, SAMPLE } from '../packs.ts';

describe('what a pack names for plans', () => {
  const loadWith = (members: object, files = {}) =>
    load({
      ...SAMPLE,
      'pack.json': JSON.stringify({ ...JSON.parse(SAMPLE['pack.json']), ...members }),
      'simulators.yaml':
        'sections: [{ title: All, simulators: [{ id: raft, title: Raft, about: Votes, presets: [a] }] }]',
      'simulators/raft/a.dsim': 'scenario "A"\nsystem raft\nexperiment failover "Replace the leader" {\n}\n',
      ...files,
    });

  it("has an experiment's title, without compiling its simulator", async () => {
    const { pack } = await loadWith({ handsOn: { clocks: 'raft/failover' } });
    const experiment = { simulator: 'sample/raft', id: 'failover', title: 'Replace the leader' };
    assert.deepEqual(pack.handsOn, [{ topicId: 'clocks', experiment }]);
  });

  it("isn't reported if it exists, and has a mistake of its own", async () => {
    const members = {
      handsOn: { clocks: 'raft/failover' },
      interview: { topics: [{ id: 'clocks', exercise: 'counter' }], warmUp: ['clocks/counter'] },
    };
    for (const file of [
      'topics/clocks/exercises/counter/exercise.json',
      'topics/clocks/topic.json',
      'simulators.yaml',
    ]) {
      const { problems } = await loadWith(members, { [file]: '{}' });
      assert.deepEqual([...new Set(problems.map((problem) => problem.file))], [file]);
    }
  });

  it("is reported if it doesn't exist", async () => {
    const { problems } = await loadWith({
      handsOn: { clocks: 'raft/split', clock: 'raft/failover' },
      interview: { topics: [{ id: 'clocks', exercise: 'timer' }], warmUp: ['clocks/counter', 'clocks/race'] },
    });
    assert.deepEqual(problems.map(({ message }) => message).sort(), [
      'There is no exercise "clocks/timer" in this pack.',
      'There is no experiment, puzzle or flow question "raft/split" in this pack.',
      'There is no topic "clock" in this pack.',
      'There is no topic, puzzle, flow question or exercise "clocks/race" in this pack.',
    ]);
  });
});
