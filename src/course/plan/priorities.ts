/**
 * Ranks what a candidate should do, the most important first. A short plan gets the top of this ranking, and a long one
 * more of it. The ranking doesn't depend on the time that is left, so the plan stays much the same as the days pass.
 *
 * A task may appear in several units. It's planned with the first of them that fits.
 */
import { memoized } from '../../shared/util/memoized.ts';
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { chooseCheckQuestions, fits, recommended, relevantTopics, topicsOf } from '../practice/syllabus.ts';
import { latestResults } from '../progress/assessment.ts';
import type { Preparation } from '../progress/preparation.ts';
import type { Learner } from '../progress/weaknesses.ts';
import { buildAssessmentTask } from './assessments.ts';
import type { Mocks } from './mocks.ts';
import { buildCheckTask } from './quick-check.ts';
import { buildExperienceTasks, listCodingRounds } from './rounds.ts';
import { listSolutionTasks } from './solutions.ts';
import { isSkipped, topicOf, type Task } from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

/**
 * Tasks that a plan takes together or not at all, although they may fall on different days. For example, the first mock
 * forms a unit with its first lessons, so that nobody gets the mock without them.
 */
export type Unit = readonly Task[];

/**
 * The first mock's unit has this many of the lessons that the mock needs. The others rank after the basics, because a
 * short plan would otherwise have no time for the rounds, stories and visits.
 */
const FIRST_LESSONS = 3;
/** A module without an assessment result is ranked as if half of its answers were right. */
const DEFAULT_MODULE_SCORE = 0.5;

/** The ranking for a candidate without open mistakes. `placement.ts` adds the remedial work. */
export interface Priorities {
  /**
   * A method lesson teaches how to interview, such as how to structure a design round, and not a subject that could be
   * asked. A pack marks its topic with `method`. These units are also among the basics.
   */
  readonly methodLessons: readonly Unit[];
  /** About the first twenty hours: the method lessons, each kind of round, the stories, and the visits. */
  readonly basics: readonly Unit[];
  /** What ranks after the basics: the lessons on the subjects, more mocks, the exercises and the assessments. */
  readonly further: readonly Unit[];
}

export function rankTasks(
  learner: Learner,
  preparation: Preparation,
  packs: readonly Pack[],
  mocks: Mocks,
): Priorities {
  const [{ progress }, { goal }] = [learner, preparation];
  const tasks = new TopicTasks(progress, packs);
  const { stories, behavioral, project } = buildExperienceTasks(learner, preparation, packs);
  const coding = goal.rounds.includes('coding') ? listCodingRounds(progress, preparation, packs) : [];
  const solutions = separately(goal.rounds.includes('design') ? listSolutionTasks(progress, packs, mocks) : []);
  const [syllabus, relevant, all] = [recommended(packs), relevantTopics(packs, goal), topicsOf(packs)];
  const isForOtherCompany = (topic: DistributedSystemsTopic | undefined): boolean =>
    syllabus.some((entry) => entry.topic === topic && entry.company !== undefined && entry.company !== goal.company);
  // The essential topics are those that a pack wants even a short plan to visit.
  const essential = syllabus.flatMap(({ topic, essential }) => (essential && !isForOtherCompany(topic) ? topic : []));
  const modules = packs.flatMap((pack) => pack.modules).filter(({ topics }) => !topics.every(isForOtherCompany));
  const isCompanyTopic = (topic: DistributedSystemsTopic): boolean =>
    syllabus.some((entry) => entry.topic === topic && entry.company === goal.company);
  const resultOf = latestResults(progress, modules);
  const scoreOf = (topic: DistributedSystemsTopic): number => resultOf(topic) ?? DEFAULT_MODULE_SCORE;

  const visit = (topic: DistributedSystemsTopic): Unit => tasks.visit(topic);
  const study = memoized((topic: DistributedSystemsTopic): Unit => tasks.study(topic));
  const methodLessons = syllabus.filter((entry) => entry.method && fits(entry, goal)).map(({ topic }) => study(topic));
  const inQuickCheck = chooseCheckQuestions(progress, packs).map(({ topic }) => topic);
  const lessonsFor = (index: number): Unit[] =>
    [...(mocks.regular[index]?.needs ?? []), ...mocks.syllabusFor(index)].map(study);

  const basics = [
    // The first five hours teach the format, and give the candidate something to say in each round.
    ...methodLessons.slice(0, 1),
    ...essential.slice(0, 1).map(visit),
    ...methodLessons,
    stories.slice(0, 1),
    ...(goal.rounds.includes('design') ? separately(packs.flatMap((pack) => tasks.warmUp(pack))) : []),
    [...lessonsFor(0).slice(0, FIRST_LESSONS).flat(), mocks.regular[0]!],
    coding.slice(0, 1),
    project.slice(0, 1),
    project,
    stories.slice(1, 2),

    // By ten hours, the candidate has had each kind of round.
    buildCheckTask(progress, packs),
    behavioral.slice(0, 1),
    ...solutions.slice(0, 1),
    ...(goal.level === 'mid' ? inQuickCheck.map(study) : []),

    // By twenty hours, they have had three mocks, written their stories, and visited every essential topic.
    ...essential.slice(0, essential.length / 2).map(visit),
    ...separately([...mocks.regular.slice(0, mocks.basicCount), ...stories.slice(0, 3), ...mocks.technical]),
    coding.slice(0, 2),
    ...essential.map(visit),
    ...separately([...stories, ...behavioral]),
  ];
  const further = [
    // By thirty hours, they have had the lessons for their mocks, and answered the common questions.
    ...lessonsFor(0),
    ...solutions.slice(0, 3),
    ...lessonsFor(1),
    ...separately([...essential, ...relevant, ...all].flatMap((topic) => tasks.learnFirst(topic))),
    ...lessonsFor(2),
    ...solutions,
    ...modules.filter(({ topics }) => topics.every(isCompanyTopic)).map((each) => buildAssessmentTask(progress, each)),

    // By sixty hours, they have covered every module, the weakest first, with its main exercises and its assessment.
    ...mocks.regular.flatMap((mock, index) => [[mock], ...lessonsFor(index)]),
    ...lessonsFor(mocks.regular.length),
    ...essential.map(study),
    ...syllabus.map(({ topic, exercise }) => (exercise ? [...study(topic), ...tasks.named(topic, exercise)] : [])),
    ...relevant.toSorted((left, right) => scoreOf(left) - scoreOf(right)).map(study),
    ...all.filter(isRequired).map(study),
    ...modules.map((module) => [
      ...module.topics.filter(isRequired).flatMap(study),
      ...buildAssessmentTask(progress, module),
    ]),
    ...separately(coding),

    // Any further time goes to the quizzes and the other exercises.
    ...relevant.map((topic) => [...study(topic), ...tasks.shortQuiz(topic)]),
    ...relevant.map((topic) => [...study(topic), ...tasks.exercises(topic)]),
  ];
  const keepWanted = (units: readonly Unit[]): Unit[] =>
    units.map((unit) => unit.filter((task) => !isSkipped(progress, task) && !isForOtherCompany(topicOf(task))));
  return { methodLessons, basics: keepWanted(basics), further: keepWanted(further) };
}

function isRequired({ optional }: DistributedSystemsTopic): boolean {
  return !optional;
}

/** Makes a unit of each task. */
function separately(tasks: readonly Task[]): Unit[] {
  return tasks.map((task) => [task]);
}
