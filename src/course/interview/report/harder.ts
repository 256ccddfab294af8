/** Finds the next step up for a candidate whose mock has left nothing to learn. */
import type { Question } from '../../pack/model.ts';
import { DIFFICULTIES } from '../../practice/interview.ts';
import type { TopicQuestion } from '../../practice/topic-question.ts';
import { scenarioOf, type PastInterview } from '../past.ts';
import { isTest } from './outcome.ts';

/** Of the harder scenarios that the candidate hasn't had, the one with the most tests on the next level that has any. */
export function findHarderScenario(
  done: Question,
  questions: readonly TopicQuestion[],
  past: readonly PastInterview[],
): TopicQuestion | undefined {
  const had = past.map((mock) => scenarioOf(mock)?.questionId);
  const step = (question: Question): number => levelOf(question) - levelOf(done);
  const isHarder = (question: Question): boolean =>
    step(question) > 0 || (step(question) === 0 && countTests(question) > countTests(done));
  return questions
    .filter(({ question }) => countTests(question) > 0 && isHarder(question) && !had.includes(question.questionId))
    .toSorted(
      (one, other) =>
        step(one.question) - step(other.question) || countTests(other.question) - countTests(one.question),
    )[0];
}

function levelOf({ difficulty }: Question): number {
  return DIFFICULTIES.indexOf(difficulty);
}

function countTests({ challenges = [] }: Question): number {
  return challenges.filter(isTest).length;
}
