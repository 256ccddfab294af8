/** Follows learners through small plans, as they keep up, fall behind, skip and add. */
import { listSkipKeys, withWanted } from '#course/plan/task.ts';
import { planAroundToday } from '#course/plan/today.ts';
import { countLostByWaiting } from '#course/plan/waiting.ts';
import { recordSkips } from '#course/progress/path.ts';
import { withDailyMinutes } from '#course/progress/preparation.ts';
import { NO_PROGRESS, recordAnswer } from '#course/progress/progress.ts';
import { expectText } from '#harness/expected.ts';
import { DAY, noon } from '../practice/topics.ts';
import { finish, nameTask, PACKS, setUp, WORK } from './two-packs.ts';

const ONE_PACK = PACKS.slice(0, 1);
const listOf = (tasks): string => tasks.map((task) => nameTask(task).replace('core/', '')).join(', ');

/** What a learner can do with a day's plan. */
const MOVES = {
  'does the list': (progress, { days }, at) => days[0].reduce((before, task) => finish(before, task, at), progress),
  'does one task': (progress, { days }, at) =>
    finish(
      progress,
      days[0].find(({ items }) => items),
      at,
    ),
  'works ahead': (progress, { days }, at) =>
    finish(
      progress,
      days[1].find(({ items }) => items),
      at,
    ),
  'misses its questions': (progress, { days }, at) =>
    days[0]
      .flatMap(({ items = [] }) => items.filter(({ kind }) => kind === 'question'))
      .reduce((before, key) => recordAnswer(before, key, false, at), progress),
  "skips tomorrow's last task": (progress, { days }, at) =>
    recordSkips(progress, listSkipKeys(days[1].findLast(({ isSpare }) => !isSpare)), at),
  'puts a task back': (progress, { dropped }, at) => withWanted(progress, dropped.slice(0, 1), at),
  'takes more time': (progress, { minutesPerDay }, at) => withDailyMinutes(progress, minutesPerDay + 30, at),
  'adds an exercise': (progress, { leftOut }, at) =>
    withWanted(progress, [leftOut.find(({ kind }) => kind === 'build')], at),
  'adds a task': (progress, { leftOut }, at) =>
    withWanted(progress, leftOut.filter(({ items }) => items).slice(0, 1), at),
};

function* describePlan({ position, days, themes, path, isBehind, ...lists }) {
  const done = path.filter(({ doneAt }) => doneAt !== undefined);
  yield `${position.unit} ${position.current} of ${position.total}${position.module ? ` in ${position.module.title}` : ''}, ${done.length} of ${path.length} done${isBehind ? ', behind' : ''}`;
  for (const [day, tasks] of days.entries()) yield `  +${day} ${themes[day]?.join(' | ') ?? ''}: ${listOf(tasks)}`;
  for (const name of ['doneAhead', 'dropped', 'skipped'])
    if (lists[name].length > 0) yield `  ${name}: ${listOf(lists[name])}`;
  yield `  ${lists.leftOut.length} left out: ${listOf(lists.leftOut.slice(0, 3))}`;
}

/** @param days the moves of each day */
function* follow(progress, days: string[][], work = {}, packs = ONE_PACK) {
  for (const [day, moves] of days.entries()) {
    const now = noon + day * DAY + 1;
    const learner = () => ({ progress, past: [], ...work });
    const { plan, list } = planAroundToday(learner(), packs, now, undefined);
    yield `\n=== Day ${day + 1} begins with: ${listOf(plan.days[0])}`;
    for (const move of moves) progress = MOVES[move](progress, plan, now + 1);
    const evening = planAroundToday(learner(), packs, now + 2, list).plan;
    yield `The learner ${moves.join(', ') || 'does nothing'}. Waiting would lose ${countLostByWaiting(evening, learner(), packs, now + 2)}.`;
    yield `Another computer would list: ${listOf(planAroundToday(learner(), packs, now + 2, undefined).plan.days[0])}`;
    yield* describePlan(evening);
  }
}

describe("a learner's plan", () => {
  const expect = (name: string, lines) => expectText(new URL(`./plan-${name}.txt`, import.meta.url), lines);

  it('follows them to the day of their interview', () =>
    expect(
      'dated',
      follow(
        setUp({ rounds: ['design', 'project'], company: '' }, 70, 8),
        [
          ['does the list', 'adds a task'],
          ['does one task'],
          [],
          ['puts a task back'],
          ['misses its questions', 'does the list'],
          ['does the list'],
          [],
          [],
          [],
        ],
        WORK,
      ),
    ));

  it('ends with stories and the dress rehearsal, which they take or miss', () => {
    const start = setUp({ rounds: ['design', 'behavioral'], company: '' }, 60, 4);
    const DOES = ['does the list'];
    return expect('short', [...follow(start, [DOES, DOES, DOES, []]), ...follow(start, [[], DOES, [], DOES, []])]);
  });

  it('splits a long exercise that they add, and begins anew when they change their time', () => {
    const [basics, ...others] = PACKS[0].modules;
    const topics = basics.topics.map((each) => ({
      ...each,
      exercises: each.exercises.map((one) => ({ ...one, minutes: 2 * one.minutes })),
    }));
    const longer = [{ ...PACKS[0], modules: [{ ...basics, topics }, ...others] }];
    const start = setUp({ rounds: ['technical'], company: '' }, 45, 8);
    return expect(
      'changed',
      follow(start, [['does the list', 'adds an exercise'], ['does the list'], ['takes more time'], []], {}, longer),
    );
  });

  it('keeps its days if they have time to spare', () =>
    expect(
      'long',
      follow(setUp({ rounds: ['design'], company: '' }, 190, 10), [
        ['misses its questions', 'does the list', "skips tomorrow's last task"],
        ['works ahead'],
        ['does the list'],
      ]),
    ));

  it('follows them through the course without a date', () =>
    expect(
      'undated',
      follow(withDailyMinutes(NO_PROGRESS, 30, noon), [
        ['does the list', 'works ahead'],
        ["skips tomorrow's last task"],
        ['does the list'],
        ['misses its questions', 'does the list'],
        ['does one task'],
      ]),
    ));
});
