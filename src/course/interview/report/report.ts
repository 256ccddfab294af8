/** Builds the review of a design interview. Code can test a design but can't judge a person, so it has no verdict. */
import { OUTCOMES, type Report } from '../../../shared/contract/report.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { titleOf } from '../../practice/interview.ts';
import type { Interview } from '../interview.ts';
import { describeOpinion } from '../model-review.ts';
import { listComparisons, listOtherPoints } from './comparison.ts';
import { chooseOwnDrawing, chooseStrongDrawing } from './drawings.ts';
import { findGaps, readRecord } from './gaps.ts';
import { headlineOf } from './headline.ts';
import { listOmissions } from './omissions.ts';
import { isTest } from './outcome.ts';
import { linkGapToPractice } from './practice.ts';
import { describeDuration, listStageLines } from './stage-lines.ts';
import { reportTalks } from './talks.ts';
import { reportTest } from './tests.ts';

/**
 * Builds the review. Returns undefined for a technical round, and for an interview that ended with the verdict of an
 * earlier version.
 */
export function reportOn(interview: Interview): Report | undefined {
  const { scenario, challenges, answers, set, isGuided } = interview;
  const { review, decision } = interview.state;
  if (scenario.question.kind !== 'design' || decision) return undefined;
  const tests = challenges
    .filter(isTest)
    .map((test) => reportTest(test, interview))
    .toSorted((one, other) => OUTCOMES.indexOf(one.outcome) - OUTCOMES.indexOf(other.outcome));
  const record = readRecord(interview.state);
  const { fact, details } = headlineOf(record);
  return {
    title: `${set.own ?? titleOf(scenario.question)}${isGuided ? ' (guided)' : ''}`,
    duration: describeDuration(interview),
    summary: fact.endsWith('?”') ? fact : `${fact}.`,
    details,
    practice: findGaps(record).flatMap((gap) => linkGapToPractice(gap, interview) ?? [])[0],
    stages: listStageLines(interview),
    tests,
    comparisons: listComparisons(interview),
    otherPoints: listOtherPoints(interview),
    omissions: listOmissions(interview),
    drawings: [
      ...(isBlank(chooseOwnDrawing(interview).text) ? [] : (['own'] as const)),
      ...(chooseStrongDrawing(interview) ? (['strong'] as const) : []),
    ],
    talks: reportTalks(interview),
    ...answers.numbers(review?.estimates),
    opinion: review && describeOpinion(review, interview),
  };
}
