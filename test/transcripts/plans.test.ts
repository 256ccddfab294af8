// @tag slow
/** Learners follow a plan of the built-in course to its end. Each does just what Home offers, and reaches its goals. */
import assert from 'node:assert/strict';
import { withDailyMinutes } from '#course/progress/preparation.ts';
import { DAY, noon } from '../course/practice/topics.ts';
import { Learner, progressInWords } from '../hosts/vscode/learner.ts';
import { fixedCorePack } from './kit/fixed-lessons.ts';
import { transcripts } from './kit/transcript.ts';

const LOOP = { level: 'senior', rounds: ['design', 'behavioral', 'project', 'coding'], company: 'Amazon' };

/** The days until the interview, the minutes in each, and the goal. */
const PLANS = {
  '5-hours': [5, 60, LOOP],
  '10-hours': [10, 60, LOOP],
  '21-hours': [21, 60, LOOP],
  '60-hours': [30, 120, LOOP],
  '5-weeks': undefined,
};

transcripts('./plans', Object.keys(PLANS), async function* (name) {
  const learner = new Learner({ kind: 'loaded', pack: await fixedCorePack(), problems: [] });
  const [days = 35, ...rest] = PLANS[name] ?? [];
  if (PLANS[name]) await learner.prepare(days, ...rest);
  else await learner.update((before, now) => withDailyMinutes(before, 150, now));
  // She misses one question of the Quick Check, and knows it from the next day on.
  learner.knows = (_, { questionId }) => questionId !== 'vanished-comment' || learner.now > noon + DAY / 2;
  const first = await learner.home();
  let about;
  let home = first;
  for (let day = 0; day < days && (day === 0 || home.daysAhead.length > 0); day++) {
    if (day > 0) learner.sleep();
    const { theme } = await learner.home();
    home = await learner.finishDay();
    const { rows } = home.today;
    if (home.about !== about) yield `${day > 0 ? '\n' : ''}${(about = home.about)}`;
    yield `\n${home.title}: ${rows.reduce((sum, { minutes }) => sum + minutes, 0)} minutes: ${theme}`;
    yield* rows.map(inWords);
  }
  assert.deepEqual(home.daysAhead, [], 'The plan is finished in time.');
  yield '\nWhere she stands at the end';
  yield* progressInWords(home).map((line) => `  ${line}`);
  for (const { label, detail, isMet } of home.targets)
    yield `  ${isMet ? '✓' : '✗'} ${[label, detail].filter(Boolean).join(': ')}`;
  if (first.leftOut.length > 0) yield `\nLeft out on the first day: ${first.leftOut.length}, first of all`;
  yield* first.leftOut.slice(0, 8).map(inWords);
  assert.deepEqual(home.dropped, []);
  assertGoalsReached(await learner.home());
});

function inWords({ kind, detail, label, minutes }) {
  return `  ${kind}: ${label}${minutes > 0 ? ` (${minutes})` : ''}${detail && ` [${detail}]`}`;
}

function assertGoalsReached({ modules, targets }) {
  assert.deepEqual(
    targets.filter(({ isMet }) => !isMet),
    [],
  );
  for (const { title, rows } of modules)
    assert.ok(
      rows.every(({ state }) => state === 'done'),
      title,
    );
}
