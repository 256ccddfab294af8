/** Sorts the evidence of an interview by area, and rates each one. */
import { REVIEW_AREAS, type RatedArea, type ReviewArea, type Scorecard } from '../../../shared/contract/scorecard.ts';
import { depthEvidence } from './depth.ts';
import type { Evidence, Performance } from './performance.ts';
import { foresightOf, gistOf, isSevere, type FollowUp, type Problem } from '../walkthrough/follow-ups.ts';

/** The share of an area's evidence that has to be in the candidate's favor. */
const STRONG = 0.75;
const MIXED = 0.4;

export function scorecardOf(performance: Performance): Omit<Scorecard, 'reason'> {
  const { followUps, problems, remarks } = performance.design;
  const evidence = [
    ...(performance.observed ?? []),
    ...(performance.probed ? depthEvidence(performance.probed) : []),
    ...ofDesign(performance),
    ...ofNumbers(performance),
    ...ofPoints(performance),
  ];
  const surprises = followUps.flatMap(({ problem, seen }) =>
    !problem && seen && isSevere(seen.impact) ? seen.text : [],
  );
  return {
    areas: REVIEW_AREAS.map((area) => rated(area, evidence)),
    foreseen: followUps.filter((each) => isForeseen(each, problems)).map((each) => toldOf(each, problems)),
    helped: followUps
      .filter((each) => (each.problem ? !isForeseen(each, problems) : foresightOf(each) === 'wrong'))
      .map((each) => toldOf(each, problems)),
    remarks: [...remarks, ...surprises],
  };
}

/** Where no run shows a problem, it takes a fix without a hint. */
function isForeseen(followUp: FollowUp, left: readonly Problem[]): boolean {
  const { id, shownBy, isHinted } = followUp;
  return shownBy ? foresightOf(followUp) === 'right' : !isHinted && !left.some((each) => each.id === id);
}

function toldOf(followUp: FollowUp, left: readonly Problem[]): string {
  const { id, problem, isHinted, defense } = followUp;
  if (!problem) return followUp.question;
  const question = followUp.isTold ? gistOf(problem) : followUp.question;
  if (left.some((each) => each.id === id)) return `${question} You ${defense ? 'defended it' : 'left it unfixed'}.`;
  return `${question} You fixed it${isHinted ? ' with a hint' : ''}.`;
}

function rated(area: ReviewArea, all: readonly Evidence[]): RatedArea {
  const evidence = all.filter((each) => each.area === area);
  const counting = evidence.filter(({ outcome }) => outcome !== 'unchecked');
  const faults = counting.filter(
    ({ outcome, practice, earnsNothing }) => outcome !== 'met' || (earnsNothing && practice),
  );
  const mistake = faults.find(({ isDecisive }) => isDecisive) ?? faults.find(({ practice }) => practice) ?? faults[0];
  return {
    area,
    rating: ratingOf(counting),
    evidence: evidence.map(({ text, outcome, source }) => ({ text, outcome, source })),
    practice: mistake?.practice ?? mistake?.text ?? '',
    ...(mistake && { exercise: mistake.exercise ?? { kind: 'stage', area } }),
  };
}

function ratingOf(evidence: readonly Evidence[]): RatedArea['rating'] {
  const earning = evidence.filter(({ earnsNothing }) => !earnsNothing);
  if (earning.length === 0) return null;
  if (evidence.some(({ isDecisive }) => isDecisive)) return 'weak';
  const lowering = evidence.filter(({ earnsNothing, outcome }) => earnsNothing && outcome !== 'met');
  const share = Math.min(shareOf(earning), shareOf([...earning, ...lowering]));
  return share >= STRONG ? 'strong' : share >= MIXED ? 'mixed' : 'weak';
}

function shareOf(evidence: readonly Evidence[]): number {
  return (
    evidence.reduce((sum, { outcome }) => sum + { met: 1, partly: 0.5, missed: 0, unchecked: 0 }[outcome], 0) /
    evidence.length
  );
}

function* ofDesign({ design: { problems, strengths, followUps }, lessons }: Performance): Iterable<Evidence> {
  const source = 'checked';
  const about = (problem: Problem): Omit<Evidence, 'text' | 'outcome'> => {
    const topicId = lessons?.get(problem.id);
    const practice = `${gistOf(problem)} ${problem.remedy}`;
    return { area: problem.area, source, practice, ...(topicId && { exercise: { kind: 'lesson', topicId } }) };
  };
  for (const problem of problems) {
    const { statement, isUnderChange } = problem;
    const text = isUnderChange ? `After the change: ${statement}` : statement;
    yield { ...about(problem), text, outcome: 'missed', isDecisive: !isUnderChange };
  }
  for (const { area, text } of strengths) yield { area, text, outcome: 'unchecked', source };
  for (const followUp of followUps) {
    const { id, problem, question, shownBy, isHinted, defense } = followUp;
    const foresight = foresightOf(followUp);
    if (foresight !== 'inconclusive')
      yield {
        area: shownBy === 'load' ? 'scaling' : 'failures',
        text: `${foresight === 'right' ? 'Predicted' : 'Mispredicted'}: ${question}`,
        outcome: foresight === 'right' ? 'met' : 'missed',
        source,
        earnsNothing: problem !== undefined,
      };
    if (problem && !problems.some((left) => left.id === id)) {
      const text = `Fixed ${isHinted ? 'with a hint' : 'when asked'}: ${gistOf(problem)}`;
      yield { ...about(problem), text, outcome: isHinted ? 'partly' : 'met', earnsNothing: true };
    }
    // No code can tell whether a defense is a good one.
    if (problem && defense)
      yield {
        area: 'trade-offs',
        text: `You kept a problem, and said: “${defense}”`,
        outcome: 'partly',
        source: 'self',
        earnsNothing: true,
      };
  }
}

function* ofNumbers({ estimates, miscalculations }: Performance): Iterable<Evidence> {
  const common = { area: 'estimation', source: 'checked' } as const;
  for (const { ask, given, right, because } of estimates)
    if (right !== null)
      yield {
        ...common,
        text: `${ask}: ${given}`,
        outcome: right ? 'met' : 'missed',
        practice: `${ask}: you said ${given}. ${because}`,
      };
  for (const text of miscalculations) yield { ...common, text, outcome: 'missed' };
}

function* ofPoints({ points }: Performance): Iterable<Evidence> {
  for (const { area, text, verdict, source, quote } of points)
    if (area && verdict)
      yield {
        area,
        text: quote ? `${text} You said: “${quote}”` : text,
        outcome: verdict,
        source,
        practice: `Answer again, with this point: ${text}`,
      };
}
