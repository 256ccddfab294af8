/** The Quick Check is a short placement quiz. Its answers decide which lessons a candidate needs. */
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { minutesToAnswer } from '../practice/minutes.ts';
import { chooseCheckQuestions } from '../practice/syllabus.ts';
import { questionKey, reviewsOf, type Progress } from '../progress/progress.ts';
import type { Task } from './task.ts';

export interface QuickCheck {
  /** The task of taking the check. The list is empty if the packs have no check. */
  readonly tasks: readonly Task[];
  /** The topics that the check asks about, which are the fundamentals. */
  readonly topics: readonly DistributedSystemsTopic[];
  /** The topics whose questions were all answered right. */
  readonly known: readonly DistributedSystemsTopic[];
  readonly missed: readonly DistributedSystemsTopic[];
}

/** Only a question's first answer counts, because the learner has seen the solution by the second. */
export function readQuickCheck(progress: Progress, packs: readonly Pack[]): QuickCheck {
  const asked = chooseCheckQuestions(progress, packs).map(({ topic, question }) => ({
    topic,
    question,
    answer: reviewsOf(progress, questionKey(topic, question))[0],
  }));
  const topics = [...new Set(asked.map(({ topic }) => topic))];
  const answersOn = (topic: DistributedSystemsTopic) => asked.filter((each) => each.topic === topic);
  const times = asked.flatMap(({ answer }) => answer?.at ?? []);
  const minutes = minutesToAnswer(asked.map(({ question }) => question));
  const doneAt = times.length === asked.length ? Math.max(...times) : undefined;
  return {
    tasks: asked.length === 0 ? [] : [{ id: 'check', kind: 'check', minutes, doneAt }],
    topics,
    known: topics.filter((topic) => answersOn(topic).every(({ answer }) => answer?.right)),
    missed: topics.filter((topic) => answersOn(topic).some(({ answer }) => answer?.right === false)),
  };
}
