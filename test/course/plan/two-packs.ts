/**
 * Two packs with every member that a plan reads, and a learner who has done two of everything. Both packs use the same
 * IDs, so a rule that forgets the pack, or stops at the first one, gives another plan.
 */
import { STORIES } from '#course/experience/work.ts';
import { recordSolutionRead } from '#course/progress/open-answers.ts';
import { withDailyMinutes, withGoal } from '#course/progress/preparation.ts';
import {
  NO_PROGRESS,
  questionKey,
  recordAnswer,
  recordGrade,
  setItemDone,
  withInterview,
} from '#course/progress/progress.ts';
import { formatDate } from '#course/practice/days.ts';
import { chooseCheckQuestions } from '#course/practice/syllabus.ts';
import { PROJECT, STORIES_TOLD } from '../experience/invented.ts';
import { assessed, DAY, noon, topic } from '../practice/topics.ts';

function buildPack(packId: string) {
  const titled = (id: string) => ({ title: `${packId} ${id}` });
  const [plain] = topic('any', 1).questions;
  const spoken = (questionId: string, more = {}) => ({ ...plain, questionId, ...titled(questionId), ...more });
  const scene = (simulationId: string, isPuzzle = false) => ({ simulationId, ...titled(simulationId), isPuzzle });
  const exercise = (exerciseId: string, more = {}) => ({ exerciseId, ...titled(exerciseId), minutes: 20, ...more });
  const lesson = (id: string, more = {}) => ({
    ...topic(id, 2),
    ...titled(id),
    packId,
    lesson: `${id}.md`,
    lessonWords: 2000,
    ...more,
  });
  const taught = (id: string) =>
    lesson(id, {
      lessonLinks: ['opening', `${id}/closing`],
      lessonAnswers: ['answered', 'also-answered'],
      examples: [
        ...['opening', 'closing', 'aside', 'deeper'].map((name) => scene(name)),
        ...['puzzle', 'riddle'].map((name) => scene(name, true)),
      ],
      exercises: [exercise('small'), exercise('large', { minutes: 30 }), exercise('timed', { round: true })],
      questions: [
        ...topic(id, 3).questions,
        spoken('answered'),
        spoken('also-answered'),
        spoken('picked', { optional: true, learnFirst: true }),
        spoken('usual'),
        spoken('first', { learnFirst: true }),
        spoken('prompt', { unfamiliar: { hardParts: [] } }),
      ],
      core: {
        simulations: ['opening', 'closing', 'aside', 'puzzle', 'riddle'],
        exercises: ['small', 'large'],
        questions: [`${id}0`, `${id}1`],
      },
    });
  const designs = topic('designs', 0, 6).questions.map((question) => ({
    ...question,
    challenges: [{ kind: 'dive' }, { kind: 'load' }],
    drills: ['hot', 'slow'].map((drillId) => ({
      drillId,
      challengeId: drillId,
      test: { kind: drillId === 'hot' ? 'race' : 'load' },
      problem: `${packId} ${question.questionId} ${drillId}`,
    })),
  }));
  const moduleOf = (moduleId: string, topics) => ({
    moduleId,
    ...titled(moduleId),
    topics,
    assessment: { ...topic(`assessments/${moduleId}`, 2), packId, goal: 0.4, retest: topic('again', 2).questions },
  });
  const entries = (...lines: string[]) =>
    lines.map((line) => {
      const [kind, topicId = '', id = '', drillId = ''] = line.split(/[ /]/);
      return { kind, topicId, id, drillId };
    });
  const principle = (id: string) => ({ id, questions: [{ ask: `${id}?` }, { ask: `More ${id}?` }] });
  return {
    packId,
    version: '1.2.0',
    modules: [
      moduleOf('basics', [lesson('method'), taught('queues'), taught('caches')]),
      moduleOf('further', [
        lesson('loop'),
        lesson('paxos', { optional: true }),
        { ...lesson('designs'), lesson: null, questions: designs },
      ]),
    ],
    handsOn: [
      { topicId: 'queues', experiment: { simulator: `${packId}-broker`, id: 'crash', ...titled('crash') } },
      { topicId: 'caches', itemId: 'riddle' },
    ],
    syllabus: [
      {
        theme: `${packId} queues`,
        priority: 10,
        levels: ['mid', 'senior'],
        rounds: ['design', 'technical'],
        exceptCompany: 'Initech',
        exceptRounds: ['troubleshooting', 'coding'],
        tasks: entries('check', 'lesson queues', 'hands-on queues', 'drill designs/d5/slow'),
        extras: entries('quiz queues', 'question queues/prompt'),
      },
      {
        theme: `${packId} caches`,
        priority: 20,
        tasks: entries('lesson caches', 'hands-on caches', 'solution designs/d5', 'mock'),
        extras: entries('practice caches/large', 'question caches/usual'),
      },
      {
        theme: `${packId} rounds`,
        priority: 30,
        company: 'Acme',
        tasks: entries('lesson loop', 'story', 'project', 'behavioral-round'),
        extras: entries('project-round', 'technical-round', 'coding-round'),
      },
    ],
    interview: {
      check: ['queues/queues0', 'caches/caches0'],
      seniorCheck: ['queues/queues2', 'caches/caches2'],
      topics: [
        { id: 'method', method: true },
        { id: 'queues', essential: true, exercise: 'small', levels: ['mid', 'senior'] },
        { id: 'caches', essential: true, exercise: 'large', rounds: ['design', 'technical'] },
        { id: 'loop', company: 'Acme' },
      ],
      solutions: ['designs/d4', 'designs/d5'],
      warmUp: ['method', 'queues/puzzle'],
      mocks: [
        { scenario: 'designs/d0', after: ['queues', 'caches'] },
        { scenario: 'designs/d1', levels: ['senior', 'principal'] },
        { scenario: 'designs/d2', company: 'Acme' },
        { scenario: 'designs/d3' },
      ],
      behavioral: { company: 'Acme', principles: ['ownership', 'dive-deep', 'frugality', 'trust'].map(principle) },
    },
  };
}

export const PACKS = ['core', 'other'].map(buildPack);

/** The time of a day before `noon`. */
export const daysAgo = (days: number): number => noon - days * DAY;

/** Finished work is in the opposite order of when it was begun, and each kind has a draft that was begun before it. */
export const WORK = {
  stories: [{ at: 6, texts: { title: 'Draft' } }, ...STORIES_TOLD].map((story, index) => ({
    ...STORIES.blank(story.at),
    ...story,
    changedAt: daysAgo(1),
    ...(index > 0 && { finishedAt: daysAgo(2 + index) }),
  })),
  projects: [{ name: 'Draft' }, PROJECT, PROJECT].map((texts, at) => ({
    at,
    texts,
    changedAt: daysAgo(1),
    ...(at > 0 && { finishedAt: daysAgo(4 + at) }),
  })),
};

export const round = (days: number, kind: string, more = {}) => ({
  at: daysAgo(days),
  kind,
  title: kind,
  share: 0,
  ...more,
});
export const design = (days: number, packId: string, questionId: string, more = {}) =>
  round(days, 'design', { panel: { set: { questions: [{ packId, topicId: 'designs', questionId }] } }, ...more });

/** Each kind has two rounds that count, behind those that don't. */
export const PAST = [
  design(40, 'core', 'd3'),
  round(39, 'technical'),
  design(19, 'other', 'd3', { isGuided: true }),
  round(18, 'behavioral', { isDefended: false }),
  design(17, 'other', 'd0', { isDefended: true }),
  round(16, 'behavioral', { isFull: true }),
  design(15, 'core', 'd1', { isFull: true }),
  ...[14, 13].map((days) => round(days, 'behavioral', { minutes: 25, isDefended: true })),
  ...[12, 11].map((days) => round(days, 'technical')),
  ...[10, 9].map((days) => round(days, 'project', { minutes: 45 })),
];

export const GOAL = { level: 'senior', rounds: ['design', 'technical', 'project'], company: 'Acme' };

/** The progress of a learner who sets their plan up at `noon`. */
export function setUp(goal = {}, minutes = 120, days = 30) {
  const dated = withInterview(NO_PROGRESS, formatDate(noon + days * DAY), noon);
  return withDailyMinutes(withGoal(dated, { ...GOAL, ...goal }, noon), minutes, noon);
}

/** Does a task without a mistake. A review, a story and the closing tasks stay open. */
export function finish(progress, { kind, items = [], scenario, module }, at: number) {
  if (kind === 'assessment') return assessed(module.assessment, Infinity, at, progress);
  const asked = kind === 'check' ? chooseCheckQuestions(progress, PACKS) : [scenario ?? []].flat();
  const keys = asked.map((each) => questionKey(each.topic, each.question));
  if (kind === 'solution') return recordSolutionRead(progress, keys[0], at);
  return [...items, ...keys].reduce((before, key) => {
    if (key.kind === 'exercise') return recordGrade(before, key, ['a'], [{ id: 'a', state: 'passed' }], at);
    return key.kind === 'question' ? recordAnswer(before, key, true, at) : setItemDone(before, key, true, at);
  }, progress);
}

/** A task's ID without the words that all have, and with its state. */
export function nameTask({ id, doneAt }): string {
  return `${id.replace(/\/(?:lesson\/lesson|simulation|exercise|question)/u, '')}${doneAt === undefined ? '' : ' ✓'}`;
}
