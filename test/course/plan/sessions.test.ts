import assert from 'node:assert/strict';
import { expectText } from '#harness/expected.ts';
import { planMocks } from '#course/plan/mocks.ts';
import { listSeries } from '#course/plan/rounds.ts';
import { readPreparation } from '#course/progress/preparation.ts';
import { listSessions } from '#course/plan/sessions.ts';
import { NO_PROGRESS } from '#course/progress/progress.ts';
import { DAY, noon, topic } from '../practice/topics.ts';
import { nameTask, PACKS, setUp } from './two-packs.ts';

const GOAL = { level: 'senior', rounds: ['design'], company: '' };
const OTHER_SERIES = ['technical-round', 'coding-round', 'behavioral-round', 'project-round', 'story', 'project'];

function listTasks(kind: string, pack: object, mock = []) {
  const series = { ...Object.fromEntries(OTHER_SERIES.map((name) => [name, []])), mock };
  return listSessions(NO_PROGRESS, GOAL, [{ packId: 'core', handsOn: [], ...pack }], series, 10)
    .flatMap(({ tasks }) => tasks)
    .filter((task) => task.kind === kind);
}

describe('the sessions of a plan', () => {
  it('have no solution to the scenario of a mock, or of the dress rehearsal', () => {
    const solutions = ['shop/d0', 'shop/d1', 'shop/d2'];
    const interview = { solutions, mocks: solutions.map((scenario) => ({ scenario })) };
    const pack = { modules: [{ topics: [topic('shop', 0, 3)] }], interview };
    assert.deepEqual(
      listTasks('solution', pack, [{ id: 'mock/0', kind: 'mock' }]).map(({ scenario }) => scenario.question.questionId),
      ['d2'],
    );
  });

  it("have a module's assessment only if the interview needs one of its topics", () => {
    const modules = [topic('caching', 1), { ...topic('paxos', 1), optional: true }].map((only) => ({
      title: only.title,
      topics: [only],
      assessment: topic(`${only.topicId}-assessment`, 1),
    }));
    assert.deepEqual(
      listTasks('assessment', { modules }).map(({ module }) => module.title),
      ['caching'],
    );
  });
});

describe('the sessions for each goal', () => {
  const [core] = PACKS;
  const long = {
    theme: 'long',
    priority: 5,
    minHours: 31,
    tasks: [{ kind: 'arguments', topicId: 'queues' }],
    extras: [],
  };
  const queues = core.modules[0].topics[1];
  const argued = {
    ...queues,
    questions: [...queues.questions, { ...queues.questions.at(-2), questionId: 'proof', argument: {} }],
  };
  const modules = core.modules.with(0, { ...core.modules[0], topics: core.modules[0].topics.with(1, argued) });
  const written = { ...core, modules, syllabus: [...core.syllabus, long] };

  function* describeSessions([name, [packs, goal, hours]]) {
    const learner = { progress: setUp(goal), past: [] };
    const preparation = readPreparation(learner.progress);
    const series = listSeries(
      learner,
      preparation,
      packs,
      planMocks(learner, preparation, packs, noon, noon + 30 * DAY),
    );
    yield `\n=== ${name}`;
    for (const { priority, theme, tasks, extras = [] } of listSessions(
      learner.progress,
      preparation.goal,
      packs,
      series,
      hours,
    ))
      if (tasks.length + extras.length > 0)
        yield `${priority} ${theme}: ${[...tasks.map(nameTask), ...extras.map((task) => `(${nameTask(task)})`)].join(', ')}`;
  }

  it('have these priorities, themes, tasks and extras', () => {
    const everyRound = { rounds: ['design', 'technical', 'behavioral', 'project', 'coding'] };
    const goals = Object.entries({
      'two packs, a design round, 30 hours': [[written, PACKS[1]], { rounds: ['design'], company: '' }, 30],
      'every round at Acme, 31 hours': [[written], everyRound, 31],
      'every round, without a syllabus': [[{ ...core, syllabus: undefined }], everyRound, 30],
      'no design round': [[written], { rounds: ['technical'], company: '' }, 30],
      'a level that the first evening and a topic are not for': [
        [written],
        { rounds: ['design'], level: 'principal' },
        30,
      ],
    });
    return expectText(new URL('./sessions.txt', import.meta.url), goals.values().flatMap(describeSessions));
  });
});
