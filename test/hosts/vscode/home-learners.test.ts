// @tag second-half
/** Seeded candidates use the real Home for three weeks. They work, miss questions, skip days and go their own way. */
import assert from 'node:assert/strict';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { isDone, sumTaskMinutes, topicOf } from '#course/plan/task.ts';
import { designScenarios } from '#course/practice/interview.ts';
import { topicsOf } from '#course/practice/syllabus.ts';
import { Random } from '#engine/sim/random.ts';
import { shortTitle } from '#hosts/vscode/course/plan-lines.ts';
import { practiceSet } from '#hosts/vscode/panels/questions/practice-set.ts';
import { describeTask } from '#hosts/vscode/course/plan-lines.ts';
import { listFinishedRounds } from '#hosts/vscode/storage/lists.ts';
import { masteryOfNode } from '#hosts/vscode/tree/nodes.ts';
import { corePack } from '../../course/pack/loaded.ts';
import { gapInWords, Learner } from './learner.ts';

const DAYS = 21;
const GOAL = { level: 'senior', rounds: ['design', 'behavioral', 'project', 'coding'], company: 'Amazon' };

async function startLearner(minutes = 60) {
  const learner = new Learner({ kind: 'loaded', pack: await corePack(), problems: [] });
  await learner.prepare(DAYS, minutes, GOAL);
  return learner;
}

const planOf = async (learner) => (await learner.plan.agenda()).plan;
const idsOf = (tasks) => tasks.map(({ id }) => id);
/** The tasks of each day, without the routine and without what was done ahead. */
const pathByDay = ({ days, path, doneAhead }) =>
  days.map((tasks) => idsOf(tasks.filter((task) => path.includes(task) && !doneAhead.includes(task))));
const nameOf = ({ kind, label }) => `${kind}: ${label}`;

async function live(learner, ...works: boolean[]) {
  for (const isWorking of works) {
    await (isWorking ? learner.finishDay() : learner.home());
    learner.sleep();
  }
}

/** Asserts that each number on Home counts the list that it opens, and that the lists agree with each other. */
async function assertNumbers(learner, where: string) {
  const { vscode, catalog, progress, documents, now } = learner;
  const { today, daysAhead, modules, dropped, leftOut } = await learner.home();
  const plan = await planOf(learner);
  const ahead = [...today.rows, ...daysAhead.flatMap(({ rows }) => rows)].filter(({ state }) =>
    /open|next/.test(state),
  );
  for (const { title, rows } of modules)
    for (const row of rows.filter(({ state }) => state === 'open'))
      assert.ok(ahead.map(nameOf).includes(nameOf(row)), `${where}: ${title} counts ${nameOf(row)}, but no day has it`);
  for (const module of catalog.packs[0].modules) {
    const { rows = [] } = modules.find(({ title }) => title === module.title) ?? {};
    const listed = plan.days.flat().filter((task) => module.topics.includes(topicOf(task)) && !isDone(task));
    const open = rows.filter(({ state }) => state === 'open').map(nameOf);
    for (const task of listed)
      assert.ok(
        open.includes(nameOf(describeTask(vscode, progress.current, task))),
        `${where}: ${module.title} lacks ${task.id}`,
      );
  }
  const drills = ahead.filter(({ work }) => work === 'drill').map(({ label }) => label);
  assert.deepEqual(
    leftOut.filter(({ label }) => drills.includes(label)),
    [],
    `${where}: planned and left out`,
  );
  assert.equal(dropped.length, plan.dropped.length, where);
  const [, minutes] = /(\d+) min left/.exec(today.detail) ?? [];
  const open = today.rows.filter(({ state }) => /open|next/.test(state));
  if (minutes) assert.equal(Number(minutes), Math.ceil(sumTaskMinutes(open)), `${where}: ${today.detail}`);
  const retry = today.gap?.extras.find(({ label }) => label.startsWith('Retry'));
  if (!retry) return;
  const [missed, packId, topicId] = retry.action.replace('practice ', '').split('/');
  const history = { progress: progress.current, missed: progress.missed, past: listFinishedRounds(documents) };
  const { chosen } = practiceSet(vscode, catalog, history, { missed, packId, topicId }, now);
  const inTree = masteryOfNode(
    { kind: 'topic', topic: catalog.topic({ packId, topicId }).topic },
    progress.current,
  ).missed;
  const said = Number(/\d+/.exec(retry.label) ?? 1);
  assert.deepEqual([chosen.length, inTree], [said, said], `${where}: ${retry.label}`);
}

describe('candidates with three weeks', () => {
  for (const [seed, minutes] of [60, 60, 60, 30, 120].entries())
    it(`see numbers that count their lists, and lose no task unseen (seed ${seed}, ${minutes} minutes)`, async () => {
      const random = Random.fromSeed(seed);
      const pick = (items) => items[random.integer(items.length)];
      const learner = await startLearner(minutes);
      learner.knows = () => random.integer(2) > 0;
      const { packs } = learner.catalog;
      const unseen = designScenarios(topicsOf(packs));
      const change = async (rowsOf) => {
        const offered = rowsOf(await learner.home()).flatMap(({ changes }) => changes);
        if (offered.length > 0) await learner.press(pick(offered).action);
      };
      const habits = [
        () => learner.finishDay(),
        () => learner.finishDay(),
        () => learner.finishDay(),
        () => undefined,
        async () => learner.press((await learner.home()).today.next?.action ?? (await learner.home()).menu[1].action),
        () => learner.openLesson(pick(topicsOf(packs).filter(({ lesson }) => lesson))),
        () => learner.designDrills(pick(designDrillsOf(packs))),
        () => {
          const [{ topic, question }] = unseen.splice(-1 - random.integer(5), 1);
          return learner.mockInterview({ packId: 'core', topicId: topic.topicId, questionId: question.questionId });
        },
        () => change(({ today }) => [today.next ?? [], today.rows].flat()),
        () => change(({ dropped, skipped }) => [...dropped, ...skipped]),
      ];
      const promised = idsOf((await planOf(learner)).path).filter((id) => id !== 'project-rehearsal');
      for (let day = 1; day <= DAYS; day++) {
        const morning = await planOf(learner);
        await assertNumbers(learner, `Day ${day}, morning`);
        await pick(habits)();
        await assertNumbers(learner, `Day ${day}, evening`);
        const evening = await planOf(learner);
        const skipped = idsOf([...morning.skipped, ...evening.skipped]);
        const [before, after] = [morning, evening].map((plan) =>
          pathByDay(plan)[0].filter((id) => !skipped.includes(id)),
        );
        assert.deepEqual(after, before, `Day ${day}: today's list stays`);
        const known = idsOf([...evening.path, ...evening.dropped, ...evening.skipped]);
        assert.deepEqual(
          promised.filter((id) => !known.includes(id)),
          [],
          `Day ${day}: tasks have vanished`,
        );
        learner.sleep();
      }
    });

  for (const minutes of [30, 60, 90])
    it(`get each day as it was promised if they keep up, although they miss half of it (${minutes} minutes)`, async () => {
      const random = Random.fromSeed(minutes);
      const learner = await startLearner(minutes);
      learner.knows = () => random.integer(2) > 0;
      learner.challenges = [{ ...learner.challenges[0], standing: 'unsolved', topic: 'kafka' }];
      const promised = pathByDay(await planOf(learner));
      for (let day = 0; day < DAYS; day++) {
        const plan = await planOf(learner);
        // A review may have asked a question before its day.
        const done = idsOf(plan.path.filter(isDone));
        const expected = promised.slice(day).map((ids) => ids.filter((id) => !done.includes(id)));
        assert.deepEqual([pathByDay(plan), plan.isBehind, plan.dropped], [expected, false, []], `Day ${day + 1}`);
        await live(learner, true);
      }
    });

  it('are told how many missed questions their review has no time for, and get the oldest first', async () => {
    const learner = await startLearner();
    const missed = [];
    learner.knows = (_, { questionId }) => (missed.push(questionId), false);
    await live(learner, true);
    const { detail } = (await learner.home()).today.rows[0];
    assert.equal(detail, '6 more missed for later days');
    await live(learner, true, true);
    const check = missed.slice(1, 11);
    const reviewed = missed.slice(11);
    assert.equal(check.filter((id) => reviewed.includes(id)).length, 8);
  });

  it('are led on from a worked solution of today', async () => {
    const learner = await startLearner();
    const item = { kind: 'question', packId: 'core', topicId: 'design-scenarios', itemId: 'url-shortener' };
    assert.equal((await learner.next.taskWith(item)).kind, 'solution');
  });

  it('lose the least important evening to a lost day, and nothing else', async () => {
    const learner = await startLearner();
    const themes = (await planOf(learner)).themes.flat();
    await live(learner, true, true, false);
    assert.deepEqual(
      (await planOf(learner)).themes.flat(),
      themes.slice(2).filter((theme) => theme !== 'Replication and durable storage'),
    );
    assert.equal((await learner.home()).dropped[0].label, 'Replication');
  });

  it('put a dropped task back, and are told what has made room', async () => {
    const learner = await startLearner();
    await live(learner, true, true, false);
    const [wanted] = (await learner.home()).dropped;
    await learner.press(wanted.changes[0].action);
    const { daysAhead, dropped } = await learner.home();
    assert.ok(daysAhead.some(({ rows }) => rows.map(nameOf).includes(nameOf(wanted))));
    assert.ok(!dropped.map(nameOf).includes(nameOf(wanted)));
    assert.match(learner.told.at(-1), /^“Lesson: Replication” is back in your plan/);
  });

  it('keep what they have done when they change their time, and drop nothing for it', async () => {
    const learner = await startLearner();
    await live(learner, true, true, false, false);
    const done = idsOf((await planOf(learner)).path.filter(isDone));
    await learner.prepare(DAYS - 4, 120, GOAL);
    const { path, dropped, position } = await planOf(learner);
    assert.deepEqual([idsOf(path.filter(isDone)), dropped, position.current], [done, [], 5]);
  });
});

describe('candidates with a weakness', () => {
  for (let seed = 0; seed < 4; seed++)
    it(`are offered its lesson and its questions as an extra (seed ${seed})`, async () => {
      const learner = await startLearner();
      const taught = topicsOf(learner.catalog.packs).filter(
        ({ lesson, questions }) => lesson && questions.every(({ kind }) => kind !== 'design'),
      );
      const weak = taught[Random.fromSeed(seed).integer(taught.length)];
      learner.knows = () => false;
      const before = pathByDay(await planOf(learner));
      await learner.openQuestions(weak);
      const { gap } = (await learner.home()).today;
      assert.equal(gapInWords(gap), `Your biggest gap: ${shortTitle(weak)}.`);
      assert.deepEqual(
        gap.extras.map(({ action }) => action.split(' ')[0]),
        ['openLesson', 'practice'],
      );
      assert.deepEqual(pathByDay(await planOf(learner)), before);
    });
});

describe('candidates after rounds with a language model', () => {
  it('see the last verdict of each kind of round', async () => {
    const learner = await startLearner();
    for (const [kind, round, verdict] of [
      ['design', 'design', 'no hire'],
      ['behavioral', 'behavioral', 'no hire'],
      ['design', 'design', 'hire'],
      ['design', 'full', 'no hire'],
      ['project', 'project', 'hire'],
      ['behavioral', 'behavioral', undefined],
    ]) {
      const panel = { conversation: { round, feedback: verdict && { text: '', isHire: verdict === 'hire' } } };
      await learner.mockInterview({ round: kind }, { panel, challenges: undefined });
    }
    const { rounds } = await learner.home();
    assert.deepEqual(
      rounds.map(({ label, verdict, links }) => [
        label,
        verdict?.label,
        verdict?.isHire,
        links.map((link) => link.label),
      ]),
      [
        ['System design', 'No hire', false, []],
        ['Stories', 'No hire', false, ['Last review']],
        ['Your project', 'Hire', true, []],
        ['Coding', undefined, undefined, []],
      ],
    );
    await learner.press(rounds[0].verdict.action);
    assert.deepEqual(learner.opened, [
      { interview: 'design', isFull: true, past: listFinishedRounds(learner.documents)[3].at },
    ]);
  });
});
