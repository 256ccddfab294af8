import type { DistributedSystemsTopic, Question } from '../pack/model.ts';

/** A question together with the topic that it belongs to. */
export interface TopicQuestion {
  readonly topic: DistributedSystemsTopic;
  readonly question: Question;
}

export function questionsOf(topics: readonly DistributedSystemsTopic[]): TopicQuestion[] {
  return topics.flatMap((topic) => topic.questions.map((question) => ({ topic, question })));
}
