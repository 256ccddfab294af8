/** Ranks what a candidate should do, the most important first. The ranking doesn't depend on the time that is left. */
import { memoized } from '../../shared/util/memoized.ts';
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { fits, recommended, relevantTopics, topicsOf } from '../practice/syllabus.ts';
import { latestResults } from '../progress/assessment.ts';
import type { Preparation } from '../progress/preparation.ts';
import { buildAssessmentTask } from './assessments.ts';
import { listWeakTopicTasks, type Mocks } from './mocks.ts';
import type { Learner } from './model.ts';
import { readQuickCheck } from './quick-check.ts';
import { buildOwnWork, listCodingRounds } from './rounds.ts';
import { isSkipped, type Task } from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

/** Tasks that a plan takes together, or not at all. */
export type Unit = readonly Task[];

/** The lessons of this many misses in the Quick Check come before the second mock, and any others after the third. */
const URGENT_MISSES = 3;
/** A module without an assessment result is ranked as if half of its answers were right. */
const DEFAULT_MODULE_SCORE = 0.5;

export function rankTasks(
  learner: Learner,
  preparation: Preparation,
  packs: readonly Pack[],
  mocks: Mocks,
  now: number,
): Unit[] {
  const [{ progress }, { goal }] = [learner, preparation];
  const tasks = new TopicTasks(progress, packs);
  const check = readQuickCheck(progress, packs);
  const { stories, rounds, project } = buildOwnWork(learner, preparation, packs);
  const coding = goal.rounds.includes('coding') ? listCodingRounds(progress, preparation, packs) : [];
  const [syllabus, relevant, all] = [recommended(packs), relevantTopics(packs, goal), topicsOf(packs)];
  const essential = syllabus.filter((entry) => entry.essential).map(({ topic }) => topic);
  const modules = packs.flatMap((pack) => pack.modules).filter(({ topics }) => topics.length > 0);
  const isCompanyTopic = (topic: DistributedSystemsTopic): boolean =>
    syllabus.some((entry) => entry.topic === topic && entry.company === goal.company);
  const resultOf = latestResults(progress, modules);
  const scoreOf = (topic: DistributedSystemsTopic): number => resultOf(topic) ?? DEFAULT_MODULE_SCORE;

  const visit = (topic: DistributedSystemsTopic): Unit => tasks.shortVisit(topic);
  const study = memoized((topic: DistributedSystemsTopic): Unit =>
    check.known.includes(topic) ? visit(topic) : tasks.study(topic),
  );
  // A mock is only planned together with its lessons and the mocks before it. The lessons stay if it isn't, or is done.
  const mock = (index: number): Unit[] => [
    mocks.regular.slice(0, index + 1).flatMap((each) => [...each.needs.flatMap(study), each]),
    ...mocks.syllabusFor(index).map(study),
  ];

  return [
    // The first five hours teach the format, and give the candidate something to say in each round.
    listWeakTopicTasks(learner, packs, tasks, now),
    ...syllabus.filter((entry) => entry.method && fits(entry, goal)).map(({ topic }) => study(topic)),
    ...essential.slice(0, 1).map(visit),
    stories.slice(0, 1),
    ...(goal.rounds.includes('design') ? separately(packs.flatMap((pack) => tasks.warmUp(pack))) : []),
    mock(0)[0]!,
    coding.slice(0, 1),
    ...separately([...project, ...stories.slice(1, 2)]),

    // By ten hours, the candidate has had each kind of round.
    ...mock(0),
    check.tasks,
    rounds.slice(0, 1),
    ...check.missed.slice(0, URGENT_MISSES).map(study),
    ...(goal.level === 'mid' ? check.topics.map(study) : []),

    // By twenty hours, they have had three mocks, visited every essential topic, and answered the common questions.
    ...essential.slice(0, essential.length / 2).map(visit),
    ...mock(1),
    stories.slice(0, 3),
    mocks.technical,
    ...mock(2),
    coding.slice(0, 2),
    ...essential.map(visit),
    ...separately([...stories, ...rounds]),
    ...separately([...essential, ...relevant, ...all].flatMap((topic) => tasks.learnFirst(topic))),
    ...check.missed.map(study),
    ...modules.filter(({ topics }) => topics.every(isCompanyTopic)).map((each) => buildAssessmentTask(progress, each)),

    // By sixty hours, they have covered every module, the weakest first, with its main exercises and its assessment.
    ...mocks.regular.flatMap((_, index) => mock(index)),
    ...mocks.syllabusFor(mocks.regular.length).map(study),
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
  ].map((unit) => unit.filter((task) => !isSkipped(progress, task)));
}

function isRequired({ optional }: DistributedSystemsTopic): boolean {
  return !optional;
}

/** Makes a unit of each task. */
function separately(tasks: readonly Task[]): Unit[] {
  return tasks.map((task) => [task]);
}
