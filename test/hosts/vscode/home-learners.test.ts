/** Seeded candidates use the real Home for three weeks. They work, skip days and go their own way. */
import assert from 'node:assert/strict';
import { designDrillsOf } from '../../../src/course/pack/design-drills/offered.ts';
import { isRound, sumTaskMinutes } from '../../../src/course/plan/task.ts';
import { designScenarios } from '../../../src/course/practice/interview.ts';
import { topicsOf } from '../../../src/course/practice/syllabus.ts';
import { Random } from '../../../src/engine/sim/random.ts';
import { drillListContent } from '../../../src/hosts/vscode/panels/drill-list/content.ts';
import { corePack } from '../../course/pack/loaded.ts';
import { Learner, standingInWords } from './learner.ts';

const DAYS = 21;
const GOAL = { level: 'senior', rounds: ['design', 'behavioral', 'project', 'coding'], company: 'Amazon' };

async function startLearner(minutes: number) {
  const learner = new Learner({ kind: 'loaded', pack: await corePack(), problems: [] });
  await learner.prepare(DAYS, minutes, GOAL);
  return learner;
}

const planOf = async (learner) => (await learner.plan.agenda()).plan;
const ownIdsOf = ({ days: [today], doneAhead }) => today.flatMap((task) => (doneAhead.includes(task) ? [] : task.id));

/** Asserts the rules that a coach would check, in a plan that was made this morning. */
function assertSound({ days, minutesPerDay }, where: string) {
  const placed = days.flatMap((tasks, day) => tasks.map((task) => ({ task, day })));
  for (const [day, tasks] of days.entries()) {
    const timed = tasks.filter(({ kind, minutes }) => minutes > 0 && kind !== 'page');
    assert.ok(sumTaskMinutes(tasks) <= minutesPerDay + 5 || timed.length === 1, `${where}: day ${day} is too long`);
  }
  for (const [index, { task, day }] of placed.entries()) {
    const needed =
      task.kind === 'mock'
        ? task.needs.map(({ topicId }) => topicId)
        : [task.drill?.lesson, ['coding', 'build'].includes(task.kind) && task.items[0].topicId];
    const later = placed.slice(index + 1);
    const late = later.find((each) => each.task.kind === 'learn' && needed.includes(each.task.topic.topicId));
    assert.equal(late?.task.id, undefined, `${where}: a lesson follows ${task.id}`);
    const next = isRound(task) ? later.find((each) => each.task.kind === task.kind) : undefined;
    assert.ok(!next || next.day - day >= 2, `${where}: ${next?.task.id} follows ${task.id} too soon`);
  }
}

describe('candidates with three weeks', () => {
  for (const [seed, minutes] of [60, 60, 30, 120].entries())
    it(`keep a sound plan, a fixed list for the day, and credit for all work (seed ${seed}, ${minutes} minutes)`, async () => {
      const random = Random.fromSeed(seed);
      const pick = (items) => items[random.integer(items.length)];
      const learner = await startLearner(minutes);
      learner.knows = () => random.integer(4) > 0;
      const { packs } = learner.catalog;
      const unseen = designScenarios(topicsOf(packs));
      const takeMock = async () => {
        const mocksDone = async () => (await learner.home()).standing.groups[0].rows[0].done;
        const before = await mocksDone();
        const [{ topic, question }] = unseen.splice(-1 - random.integer(5), 1);
        await learner.mockInterview({ packId: 'core', topicId: topic.topicId, questionId: question.questionId });
        assert.equal(await mocksDone(), before + 1, 'A mock on any scenario counts.');
      };
      const habits = [
        () => learner.finishDay(),
        () => learner.finishDay(),
        async () => learner.press((await learner.home()).today.next),
        () => undefined,
        () => learner.openLesson(pick(topicsOf(packs).filter(({ lesson }) => lesson))),
        () => learner.designDrills(pick(designDrillsOf(packs))),
        takeMock,
      ];
      for (let day = 1; day <= DAYS; day++) {
        const morning = await planOf(learner);
        assertSound(morning, `Day ${day}`);
        const drill = morning.days.flat().find(({ kind }) => kind === 'drill');
        const { next } = await drillListContent(learner.services).state();
        if (drill) assert.equal(next.title, drill.drill.title, `Day ${day}: the list suggests the plan's drill`);
        await pick(habits)();
        assert.deepEqual(ownIdsOf(await planOf(learner)), ownIdsOf(morning), `Day ${day}: today's list stays`);
        learner.sleep();
      }
    });

  it('stay on schedule and lose no round or visit if they keep up', async () => {
    const learner = await startLearner(60);
    const promised = (await planOf(learner)).path.filter((task) => isRound(task) || task.kind === 'break');
    const tallies = new Map();
    for (let day = 1; day <= DAYS; day++) {
      const { pace, groups } = (await learner.home()).standing;
      assert.equal(pace, "You're on schedule.", `Day ${day}`);
      for (const { title, done } of groups.flatMap(({ rows }) => rows)) {
        assert.ok(done >= (tallies.get(title.label) ?? 0), `Day ${day}: ${title.label} has lost finished work`);
        tallies.set(title.label, done);
      }
      await learner.finishDay();
      learner.sleep();
    }
    const done = (await planOf(learner)).path.flatMap(({ id, doneAt }) => (doneAt ? id : []));
    assert.deepEqual(
      promised.map(({ id }) => id).filter((id) => !done.includes(id)),
      [],
    );
  });

  it('are told how many days they are behind, and what that has cost', async () => {
    const learner = await startLearner(60);
    assert.deepEqual((await learner.home()).dropped, []);
    for (const works of [true, true, false, false, false, true]) {
      if (works) await learner.finishDay();
      learner.sleep();
    }
    const { standing, dropped, leftOut } = await learner.home();
    assert.match(standingInWords(standing)[0], /^You're about 3 days behind\..* the plan has dropped .*“.+”/);
    assert.equal(standing.dropped[1].action, dropped[0].action);
    assert.ok(!leftOut.some(({ action }) => action === dropped[0].action));
  });

  it('see the same totals while they fall behind', async () => {
    const learner = await startLearner(60);
    const rows = async () => (await learner.home()).standing.groups.flatMap((group) => group.rows);
    const totals = async () => (await rows()).map(({ title, of }) => `${title.label}: ${of}`);
    const first = await totals();
    for (let day = 2; day <= 15; day++) {
      learner.sleep();
      assert.deepEqual(await totals(), first, `Day ${day}`);
    }
    assert.ok((await rows()).some(({ note }) => note[0]?.label === 'Dropped: '));
  });
});
