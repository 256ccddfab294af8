import { coreQuestions } from '../../../course/pack/core-questions.ts';

const TOPICS = ['design-scenarios', 'design-levels', 'amazon-designs', 'common-designs', 'migrations'];

/** The course's design questions that have conditions, by id. */
export const questions = new Map(
  TOPICS.flatMap(coreQuestions)
    .filter((question) => 'conditions' in question)
    .map((question) => [question.id, question]),
);
