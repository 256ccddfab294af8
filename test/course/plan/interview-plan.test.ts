import assert from 'node:assert/strict';
import type { PastInterview } from '#course/interview/past.ts';
import type { Assessment, Pack } from '#course/pack/model.ts';
import { interviewGoal, withGoal } from '#course/progress/preparation.ts';
import { buildInterviewPlan } from '#course/plan/interview-plan.ts';
import type { Task } from '#course/plan/task.ts';
import {
  recordAnswer,
  interviewDate,
  NO_PROGRESS,
  questionKey,
  withInterview,
  type Progress,
} from '#course/progress/progress.ts';
import { answering, DAY, mockWith, noon, topic } from '../practice/topics.ts';
import { merged } from '../progress/merged.ts';

const [method, a, b, c] = [topic('method', 8), topic('a', 8), topic('b', 8), topic('c', 8)];
const designs = topic('designs', 0, 3);
const assessment: Assessment = { packId: 'core', topicId: 'assessments/c', title: 'c', questions: c.questions };
const plain = {
  modules: [
    { moduleId: 'basics', title: 'basics', topics: [a, b, method, designs] },
    { moduleId: 'c', title: 'c', topics: [c], assessment },
  ],
} as unknown as Pack;
const pack: Pack = { ...plain, interview: { check: [], topics: [{ id: 'method', method: true }] } };

function named(task: Task): string {
  if (task.kind === 'mock') return task.isRehearsal ? 'rehearsal' : 'mock';
  return 'topic' in task ? task.topic.title : task.kind;
}

function plan(progress: Progress, days: number, past: readonly PastInterview[] = [], from = pack): string[][] {
  return buildInterviewPlan({ progress, past }, [from], noon, noon + days * DAY).days.map((tasks) => tasks.map(named));
}

const topicsIn = (tasks: readonly string[]) => [...new Set(tasks.filter((task) => task.length === 1))];

function pastInterview(at: number, panel: unknown): PastInterview {
  return { at, kind: 'technical', title: '', share: 0, panel };
}

describe('the plan until an interview', () => {
  it('has a review today if only a missed prediction is due', () => {
    const prediction = { questionId: 'Vote: Who wins?', kind: 'choice' };
    const progress = recordAnswer(NO_PROGRESS, questionKey(a, prediction), false, noon - 2 * DAY);
    const missed = { among: () => [{ ...a, questions: [prediction] }] };
    const [today] = buildInterviewPlan({ progress, past: [], missed }, [pack], noon, noon + 9 * DAY).days;
    assert.ok(today.some(({ kind }) => kind === 'review'));
  });

  it('has the method before the first mock interview, and ends with a rehearsal and rest, however long it is', () => {
    for (let days = 1; days <= 45; days++) {
      const all = plan(NO_PROGRESS, days);
      const tasks = all.flat();
      const first = tasks.findIndex((task) => task === 'mock' || task === 'rehearsal');
      if (days > 3) assert.ok(tasks.slice(0, first).includes('method'), `${days} days`);
      assert.deepEqual(all.at(-1)?.slice(-2), ['page', 'rest']);
      assert.equal(all.at(-1)?.includes('rehearsal'), days === 1);
      if (days > 1) assert.equal(all.at(-2)?.at(-1), 'rehearsal');
    }
  });

  it('follows the members of a pack without a syllabus, and else takes its topics in order', () => {
    const lessons = [...'vwxyz'].map((id) => ({ ...topic(id, 0), lesson: id, lessonWords: 16_000 }));
    const topicsWith = (interview, days) =>
      topicsIn(plan(NO_PROGRESS, days, [], { modules: [{ topics: [...lessons, designs] }], interview }).flat());
    const interview = {
      topics: [{ id: 'z' }, { id: 'y', method: true }, { id: 'v', company: 'Acme' }],
      warmUp: ['x'],
      mocks: [{ scenario: 'designs/d0', after: ['w'] }],
    };
    assert.deepEqual(topicsWith(undefined, 5), ['v', 'w']);
    assert.deepEqual(topicsWith(interview, 6), ['y', 'x', 'w']);
    assert.deepEqual(topicsWith(interview, 30), ['y', 'x', 'w', 'z']);
  });

  it('counts a scenario that was answered in an earlier version as a mock interview', () => {
    const first = (progress: Progress) =>
      buildInterviewPlan({ progress, past: [] }, [plain], noon, noon + 7 * DAY)
        .days.flat()
        .find(({ kind }) => kind === 'mock')?.id;
    assert.equal(first(NO_PROGRESS), 'mock/0');
    assert.equal(first(answering(designs, '+', noon - DAY)), 'mock/1');
  });

  it('names the scenario that the learner took for a finished mock', () => {
    const past = [mockWith([{}], { at: noon - DAY, scenario: ['designs', 'd1'] })];
    const { path } = buildInterviewPlan({ progress: NO_PROGRESS, past }, [plain], noon, noon + 7 * DAY);
    assert.equal(path.find(({ id }) => id === 'mock/0').scenario.question.questionId, 'd1');
  });

  describe('after a mock interview with three challenges', () => {
    /** The plan's next mock, if the learner has skipped this many of them. */
    const nextMock = (skipped: number, days: number) => {
      const challenges = [0, 1, 2].map((index) => ({ kind: 'dive', standing: 'unsolved', isSkipped: index < skipped }));
      const set = { questions: [{ packId: 'core', topicId: 'designs', questionId: 'd0' }] };
      const past = [{ ...pastInterview(noon - DAY, { set, challenges }), kind: 'design', challenges }];
      return buildInterviewPlan({ progress: NO_PROGRESS, past }, [plain], noon, noon + days * DAY)
        .days.flat()
        .find(({ kind }) => kind === 'mock')?.id;
    };

    it('ticks its first mock only if at most half of them were skipped', () =>
      assert.deepEqual([nextMock(1, 7), nextMock(2, 7)], ['mock/1', 'mock/0']));

    it('ticks its dress rehearsal by the same rule', () =>
      assert.deepEqual([nextMock(1, 1), nextMock(2, 1)], [undefined, 'rehearsal']));
  });

  it('asks for no second rehearsal, and for nothing new on the day of the interview', () => {
    assert.deepEqual(plan(answering(designs, '+', noon - DAY), 1), [['page', 'rest']]);
    assert.deepEqual(plan(NO_PROGRESS, 0), [['page']]);
  });

  it("keeps an open rehearsal on the last day's stored list, although no day is left to plan", () => {
    const learner = { progress: NO_PROGRESS, past: [] };
    const { days, path } = buildInterviewPlan(learner, [pack], noon, noon + DAY, ['rehearsal', 'page', 'rest']);
    assert.deepEqual([days[0].map(named), path.map(named)], [['rehearsal', 'page', 'rest'], ['rehearsal']]);
  });

  it('names only scenarios in which something runs', () => {
    const kinds = ['dive', 'race'];
    const questions = kinds.map((kind, index) => ({ ...designs.questions[index], challenges: [{ kind }] }));
    const mocks = ['designs/d0', 'designs/d1'].map((scenario) => ({ scenario }));
    const course = { modules: [{ topics: [{ ...designs, questions }] }], interview: { check: [], topics: [], mocks } };
    const [[rehearsal]] = buildInterviewPlan({ progress: NO_PROGRESS, past: [] }, [course], noon, noon + DAY).days;
    assert.equal(rehearsal.scenario.question.questionId, 'd1');
  });
});

describe('the goal of an interview', () => {
  const dated = withInterview(NO_PROGRESS, '2026-02-01', noon);

  it('is a design round for a senior if an earlier version has set the date', () =>
    assert.deepEqual(interviewGoal(dated), { level: 'senior', rounds: ['design'], company: '' }));

  it('is the latest of two machines, and leaves the date alone', () => {
    const goal = { level: 'mid', rounds: ['technical', 'troubleshooting'], company: 'A/B Inc.' } as const;
    const both = merged(withGoal(dated, goal, noon + 2), withGoal(dated, { ...goal, level: 'principal' }, noon + 1));
    assert.deepEqual(
      { interviewGoal: interviewGoal(both), interviewDate: interviewDate(both) },
      { interviewGoal: goal, interviewDate: '2026-02-01' },
    );
  });
});
