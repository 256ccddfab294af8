/** Finds what teaches the subject of a challenge or a stage. */
import type { PracticeLink } from '../../../shared/contract/report.ts';
import { BUILT_IN_ID } from '../../pack/built-in.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import { isWritten } from '../material.ts';
import { STAGE_TOPICS, type Gap, type PracticedStage } from './gaps.ts';
import { findDrillOrFlowQuestion, chooseRemedy } from './remedy.ts';

const STAGE_LABELS: Readonly<Record<PracticedStage, string>> = {
  requirements: 'Read about requirements',
  estimates: 'Practice estimation',
  api: 'Read about API design',
  'data-model': 'Read about data modeling',
};

/** Where a gap leads: to the practice for its first stage or challenge. */
export function linkGapToPractice(gap: Gap, interview: Interview): PracticeLink | undefined {
  if (!('challenges' in gap)) {
    const stage = 'stages' in gap ? gap.stages[0]! : 'estimates';
    const topicId = `${BUILT_IN_ID}/${STAGE_TOPICS[stage]}`;
    return { label: STAGE_LABELS[stage], exercise: { kind: stage === 'estimates' ? 'quiz' : 'lesson', topicId } };
  }
  const record = interview.challenges.find(({ id }) => id === gap.challenges[0]!.id)!;
  if (!record.dive) return linkToPractice(record, interview);
  return { label: 'Open the lesson', exercise: { kind: 'lesson', topicId: record.dive.topic } };
}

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
