/** Chooses the one thing to practice after an interview. */
import type { CheckedEstimate } from '../../../shared/contract/questions.ts';
import type { Report } from '../../../shared/contract/report.ts';
import type { Exercise } from '../../../shared/contract/scorecard.ts';
import type { TopicQuestion } from '../../practice/topic-question.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import { agendaOf } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import { isWritten } from '../material.ts';
import { remedyFor, subjectOf } from './remedy.ts';
import { isChecked } from './standings.ts';

const WORST_FIRST = ['unsolved', 'fixed with a hint', 'fixed when asked'] as const;

/** What to practice next. A challenge comes before the estimates, and those before the clarifying questions. */
export function nextPractice(interview: Interview, estimates: readonly CheckedEstimate[]): Report['next'] {
  const { challenges, stages } = interview;
  const [worst] = WORST_FIRST.flatMap((standing) => challenges.filter((each) => each.standing === standing));
  if (worst) {
    const [subject, exercise] = [subjectOf(worst), exerciseFor(worst, interview)];
    return { text: exercise ? `${subject}.` : `${subject}. Try this again in a few days.`, exercise };
  }
  if (estimates.some(({ right }) => right === false || (right === null && stages)))
    return { text: 'Estimation.', exercise: { kind: 'stage', area: 'estimation' } };
  const unchecked = challenges.find((each) => !isChecked(each));
  if (unchecked)
    return { text: `${unchecked.subject}, which we didn't check.`, exercise: exerciseFor(unchecked, interview) };
  if (stages && stages.forgotten.length > 0)
    return { text: 'Clarifying questions.', exercise: { kind: 'stage', area: 'requirements' } };
  return { text: "A scenario that you haven't seen." };
}

function exerciseFor(record: ChallengeRecord, interview: Interview): Exercise | undefined {
  const practice = practiceFor(record, interview);
  if (practice && (record.kind === 'race' || record.isMiscalculated))
    return { kind: 'question', topicId: practice.topic.topicId, questionId: practice.question.questionId };
  const topicId = topicOf(record, interview);
  return topicId === undefined ? undefined : { kind: 'lesson', topicId };
}

function practiceFor(record: ChallengeRecord, { scenario: { question }, set }: Interview): TopicQuestion | undefined {
  return remedyFor(record, isWritten(question) ? question : undefined, set.drills).practice;
}

/** The id of the topic that teaches a challenge: the one that it names, or else that of its deep dive. */
export function topicOf({ id, dive, isMiscalculated }: ChallengeRecord, interview: Interview): string | undefined {
  const planned = agendaOf(interview).challenges.find((each) => each.id === id);
  const { sizing, practice } = (planned?.kind !== 'dive' && planned?.run) || {};
  const named = ((isMiscalculated && sizing?.practice) || practice)?.topic;
  return named ?? (dive ?? interview.set.dives.find((each) => each.id === planned?.dive))?.topic;
}
