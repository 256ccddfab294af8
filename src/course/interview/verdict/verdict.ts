/** Gathers what an interview has shown, and has it decided. */
import type { Decision } from '../../../shared/contract/questions.ts';
import type { Exercise } from '../../../shared/contract/scorecard.ts';
import { hasQuestion } from '../evidence.ts';
import { closestDrill } from '../probing/closest-drill.ts';
import { isSafe } from '../probing/flow-check.ts';
import { observedIn } from '../stages/feedback.ts';
import { decide, scoreOf, totalOf } from './decision.ts';
import type { Performance, Probed } from './performance.ts';
import { conditionsOf } from '../../pack/design-questions.ts';
import { scenarioName } from '../../practice/interview.ts';
import type { Interview } from '../interview.ts';
import type { PastInterview } from '../past.ts';
import { recordOf } from '../walkthrough/walkthroughs.ts';

/** Undefined unless it is about a design. */
export function verdictOn(interview: Interview): Decision | undefined {
  const { set, state, phase, answers, drawn, stages } = interview;
  const [scenario] = drawn;
  if (!scenario) return undefined;
  const written = writtenPerformance(interview);
  if (phase.kind === 'review' && phase.isFrozen)
    return state.decision && { ...state.decision, points: totalOf(written.points) };
  const probed = probedIn(interview);
  return decide({
    ...written,
    hasConditions: scenario.conditions !== undefined,
    probed: probed && { ...probed, drill: drillFor(interview) },
    lessons: new Map(set.dives.flatMap(({ about, topic }) => about.map((id) => [`gap ${id}`, topic] as const))),
    isOffTopic: answers.isOffTopic,
    design: recordOf(state.walkthroughs, drawn),
    ...(stages && { observed: observedIn(stages), isGuided: interview.isGuided }),
    isSpoken: interview.isSpoken,
  });
}

/** What the texts and the numbers have shown. */
export function writtenPerformance({
  answers,
  level,
  state: { review },
}: Interview): Omit<Performance, 'design' | 'hasConditions'> {
  const points = answers.points(review?.points ?? {});
  return { level, points, opinion: review?.opinion, ...answers.numbers(review?.estimates) };
}

export function probedIn({ state: { probing }, stages, text }: Interview): Probed | undefined {
  if (!probing) return undefined;
  const hasClarified = stages ? stages.asked.length > 0 || stages.unasked.length === 0 : hasQuestion(text);
  return { flow: probing.flow, dives: probing.done.map(({ outcome }) => outcome), hasClarified };
}

/** A finished interview as the list of past ones shows it. */
export function summaryOf({ set, state, answers, scenario, isGuided }: Interview): Omit<PastInterview, 'panel'> {
  const at = set.since ?? 0;
  if (!state.decision) return { at, kind: 'technical', title: set.title, share: answers.share() };
  const points = answers.points(state.review?.points ?? {});
  const score = { points: scoreOf(points), of: points.length };
  const title = scenarioName(scenario.question) + (isGuided ? ' (guided)' : '');
  return { at, kind: 'design', title, score, share: score.points / score.of, grade: state.decision.grade };
}

/** Undefined if the flow was right from the start, or if the pack has no drills. */
function drillFor({ set, state, scenario }: Interview): Exercise | undefined {
  const task = conditionsOf(scenario.question)?.flow;
  const { flow, unsafe } = state.probing ?? {};
  if (!task || !flow || (isSafe(flow) && flow.help === 'none')) return undefined;
  const drill = closestDrill(set.drills, unsafe, task);
  return drill && { kind: 'question', topicId: drill.topic.topicId, questionId: drill.question.questionId };
}
