/** A finished interview as the list of past ones shows it. */
import { scenarioName } from '../../practice/interview.ts';
import { scoreOf } from '../earlier-decision.ts';
import type { Interview } from '../interview.ts';
import type { PastInterview } from '../past.ts';

export function summaryOf(interview: Interview): Omit<PastInterview, 'panel'> {
  const { set, state, answers, scenario, isGuided } = interview;
  const common = { at: set.since ?? 0, share: answers.share() };
  if (scenario.question.kind !== 'design') return { ...common, kind: 'technical', title: set.title };
  const title = scenarioName(scenario.question) + (isGuided ? ' (guided)' : '');
  if (state.decision) {
    const points = answers.points(state.review?.points ?? {});
    const score = { points: scoreOf(points), of: points.length };
    return { ...common, kind: 'design', title, score, grade: state.decision.grade };
  }
  const challenges = interview.challenges.map(({ id, kind, subject, variant, standing, dive }) => ({
    id,
    subject,
    variant,
    standing,
    ...(dive && { topic: dive.topic }),
    ...(dive && kind === 'dive' && { dive: dive.dive }),
  }));
  return { ...common, kind: 'design', title, challenges, isGuided };
}
