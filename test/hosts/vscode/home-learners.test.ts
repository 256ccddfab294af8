/** Seeded candidates use the real Home for three weeks. They work, skip days and go their own way. */
import assert from 'node:assert/strict';
import { pastInterviews } from '../../../src/course/interview/past.ts';
import { DESIGN_DRILL_MINUTES } from '../../../src/course/pack/design-drills/drill.ts';
import { designDrillsOf } from '../../../src/course/pack/design-drills/offered.ts';
import { plannedMinutes } from '../../../src/course/plan/calendar.ts';
import { buildPlan } from '../../../src/course/plan/plan.ts';
import { reviewMinutes } from '../../../src/course/plan/review.ts';
import { isDone, isRound, isStudy, isSkipped, sumTaskMinutes } from '../../../src/course/plan/task.ts';
import { designScenarios } from '../../../src/course/practice/interview.ts';
import { topicsOf } from '../../../src/course/practice/syllabus.ts';
import { isGap } from '../../../src/course/progress/weaknesses.ts';
import { Random } from '../../../src/engine/sim/random.ts';
import { shortTitle } from '../../../src/hosts/vscode/course/plan-lines.ts';
import { drillListContent } from '../../../src/hosts/vscode/panels/drill-list/content.ts';
import { treeItem } from '../../../src/hosts/vscode/tree/items.ts';
import { rootNodes } from '../../../src/hosts/vscode/tree/nodes.ts';
import { corePack } from '../../course/pack/loaded.ts';
import { inOneSentence, Learner } from './learner.ts';

const DAYS = 21;
const GOAL = { level: 'senior', rounds: ['design', 'behavioral', 'project', 'coding'], company: 'Amazon' };

async function startLearner(minutes: number) {
  const learner = new Learner({ kind: 'loaded', pack: await corePack(), problems: [] });
  await learner.prepare(DAYS, minutes, GOAL);
  return learner;
}

const planOf = async (learner) => (await learner.plan.agenda()).plan;
/** The plan from which this morning's list was chosen. Home shows the one that is then built around that list. */
function draftOf({ services: { progress, written }, catalog, now }) {
  const { current, missed } = progress;
  const learner = { progress: current, past: pastInterviews(written.all), written: written.all, missed };
  return buildPlan(learner, catalog.packs, now);
}
async function rowsOf(learner) {
  const { standing } = await learner.home();
  return standing ? [...standing.rows, ...standing.folded.rows] : [];
}
const ownIdsOf = ({ days: [today], doneAhead }) => today.flatMap((task) => (doneAhead.includes(task) ? [] : task.id));

/**
 * Asserts the rules that a coach would check, in a plan that was made this morning.
 * @param firstOpenDay 1 if today's list is fixed. Like finished work, it then mustn't keep a lesson out of the plan.
 */
function assertSound({ days, minutesPerDay }, firstOpenDay: number, where: string) {
  const placed = days.flatMap((tasks, day) => tasks.map((task) => ({ task, day })));
  for (const [day, tasks] of days.entries()) {
    const timed = tasks.filter(({ kind, minutes }) => minutes > 0 && kind !== 'page' && kind !== 'revisit');
    assert.ok(sumTaskMinutes(tasks) <= minutesPerDay || timed.length === 1, `${where}: day ${day} is too long`);
  }
  for (const [index, { task, day }] of placed.entries()) {
    const needed =
      task.kind === 'learn' || task.doneAt || day < firstOpenDay
        ? undefined
        : (task.drill?.lesson ?? (task.topic ?? task.items?.[0])?.topicId);
    const later = placed.slice(index + 1);
    const late = later.find((each) => each.task.kind === 'learn' && each.task.topic.topicId === needed);
    assert.equal(late?.task.id, undefined, `${where}: a lesson follows ${task.id}`);
    const next = isRound(task) ? later.find((each) => each.task.kind === task.kind) : undefined;
    assert.ok(!next || next.day - day >= 2, `${where}: ${next?.task.id} follows ${task.id} too soon`);
  }
}

/** A visit could have waited if the lesson would fit on its day, and no lesson on a bigger weakness is still ahead. */
function assertMissesFirst({ days, leftOut, weaknesses, minutesPerDay }, where: string) {
  const weak = weaknesses.flatMap(({ topic }) => topic ?? []);
  const taught = days.flat().flatMap(({ kind, topic }) => (kind === 'learn' ? topic : []));
  const isVisit = ({ kind, topic }) => topic && kind !== 'revisit' && !weak.includes(topic) && !taught.includes(topic);
  const room = plannedMinutes(minutesPerDay) - reviewMinutes(minutesPerDay) - DESIGN_DRILL_MINUTES;
  let earliest = 0;
  for (const topic of weak) {
    const isLesson = (task) => task.kind === 'learn' && task.topic === topic && !isDone(task);
    const lesson = [...days.flat(), ...leftOut].find(isLesson);
    if (!lesson) continue;
    const day = days.findIndex((tasks) => tasks.some(isLesson));
    for (const tasks of days.slice(earliest, day)) {
      const visit = tasks.find((task) => isVisit(task) && task.kind !== 'say');
      const others = tasks.filter((task) => !isVisit(task) && !['review', 'drill'].includes(task.kind));
      assert.ok(!visit || sumTaskMinutes([...others, lesson]) > room, `${where}: ${visit?.id} precedes ${lesson.id}`);
    }
    earliest = Math.max(earliest, day);
  }
}

/** Asserts that each task of the first plan is done, planned, or listed under a pace that says so. */
async function assertNothingHidden(learner, first, where: string) {
  const [{ plan, scope }, home] = [await learner.plan.agenda(), await learner.home()];
  const known = [...scope.counted.filter(isDone), ...plan.days.flat(), ...scope.dropped].map(({ id }) => id);
  // Finishing a lesson skips its scenes.
  const open = first.filter((task) => !isSkipped(learner.progress.current, task));
  assert.deepEqual(
    open.flatMap(({ id }) => (known.includes(id) ? [] : id)),
    [],
    `${where}: tasks have vanished`,
  );
  const lessons = home.dropped.filter(({ label }) => label.includes(' the lesson')).length;
  const pace = home.standing?.pace ?? '';
  assert.equal(pace.includes(', without '), scope.dropped.length > 0, `${where}: ${pace}`);
  assert.equal(Number(/without (\d+) lesson/.exec(pace)?.[1] ?? 0), lessons, `${where}: ${pace}`);
}

/** Asserts that the tree, Whole plan and a topic's summary agree with Home. */
async function assertAgreement(learner, where: string) {
  const { vscode, catalog, progress } = learner;
  const [{ today, targets }, rows, next] = [await learner.home(), await rowsOf(learner), await learner.next.inTree()];
  const tree = rootNodes(catalog).map((node) => treeItem(vscode, node, progress.current, next));
  for (const module of catalog.packs[0].modules) {
    const elsewhere = [tree.find(({ label }) => label === module.title).description, targets[0].detail];
    assert.doesNotMatch(elsewhere.join(), /\d/, `${where}: ${module.title} has a second count`);
    const row = rows.find(({ title }) => title.label === module.title);
    if (!row) continue;
    const { settled } = (await learner.plan.agenda()).scope;
    const tasks = settled.filter((task) => isStudy(task) && module.topics.includes(task.topic));
    assert.deepEqual([row.done, row.of], [tasks.filter(({ doneAt }) => doneAt).length, tasks.length], where);
  }
  const action = today.next ?? today.more;
  if (action && !next.isOnHome)
    assert.ok(action.includes(`${next.item.packId}/${next.item.topicId}`), `${where}: the tree doesn't mark ${action}`);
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
        const mocksDone = async () => (await learner.home()).standing?.rows[0].done ?? 0;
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
      const { path: first } = await planOf(learner);
      const totals = async () => (await rowsOf(learner)).map(({ title, of }) => `${title.label}: ${of}`);
      let evening = [];
      for (let day = 1; day <= DAYS; day++) {
        const morning = await planOf(learner);
        assertSound(draftOf(learner), 0, `Day ${day}, as drafted`);
        assertSound(morning, 1, `Day ${day}`);
        assertMissesFirst(morning, `Day ${day}`);
        await assertNothingHidden(learner, first, `Day ${day}`);
        if (evening.length > 0)
          assert.deepEqual(await totals(), evening, `Day ${day}: the totals have changed overnight`);
        const drill = morning.days.flat().find(({ kind }) => kind === 'drill');
        const { next } = await drillListContent(learner.services).state();
        if (drill) assert.equal(next.title, drill.drill.title, `Day ${day}: the list suggests the plan's drill`);
        await pick(habits)();
        assert.deepEqual(ownIdsOf(await planOf(learner)), ownIdsOf(morning), `Day ${day}: today's list stays`);
        await assertAgreement(learner, `Day ${day}`);
        evening = await totals();
        learner.sleep();
      }
    });

  it('stay on schedule and lose no round or visit if they keep up', async () => {
    const learner = await startLearner(60);
    const promised = (await planOf(learner)).path.filter((task) => isRound(task) || task.kind === 'break');
    const tallies = new Map();
    for (let day = 1; day <= DAYS; day++) {
      assert.equal((await planOf(learner)).daysBehind, 0, `Day ${day}`);
      for (const { title, done } of await rowsOf(learner)) {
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

  it('lose no round, story or visit for one lost day', async () => {
    const learner = await startLearner(60);
    for (const works of [true, true, false]) {
      if (works) await learner.finishDay();
      learner.sleep();
    }
    const { plan, scope } = await learner.plan.agenda();
    assert.equal(plan.daysBehind, 1);
    assert.deepEqual(
      scope.dropped.flatMap((task) => (isRound(task) || ['stories', 'break'].includes(task.kind) ? task.id : [])),
      [],
    );
  });

  it("aren't behind after an hour of their own mocks and drills", async () => {
    const learner = await startLearner(60);
    await learner.finishDay();
    learner.sleep();
    await learner.home();
    await learner.mockInterview({ packId: 'core', topicId: 'design-scenarios', questionId: 'chat' });
    await learner.designDrills(designDrillsOf(learner.catalog.packs).at(-1));
    learner.sleep();
    assert.match((await learner.home()).standing.pace, /^On schedule/);
  });

  it('are told how many days they are behind, and what that has cost', async () => {
    const learner = await startLearner(60);
    assert.deepEqual((await learner.home()).dropped, []);
    for (const works of [true, true, false, false, false, true]) {
      if (works) await learner.finishDay();
      learner.sleep();
    }
    const { standing, dropped, leftOut } = await learner.home();
    assert.match(standing.pace, /^About 3 days behind, without \d+ lessons/);
    assert.ok(!leftOut.some(({ action }) => action === dropped[0].action));
  });

  it('see the same totals while they fall behind', async () => {
    const learner = await startLearner(60);
    const totals = async () => (await rowsOf(learner)).map(({ title, of }) => `${title.label}: ${of}`);
    await learner.home();
    learner.sleep();
    const first = await totals();
    for (let day = 3; day <= 15; day++) {
      learner.sleep();
      assert.deepEqual(await totals(), first, `Day ${day}`);
    }
    assert.ok((await rowsOf(learner)).some(({ note }) => note[0]?.label === 'No time for the rest'));
  });
});

describe('candidates with a weakness', () => {
  for (let seed = 0; seed < 6; seed++)
    it(`have it as their gap, and on the next day's list (seed ${seed})`, async () => {
      const random = Random.fromSeed(seed);
      const pick = (items) => items[random.integer(items.length)];
      const learner = await startLearner(60);
      const { packs } = learner.catalog;
      const taught = topicsOf(packs).filter(
        ({ lesson, questions }) => lesson && questions.every(({ kind }) => kind !== 'design'),
      );
      const weak = pick(taught);
      // They also slip elsewhere, now and then.
      learner.knows = (topic) => topic.topicId !== weak.topicId && random.integer(15) > 0;
      const habits = [
        () => learner.finishDay(),
        () => learner.finishDay(),
        () => undefined,
        () => learner.openQuestions(pick(taught)),
        () => learner.designDrills(pick(designDrillsOf(packs))),
      ];
      const firstMiss = random.integer(3);
      for (let day = 0; day < 8; day++) {
        const { rows } = (await learner.home()).today;
        const first = rows.find(({ reason }) => reason.includes('on this topic'));
        if (day > firstMiss) assert.equal(first?.subject, shortTitle(weak), `Day ${day + 1}`);
        await pick(habits)();
        if (day === firstMiss) await learner.openQuestions(weak);
        const { today } = await learner.home();
        const { weaknesses } = await planOf(learner);
        const said = [inOneSentence(today.gap), ...today.rows.map(({ reason }) => reason)].join().match(/biggest gap/g);
        if (day >= firstMiss)
          assert.deepEqual(
            [weaknesses.find(isGap)?.topic.topicId, said?.length ?? 0],
            [weak.topicId, weaknesses.filter((each) => each.topic || isGap(each)).length > 1 ? 1 : 0],
            `Day ${day + 1}`,
          );
        learner.sleep();
      }
    });
});
