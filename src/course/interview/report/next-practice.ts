/** Chooses the one thing to practice after an interview. */
import type { CheckedEstimate } from '../../../shared/contract/questions.ts';
import type { Report } from '../../../shared/contract/report.ts';
import type { Exercise } from '../../../shared/contract/scorecard.ts';
import { conditionsOf } from '../../pack/design-questions.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import { agendaOf } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import { closestDrill } from './closest-drill.ts';
import { isChecked } from './standings.ts';

const WORST_FIRST = ['unsolved', 'fixed with a hint', 'fixed when asked'] as const;

/** What to practice next. A challenge comes before the estimates, and those before the clarifying questions. */
export function nextPractice(interview: Interview, estimates: readonly CheckedEstimate[]): Report['next'] {
  const { challenges, stages } = interview;
  const [worst] = WORST_FIRST.flatMap((standing) => challenges.filter((each) => each.standing === standing));
  if (worst) {
    const exercise = exerciseFor(worst, interview);
    return { text: exercise ? `${worst.subject}.` : `${worst.subject}. Try this again in a few days.`, exercise };
  }
  if (estimates.some(({ right }) => right === false || (right === null && stages)))
    return { text: 'Estimation.', exercise: { kind: 'stage', area: 'estimation' } };
  const unchecked = challenges.find((each) => !isChecked(each));
  if (unchecked)
    return { text: `${unchecked.subject}, which we didn't check.`, exercise: exerciseFor(unchecked, interview) };
  if (stages?.unasked.some(({ essential }) => essential))
    return { text: 'Clarifying questions.', exercise: { kind: 'stage', area: 'requirements' } };
  return { text: "A scenario that you haven't seen." };
}

function exerciseFor(record: ChallengeRecord, interview: Interview): Exercise | undefined {
  const { id, kind, unsafe } = record;
  const { set, scenario } = interview;
  const task = kind === 'race' ? conditionsOf(scenario.question)?.flow : undefined;
  const race = scenario.question.challenges?.filter((each) => each.kind === 'race').find((each) => each.id === id);
  const drill = task && closestDrill(set.drills, unsafe, task, race?.drills);
  if (drill) return { kind: 'question', topicId: drill.topic.topicId, questionId: drill.question.questionId };
  const topicId = topicOf(record, interview);
  return topicId === undefined ? undefined : { kind: 'lesson', topicId };
}

/** The id of the topic that teaches a challenge: the one that it names, or else that of its deep dive. */
export function topicOf({ id, dive }: ChallengeRecord, interview: Interview): string | undefined {
  const planned = agendaOf(interview).challenges.find((each) => each.id === id);
  const named = planned?.kind === 'dive' ? undefined : planned?.run?.practice?.topic;
  return named ?? (dive ?? interview.set.dives.find((each) => each.id === planned?.dive))?.topic;
}
