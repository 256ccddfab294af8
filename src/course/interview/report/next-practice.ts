/** Chooses the one thing to practice after an interview. */
import type { CheckedEstimate } from '../../../shared/contract/questions.ts';
import type { Report } from '../../../shared/contract/report.ts';
import type { Exercise } from '../../../shared/contract/scorecard.ts';
import { conditionsOf } from '../../pack/design-questions.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import type { Interview } from '../interview.ts';
import { closestDrill } from './closest-drill.ts';
import { isChecked } from './standings.ts';

const WORST_FIRST = ['unsolved', 'fixed with a hint', 'fixed when asked'] as const;

/** A challenge comes before the estimates, and those before the clarifying questions. */
export function nextPractice(interview: Interview, estimates: readonly CheckedEstimate[]): Report['next'] {
  const { challenges, stages } = interview;
  const [worst] = WORST_FIRST.flatMap((standing) => challenges.filter((each) => each.standing === standing));
  if (worst) return { text: `${worst.subject}.`, exercise: exerciseFor(worst, interview) };
  if (estimates.some(({ right }) => right === false || (right === null && stages)))
    return { text: 'Estimation.', exercise: { kind: 'stage', area: 'estimation' } };
  const unchecked = challenges.find((each) => !isChecked(each));
  if (unchecked)
    return { text: `${unchecked.subject}, which we didn't check.`, exercise: exerciseFor(unchecked, interview) };
  if (stages?.unasked.some(({ essential }) => essential))
    return { text: 'Clarifying questions.', exercise: { kind: 'stage', area: 'requirements' } };
  return { text: "A scenario that you haven't seen." };
}

function exerciseFor({ kind, dive, unsafe }: ChallengeRecord, { set, scenario }: Interview): Exercise | undefined {
  const task = kind === 'race' ? conditionsOf(scenario.question)?.flow : undefined;
  const drill = task && closestDrill(set.drills, unsafe, task);
  if (drill) return { kind: 'question', topicId: drill.topic.topicId, questionId: drill.question.questionId };
  return dive && { kind: 'lesson', topicId: dive.topic };
}
