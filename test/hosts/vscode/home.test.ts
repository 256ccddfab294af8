import assert from 'node:assert/strict';
import { NO_PROGRESS, recordAnswer, questionKey } from '../../../src/course/progress/progress.ts';
import { motifOf, subjectsOf } from '../../../src/hosts/vscode/home/subjects.ts';
import { corePack } from '../../course/pack/loaded.ts';
import { ASSESSMENT, load, SAMPLE } from '../../course/pack/packs.ts';
import { Learner, standingInWords } from './learner.ts';

describe('Home', () => {
  const newcomer = async () => new Learner(await load({ ...SAMPLE, ...ASSESSMENT }));
  const lines = (links) => links.map(({ label, detail, isMet }) => `${isMet ? '✓ ' : ''}${label}: ${detail}`);
  /** Returns a learner who has finished the whole course, with one wrong answer in the topic Order. */
  async function withOneMiss() {
    const learner = await newcomer();
    learner.knows = (_, { questionId }) => questionId !== 'why';
    await learner.finishDay();
    return learner;
  }

  it("ticks today's tasks, and counts the minutes that are left", async () => {
    const learner = await newcomer();
    const told = async () => {
      const { detail, rows } = (await learner.home()).today;
      return [detail, ...rows.slice(0, 2).map(({ verb, state }) => `${verb} ${state}`)];
    };
    const [before] = await told();
    // The learner takes the lesson, and then its scene.
    for (let step = 0; step < 2; step++) await learner.press((await learner.home()).today.next);
    const [after, ...rows] = await told();
    assert.deepEqual(rows, ['Learn done', 'Build next']);
    assert.ok(parseInt(after) < parseInt(before), `${before}, and then ${after}`);
  });

  it('ticks a lesson at once, although its task still has a scene', async () => {
    const learner = await newcomer();
    await learner.press((await learner.home()).today.next);
    const rows = async () =>
      (await learner.home()).today.rows.map(({ verb, label, state }) => `${verb} ${label}: ${state}`);
    const today = await rows();
    assert.deepEqual([today[0], today.at(-1)], ['Learn Clocks: next', 'Read Clocks: done']);
    learner.sleep();
    assert.equal((await rows())[0], 'Learn Clocks: next');
  });

  it("ticks an early mock instead of its topic's quiz, and counts it as the plan's next one", async () => {
    const learner = new Learner({ kind: 'loaded', pack: await corePack(), problems: [] });
    await learner.prepare(21, 60, { level: 'senior', rounds: ['design', 'project'], company: 'Amazon' });
    const cart = { packId: 'core', topicId: 'amazon-designs', questionId: 'shopping-cart' };
    await learner.mockInterview(cart);
    await learner.update((before, now) => recordAnswer(before, questionKey(cart, cart), true, now));
    const { today, standing } = await learner.home();
    assert.deepEqual(
      today.rows.flatMap(({ verb, label, state }) => (state === 'done' ? `${verb} ${label}` : [])),
      ['Mock Design a shopping cart'],
    );
    assert.match(standingInWords(standing)[1], /^System design: 1 of 4 mocks\. Last: No flaw found in one load test/);
    await learner.mockInterview(cart);
    assert.match(
      standingInWords((await learner.home()).standing)[1],
      /1 of 4 mocks.* This mock doesn't count toward your plan, because you had seen its solution that day or the day before/,
    );
  });

  it('plans today again after a reset', async () => {
    const learner = await newcomer();
    const labels = async () => (await learner.home()).today.rows.map(({ label }) => label);
    const first = await labels();
    await learner.finishDay();
    learner.sleep();
    assert.notDeepEqual(await labels(), first);
    await learner.update(() => ({ ...NO_PROGRESS }));
    assert.deepEqual(await labels(), first);
  });

  it('names the topic that the learner is in first, and not the longest', () => {
    const line = (title, minutes, isDone = false) => ({
      task: { kind: 'learn', topic: { title } },
      minutes,
      isDone,
      command: {},
    });
    const names = (...day) => subjectsOf(day).map(({ name }) => name);
    assert.deepEqual(names(line('Short', 5), line('Long', 50)), ['Short', 'Long']);
    assert.deepEqual(names(line('Short', 5, true), line('Long', 50)), ['Long', 'Short']);
  });

  it('lists the targets of the path, with checked answers apart from marked ones', async () => {
    const { targets, solved } = await (await withOneMiss()).home();
    assert.deepEqual(lines(targets), [
      'Master over 85% of each module: Basics: 1 of 2',
      'Get over 90% of questions right: 2 of 2 checked first tries in the last 30 days; not counted: 0 of 1 by your own marks',
      '✓ Solve over 80% of the exercises on your path: 1 of 1 solved',
      '✓ Score over 85% on Basics: 100% right',
    ]);
    assert.deepEqual(lines(solved), ['Counter: Exercise · Clocks']);
  });

  it('asks a candidate for no exercise that their plan leaves out', async () => {
    const learner = await newcomer();
    await learner.prepare(2, 30, { level: 'senior', rounds: ['design'], company: '' });
    const { targets, leftOut } = await learner.home();
    assert.ok(leftOut.some(({ verb }) => verb === 'Build'));
    assert.doesNotMatch(lines(targets).join(), /exercises/);
  });

  it('names a completed topic with a miss, until a later review has cleared it', async () => {
    const learner = await withOneMiss();
    const module = async () => (await learner.home()).standing.groups[0].rows[0];
    const { count, note } = await module();
    assert.deepEqual(
      [count, ...note.map(({ label, action }) => action ?? label)],
      ['2 of 2 topics', 'Revisit ', 'openQuestions sample/order/why'],
    );
    assert.deepEqual(lines((await learner.home()).mistakes)[0], 'Practice: 1 mistake to review');
    learner.knows = () => true;
    learner.sleep();
    await learner.finishDay();
    assert.deepEqual((await module()).note, []);
  });

  it('asks nobody to revisit a topic before they have read its lesson', async () => {
    const learner = await newcomer();
    learner.challenges = [{ ...learner.challenges[0], standing: 'unsolved' }];
    learner.knows = () => false;
    await learner.mockInterview({ packId: 'sample', topicId: 'order', questionId: 'shop' });
    assert.doesNotMatch(standingInWords((await learner.home()).standing).join(), /Revisit/);
  });

  it('names the gap that a mock has shown, and practices it, even without a date', async () => {
    const learner = await newcomer();
    learner.challenges = ['held', 'fixed when asked', 'fixed with a hint'].map((standing, index) => ({
      ...learner.challenges[0],
      ...{ id: `c${index}`, standing, topic: 'clocks' },
    }));
    await learner.mockInterview({ packId: 'sample', topicId: 'order', questionId: 'shop' });
    const { gap, evidence, practice } = (await learner.home()).standing;
    assert.deepEqual(
      [gap, evidence, practice.label, practice.action],
      [
        'Your biggest gap: Clocks.',
        'You missed “Peak” at the first try in the mock “Mock”.',
        'Practice Clocks',
        'openLesson sample/clocks/lesson',
      ],
    );
  });

  it('names and draws a day after its longest subject, and not after a short visit', () => {
    const line = (kind, title, minutes) => ({ task: { kind, topic: { packId: 'p', topicId: title, title } }, minutes });
    const handsOn = ['Raft', 'CAP'].map((topicId) => ({ topicId, experiment: { simulator: topicId } }));
    const simulators = [
      { id: 'Raft', motif: 'election' },
      { id: 'CAP', motif: 'partition' },
    ];
    const told = (...day) => {
      const subjects = subjectsOf(day);
      return [subjects[0].name, motifOf(subjects[0], [{ packId: 'p', handsOn, simulators }])];
    };
    assert.deepEqual(told(line('break', 'CAP', 10), line('learn', 'Raft', 9)), ['Raft', 'election']);
    assert.deepEqual(told(line('learn', 'Raft', 9), { task: { kind: 'stories' }, label: 'Stories', minutes: 30 }), [
      'Stories',
      'speech',
    ]);
  });

  it('runs nothing that it has not offered', async () =>
    assert.rejects((await newcomer()).press('resetProgress'), /Home has no such action/));
});
