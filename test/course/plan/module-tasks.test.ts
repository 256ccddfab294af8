import assert from 'node:assert/strict';
import { listModuleTasks } from '#course/plan/module-tasks.ts';
import { buildPlan } from '#course/plan/plan.ts';
import { experimentKey } from '#course/progress/experiments.ts';
import { recordSolutionRead } from '#course/progress/open-answers.ts';
import { lessonKey, NO_PROGRESS, questionKey, setItemDone } from '#course/progress/progress.ts';
import { noon } from '../practice/topics.ts';
import { finish, PACKS, setUp } from './two-packs.ts';

const [basics, further] = PACKS[0].modules;
const [, queues, caches] = basics.topics;
const idsIn = (module, path, progress = NO_PROGRESS, packs = PACKS) =>
  listModuleTasks(module, { path }, progress, packs).map(({ id }) => id);

describe("the tasks that a module's bar counts", () => {
  const start = setUp({ rounds: ['design', 'behavioral'] });
  const { path } = buildPlan({ progress: start, past: [] }, PACKS, noon);
  const modules = PACKS.flatMap((pack) => pack.modules);

  it("are the path's tasks apart from the check and the rounds, each in one module", () => {
    const counted = path.filter(({ kind }) => !['check', 'mock', 'story', 'behavioral'].includes(kind));
    assert.deepEqual(
      modules.flatMap((module) => idsIn(module, path)).toSorted(),
      counted.map(({ id }) => id).toSorted(),
    );
  });

  it('are the same once they are done, and stay when the path no longer has them', () => {
    const progress = path
      .filter(({ kind }) => !['check', 'mock'].includes(kind))
      .reduce((before, task) => finish(before, task, noon), start);
    const count = (...given): number[] => [basics, further].map((module) => idsIn(module, ...given).length);
    assert.deepEqual(count(path, progress), count(path));
    assert.deepEqual(idsIn(further, [], progress).toSorted(), idsIn(further, path).toSorted());
  });

  it("have an exercise's second half alone, and a coding round with its topic", () => {
    const items = [{ kind: 'exercise', packId: 'core', topicId: 'queues', itemId: 'timed' }];
    const halves = ['first', 'second'].map((half) => ({ id: half, kind: 'build', topic: queues, items, half }));
    const round = { id: 'round', kind: 'coding', items };
    assert.deepEqual(
      [idsIn(basics, halves), idsIn(basics, [round]), idsIn(further, [round])],
      [['second'], ['round'], []],
    );
  });

  it('have what was finished beside the plan, in its own module', () => {
    const [designs] = further.topics.slice(-1);
    const read = setItemDone(NO_PROGRESS, lessonKey(caches), true, 1);
    const progress = recordSolutionRead(read, questionKey(designs, designs.questions[2]), 1);
    assert.deepEqual(
      modules.map((module) => idsIn(module, [], progress)),
      [['core/caches/lesson/lesson'], ['solution/core/designs/d2'], [], []],
    );
  });

  it("have an experiment with the topic that names it, or else with its simulator's first", () => {
    const simulators = ['broker', 'cache'].map((id) => ({
      packId: 'core',
      id,
      title: id,
      next: [{ topicId: 'paxos' }],
    }));
    const handsOn = [
      ['queues', 'crash'],
      ['loop', 'pause'],
    ].map(([topicId, id]) => ({ topicId, experiment: { simulator: 'broker', id, title: id } }));
    const packs = [{ ...PACKS[0], simulators, handsOn: [{ topicId: 'caches', itemId: 'riddle' }, ...handsOn] }];
    const progress = [
      [0, 'pause'],
      [0, 'unnamed'],
      [1, 'pause'],
    ].reduce((before, [index, id]) => setItemDone(before, experimentKey(simulators[index], id), true, 1), NO_PROGRESS);
    assert.deepEqual(
      [basics, further]
        .flatMap((module) => listModuleTasks(module, { path: [] }, progress, packs))
        .map(({ topic, experiment }) => [topic.topicId, experiment]),
      [
        ['queues', { simulator: 'broker', id: 'unnamed', title: 'broker' }],
        ['loop', handsOn[1].experiment],
        ['paxos', { simulator: 'cache', id: 'pause', title: 'cache' }],
      ],
    );
  });
});
