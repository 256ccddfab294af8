/** Collects what the rules of an interview plan need to know: the packs' syllabus, as it applies to one candidate. */
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import type { Goal, Preparation } from '../progress/preparation.ts';
import { minutesToAnswer } from '../practice/minutes.ts';
import { chooseCheckQuestions, fits, recommended, relevantTopics, topicsOf } from '../practice/syllabus.ts';
import { latestResults } from '../progress/assessment.ts';
import { questionKey, reviewsOf, type Progress } from '../progress/progress.ts';
import { listCodingRounds } from './coding.ts';
import type { Learner } from './learner.ts';
import { Mocks, listWeakTopicTasks } from './mocks.ts';
import { buildOwnWork, withCompanyRounds, type OwnWork } from './own-work.ts';
import type { Task } from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

type Topics = readonly DistributedSystemsTopic[];

/** What the learner's answers have shown. It decides which lessons the plan takes first. */
export interface Findings {
  /** The topics whose questions in the Quick Check were all answered right. */
  readonly known: Topics;
  /** The topics with a wrong answer in the Quick Check. */
  readonly missed: Topics;
  /**
   * Returns the share of right answers in the latest assessment of a topic's module, or undefined if there was none.
   */
  readonly resultOf: (topic: DistributedSystemsTopic) => number | undefined;
}

export interface Candidate extends Findings {
  readonly progress: Progress;
  readonly packs: readonly Pack[];
  readonly goal: Goal;
  readonly tasks: TopicTasks;
  readonly mocks: Mocks;
  readonly own: OwnWork;
  /** All topics that fit the goal, the most useful first. */
  readonly relevant: Topics;
  /** The topics that teach how to go through an interview. */
  readonly method: Topics;
  /** The topics that every candidate covers, at least with a short visit: one hands-on task and one spoken question. */
  readonly essential: Topics;
  /** The task of the Quick Check, a short placement quiz. The list is empty if the packs have none. */
  readonly check: readonly Task[];
  /** The topics that the Quick Check asks about. */
  readonly fundamentals: Topics;
  /** The tasks that come before the first mock, whatever its scenario. */
  readonly warmUp: readonly Task[];
  /** The tasks for the topics that were weak in the last mock. They go to the front of the plan. */
  readonly weak: readonly Task[];
  readonly coding: readonly Task[];
}

export function describeCandidate(
  learner: Learner,
  stored: Preparation,
  packs: readonly Pack[],
  now: number,
  interview: number,
): Candidate {
  const { progress } = learner;
  const goal = withCompanyRounds(stored.goal, packs);
  const preparation = { ...stored, goal };
  const tasks = new TopicTasks(progress, packs);
  const findings = readFindings(progress, packs);
  const listed = recommended(packs);
  const lessonsFor = (topics: Topics): Task[] =>
    topics.filter((topic) => !findings.known.includes(topic)).flatMap((topic) => tasks.lesson(topic));
  return {
    progress,
    packs,
    goal,
    tasks,
    mocks: new Mocks(learner, preparation, packs, { now, interview, lessonsFor }),
    own: buildOwnWork(learner, preparation, packs),
    relevant: relevantTopics(packs, goal),
    method: listed.filter((entry) => entry.method && fits(entry, goal)).map(({ topic }) => topic),
    essential: listed.filter(({ essential }) => essential).map(({ topic }) => topic),
    ...buildQuickCheck(progress, packs),
    ...findings,
    warmUp: goal.rounds.includes('design') ? packs.flatMap((pack) => listWarmUpTasks(pack, tasks)) : [],
    weak: listWeakTopicTasks(learner, packs, tasks, now),
    coding: goal.rounds.includes('coding') ? listCodingRounds(progress, preparation, packs) : [],
  };
}

export function readFindings(progress: Progress, packs: readonly Pack[]): Findings {
  const asked = listCheckAnswers(progress, packs);
  const topics = [...new Set(asked.map(({ topic }) => topic))];
  const answersOn = (topic: DistributedSystemsTopic) => asked.filter((each) => each.topic === topic);
  return {
    known: topics.filter((topic) => answersOn(topic).every(({ answer }) => answer?.right)),
    missed: topics.filter((topic) => answersOn(topic).some(({ answer }) => answer?.right === false)),
    resultOf: latestResults(
      progress,
      packs.flatMap(({ modules }) => modules),
    ),
  };
}

function buildQuickCheck(progress: Progress, packs: readonly Pack[]): Pick<Candidate, 'check' | 'fundamentals'> {
  const asked = listCheckAnswers(progress, packs);
  const times = asked.flatMap(({ answer }) => answer?.at ?? []);
  const minutes = minutesToAnswer(asked.map(({ question }) => question));
  const doneAt = times.length === asked.length ? Math.max(...times) : undefined;
  return {
    check: asked.length === 0 ? [] : [{ id: 'check', kind: 'check', minutes, doneAt }],
    fundamentals: [...new Set(asked.map(({ topic }) => topic))],
  };
}

/**
 * Lists the Quick Check's questions with their first answers. Later answers don't count, since the learner has seen the
 * solution by then.
 */
function listCheckAnswers(progress: Progress, packs: readonly Pack[]) {
  return chooseCheckQuestions(progress, packs).map(({ topic, question }) => ({
    topic,
    question,
    answer: reviewsOf(progress, questionKey(topic, question))[0],
  }));
}

function listWarmUpTasks(pack: Pack, tasks: TopicTasks): Task[] {
  return (pack.interview?.warmUp ?? []).flatMap((name) => {
    const [topicId, itemId] = name.split('/');
    const topic = topicsOf([pack]).find((each) => each.topicId === topicId);
    if (!topic) return [];
    return itemId === undefined ? tasks.lesson(topic) : tasks.named(topic, itemId);
  });
}
