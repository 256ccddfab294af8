import assert from 'node:assert/strict';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { buildCoursePlan } from '#course/plan/course-plan.ts';
import { addDrills, buildPlannedDrill, listDrillTasks } from '#course/plan/drills.ts';
import { buildInterviewPlan } from '#course/plan/interview-plan.ts';
import { listSkipKeys } from '#course/plan/task.ts';
import { drillKey } from '#course/progress/design-drills.ts';
import { recordSkips } from '#course/progress/path.ts';
import { withDailyMinutes, withGoal } from '#course/progress/preparation.ts';
import { recordAnswer, NO_PROGRESS, withInterview } from '#course/progress/progress.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, mockWith, noon } from '../practice/topics.ts';
import { PACKS } from './two-packs.ts';

describe('the design drills of a plan', () => {
  const dated = withInterview(NO_PROGRESS, '2026-01-26', noon - 1);
  const startFor = (...rounds) =>
    withDailyMinutes(withGoal(dated, { level: 'senior', rounds, company: 'Amazon' }, 1), 60, 1);
  const start = startFor('design', 'behavioral');
  let packs;
  before(async () => void (packs = [await corePack()]));
  const drillsIn = ({ days, path }) =>
    days.map((tasks) => tasks.find((task) => task.kind === 'drill' && !path.includes(task)));
  /** The plan on the third day, whose stories leave time for a drill. */
  const planOf = (progress, today, past = []) => {
    const before = buildInterviewPlan({ progress: start, past: [] }, packs, noon, noon + 21 * DAY).days.slice(0, 2);
    const skipped = recordSkips(progress, before.flat().flatMap(listSkipKeys), noon);
    return buildInterviewPlan({ progress: skipped, past }, packs, noon + 2 * DAY, noon + 21 * DAY, today);
  };
  const drillsOf = (...given) => drillsIn(planOf(...given));
  /** The drills after a change, once today's list is stored. */
  const drillsAfter = (progress) =>
    drillsOf(
      progress,
      planOf(start).days[0].map(({ id }) => id),
    );
  const play = (progress, drill, right, at = noon + 2 * DAY) => recordAnswer(progress, drillKey(drill), right, at);
  const drillNamed = (id) => designDrillsOf(packs).find(({ drillId }) => drillId === id);

  it('are left out of a loop without a design round', () =>
    assert.ok(
      planOf(startFor('behavioral'))
        .days.flat()
        .every(({ kind }) => kind !== 'drill'),
    ));

  it("include a spare one, which is ticked only when it's played, and stays for the day", () => {
    const [today] = drillsOf(start);
    assert.deepEqual(drillsAfter(play(start, drillNamed('huge-feed'), true))[0], today);
    assert.deepEqual(drillsAfter(play(start, today.drill, false))[0], { ...today, doneAt: noon + 2 * DAY });
  });

  it("bring a missed problem back in the spare drill's place, and change nothing else", () => {
    const [right, wrong] = [true, false].map((isRight) => planOf(play(start, drillNamed('star-posts'), isRight, noon)));
    assert.deepEqual(
      [right, wrong].map((plan) => drillsIn(plan)[0].isReturn),
      [false, true],
    );
    assert.equal(drillsIn(wrong)[0].drill.problem, 'Fan-out');
    assert.deepEqual(wrong.path, right.path);
  });

  it("put an unsolved challenge's drill first, and only once", () => {
    const drill = drillNamed('hot-entry');
    const record = {
      id: drill.challengeId,
      kind: 'load',
      title: '',
      subject: '',
      variant: 0,
      standing: 'unsolved',
      fact: '',
    };
    const challenges = [record];
    const past = [{ at: noon, kind: 'design', challenges, panel: { set: { questions: [drill] }, challenges } }];
    const [first, second] = drillsOf(start, undefined, past).filter(Boolean);
    assert.deepEqual([first.drill === drill, first.isReturn, second.drill === drill], [true, true, false]);
  });

  it("don't bring back a challenge that was skipped", () => {
    const drill = drillNamed('hot-entry');
    const scenario = [drill.topicId, drill.questionId];
    const firstAfter = (isSkipped) =>
      drillsOf(start, undefined, [mockWith([{ id: drill.challengeId, isSkipped }], { scenario })]).find(Boolean);
    assert.deepEqual([firstAfter(false).isReturn, firstAfter(true).isReturn], [true, false]);
  });

  it('drop one that is skipped, without another in its place today', () => {
    const [today] = drillsOf(start);
    const [first, ...later] = drillsAfter(recordSkips(start, today.items, noon + 2 * DAY));
    assert.equal(first, undefined);
    assert.ok(later.every((task) => task?.drill !== today.drill));
  });

  it('are only the missed ones without a date', () => {
    const ofCourse = (progress) => drillsIn(buildCoursePlan({ progress, past: [] }, packs, noon)).filter(Boolean);
    assert.deepEqual(ofCourse(NO_PROGRESS), []);
    assert.equal(ofCourse(play(NO_PROGRESS, designDrillsOf(packs)[0], false, noon - 2 * DAY)).length, 1);
  });
});

describe('a spare drill', () => {
  const packs = PACKS.slice(0, 1);
  const drills = designDrillsOf(packs);
  const [first] = drills;
  const MORNING = noon - DAY / 2;
  const played = (right: boolean, at: number, before = NO_PROGRESS) => recordAnswer(before, drillKey(first), right, at);
  /** The spare drill of each day, if the learner has skipped all but the first. */
  const spareOn = (days, progress = NO_PROGRESS): string[] => {
    const learner = { progress: recordSkips(progress, drills.slice(1).map(drillKey), 1), past: [] };
    return addDrills(days, learner, packs, noon, () => true).map(
      (tasks) => tasks.find(({ isSpare }) => isSpare)?.id.split('/')[0] ?? '-',
    );
  };

  it("is done by today's first play, as a new drill and as a returning one", () => {
    const progress = [MORNING - 1, MORNING, noon].reduce((before, at) => played(false, at, before), NO_PROGRESS);
    const tasks = listDrillTasks(progress, packs, noon).filter(({ drill }) => drill === first);
    assert.deepEqual(
      tasks.map(({ isReturn, doneAt }) => [isReturn, doneAt]),
      [
        [false, MORNING],
        [true, MORNING],
      ],
    );
  });

  it('returns two days after a miss, and three weeks after it was solved', () => {
    assert.deepEqual(spareOn([[], [], []], played(false, noon - DAY)), ['-', 'missed-drill', '-']);
    assert.deepEqual(spareOn([[], [], []], played(true, noon - 20 * DAY)), ['-', 'drill', '-']);
  });

  it('waits for the mock on its design, and for no other', () => {
    const mockOn = (questionId: string) => ({ kind: 'mock', scenario: { question: { questionId } } });
    assert.deepEqual(spareOn([[], [mockOn(first.questionId)], [mockOn('other')]]), ['-', '-', 'drill']);
  });

  it('leaves its problem to the syllabus', () =>
    assert.deepEqual(spareOn([[], [buildPlannedDrill(NO_PROGRESS, first)], []]), ['-', '-', '-']));

  it('is not offered on a day on which the learner has played another', () => {
    const after = (at: number) =>
      addDrills([[]], { progress: played(true, at), past: [] }, packs, noon, () => true)[0].length;
    assert.deepEqual([MORNING - 1, MORNING].map(after), [1, 0]);
  });
});
