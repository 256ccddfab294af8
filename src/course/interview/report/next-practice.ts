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
import { definingIn, isChecked, worstFirst } from './standings.ts';

const HANDED_OVER = 'We show the whole scenario later, but an interviewer may not.';

/** The one thing to practice: the defining problem, or else another challenge, the estimates or the clarifying questions. */
export function nextPractice(interview: Interview, estimates: readonly CheckedEstimate[]): Report['next'] {
  const { challenges, stages, state } = interview;
  const missed = worstFirst(challenges);
  const lead = definingIn(challenges);
  const defining = missed.find((each) => each === lead) ?? missed.find((each) => each.defining);
  // A slip in a follow-up matters less than a design that is still broken.
  const isSlip = defining?.dive?.found === 'at once' && defining.standing !== 'unsolved';
  const broken = isSlip ? missed.find(({ dive, standing }) => !dive && standing === 'unsolved') : undefined;
  const worst = (!state.hasCountingReview && (broken ?? defining)) || missed[0];
  if (worst) {
    const [subject, exercise] = [subjectOf(worst), exerciseFor(worst, interview)];
    const advice = state.hasCountingReview ? undefined : adviceFor(worst, interview);
    return { text: exercise ? `${subject}.` : `${subject}. Try this again in a few days.`, advice, exercise };
  }
  if (estimates.some(({ right }) => right === false || (right === null && stages)))
    return { text: 'Estimation.', exercise: { kind: 'stage', area: 'estimation' } };
  const unchecked = challenges.find((each) => !isChecked(each));
  if (unchecked)
    return { text: `${unchecked.subject}, which we didn't check.`, exercise: exerciseFor(unchecked, interview) };
  const [forgotten] = stages?.forgotten ?? [];
  if (forgotten) {
    const advice = state.hasCountingReview ? undefined : `You didn't ask “${forgotten.question}” ${HANDED_OVER}`;
    return { text: 'Clarifying questions.', advice, exercise: { kind: 'stage', area: 'requirements' } };
  }
  return { text: "A scenario that you haven't seen." };
}

/** What a strong candidate does there. */
function adviceFor(record: ChallengeRecord, { scenario: { question }, set }: Interview): string | undefined {
  if (!record.dive) return remedyFor(record, isWritten(question) ? question : undefined, set.drills).fix;
  const { found, answers, dive, comparison } = record.dive;
  const slip = answers.find(({ result }) => result === 'missed') ?? answers.find(({ result }) => result === 'hinted');
  if (slip && (found === 'at once' || found === 'unlisted')) return `“${slip.question}” ${slip.explanation}`;
  const sound = set.dives.find(({ id }) => id === dive)?.approaches.filter(({ unfit }) => unfit === undefined) ?? [];
  const own = sound.find(({ name }) => comparison.some((each) => each.isChosen && each.name === name)) ?? sound[0];
  return own && `A strong answer: “${own.says}”`;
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
