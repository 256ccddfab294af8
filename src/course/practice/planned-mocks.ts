/** The scenarios that packs recommend as mock interviews, each with the lessons that it needs. */
import { scenarioOf, type PastInterview } from '../interview/past.ts';
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { solutionReadAt } from '../progress/open-answers.ts';
import { interviewDate, questionKey, reviewsOf, type Progress } from '../progress/progress.ts';
import { interviewGoal } from '../progress/preparation.ts';
import { fits, questionsNamed, topicsOf } from './syllabus.ts';
import type { TopicQuestion } from './topic-question.ts';

export interface PlannedMock {
  readonly scenario: TopicQuestion;
  readonly needs: readonly DistributedSystemsTopic[];
}

/** The mocks that fit the learner's goal, in order. A scenario whose challenges are all talk is left out. */
export function recommendedMocks(progress: Progress, packs: readonly Pack[]): PlannedMock[] {
  const goal = interviewGoal(progress);
  return packs.flatMap((pack) =>
    (pack.interview?.mocks ?? [])
      .filter((entry) => fits(entry, goal))
      .flatMap(({ scenario: name, after = [] }) => {
        const needs = after.flatMap((id) => topicsOf([pack]).filter(({ topicId }) => topicId === id));
        return questionsNamed(pack, [name])
          .filter(({ question }) => question.challenges?.some(({ kind }) => kind !== 'dive') ?? true)
          .map((scenario) => ({ scenario, needs }));
      }),
  );
}

/** The recommended mocks that the learner hasn't had. Those whose solutions they have read come last. */
export function plannedMocks(
  progress: Progress,
  packs: readonly Pack[],
  past: readonly PastInterview[],
): PlannedMock[] {
  const had = past.map(scenarioOf);
  const isNew = ({ topic, question }: TopicQuestion): boolean =>
    reviewsOf(progress, questionKey(topic, question)).length === 0 &&
    !had.some(
      (ref) => ref?.packId === topic.packId && ref.topicId === topic.topicId && ref.questionId === question.questionId,
    );
  const isRead = ({ scenario: { topic, question } }: PlannedMock): boolean =>
    solutionReadAt(progress, questionKey(topic, question)) !== undefined;
  return recommendedMocks(progress, packs)
    .filter(({ scenario }) => isNew(scenario))
    .toSorted((one, other) => Number(isRead(one)) - Number(isRead(other)));
}

/** The scenario that the plan names next. Undefined without an interview date. */
export function plannedScenario(
  progress: Progress,
  packs: readonly Pack[],
  past: readonly PastInterview[],
): TopicQuestion | undefined {
  return interviewDate(progress) === undefined ? undefined : plannedMocks(progress, packs, past)[0]?.scenario;
}
