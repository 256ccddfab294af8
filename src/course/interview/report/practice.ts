/** Finds what teaches the subject of a challenge. */
import type { PracticeLink } from '../../../shared/contract/report.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import { isWritten } from '../material.ts';
import { findDrillOrFlowQuestion, chooseRemedy } from './remedy.ts';

/** Where an open flaw leads: to its drill or flow question, or else to its lesson, if the pack has one. */
export function linkToPractice(record: ChallengeRecord, interview: Interview): PracticeLink | undefined {
  const practice = findDrillOrFlowQuestion(record, interview.set.designDrills, findRemedy(record, interview).practice);
  if (practice && 'drillId' in practice) {
    const { topicId, questionId, drillId } = practice;
    return { label: 'Open the drill', exercise: { kind: 'design-drill', topicId, questionId, drillId } };
  }
  if (practice) {
    const { topic, question } = practice;
    return {
      label: 'Open Find the Race',
      exercise: { kind: 'question', topicId: topic.topicId, questionId: question.questionId },
    };
  }
  const { topic } = interview.scenario;
  const ownLesson = interview.set.own === undefined && topic.lesson !== null ? topic.topicId : undefined;
  const topicId = findTeachingTopic(record, interview) ?? ownLesson;
  return topicId === undefined ? undefined : { label: 'Open the lesson', exercise: { kind: 'lesson', topicId } };
}

export function findRemedy(record: ChallengeRecord, { scenario: { question }, set }: Interview) {
  return chooseRemedy(record, isWritten(question) ? question : undefined, set.packQuestions);
}

/** The id of the topic that teaches a challenge: the one that it names, or else that of its deep dive. */
export function findTeachingTopic(
  { id, dive, isMiscalculated }: ChallengeRecord,
  interview: Interview,
): string | undefined {
  const planned = buildInterviewAgenda(interview).challenges.find((each) => each.id === id);
  const { sizing, practice } = (planned?.kind !== 'dive' && planned?.run) || {};
  const named = ((isMiscalculated && sizing?.practice) || practice)?.topic;
  return named ?? (dive ?? interview.set.dives.find((each) => each.id === planned?.dive))?.topic;
}
