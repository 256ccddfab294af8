/** The review of a design interview. Code can find a flaw but can't certify a design, so there is no verdict. */
import type { MarkedAnswer } from '../../../shared/contract/dives.ts';
import type { Report, ReportedChallenge } from '../../../shared/contract/report.ts';
import { STAGE_TITLES, STAGES } from '../../../shared/contract/stages.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { OPERATIONS, tellPoints } from '../challenges/question.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import type { Interview } from '../interview.ts';
import { opinionInWords } from '../model-review.ts';
import { modelAnswerTo } from '../stages/feedback.ts';
import { tellAspects } from './aspects.ts';
import { leadOf, ownDrawingOf, strongDrawingOf } from './lead.ts';
import { nextPractice } from './next-practice.ts';
import { tellUntested } from './untested.ts';
import { MARKERS, tellMarker, tellStanding, toneOf } from './wording.ts';

const MISTAKE_LABELS: Readonly<Record<ChallengeRecord['kind'], string>> = {
  load: 'What broke',
  incident: 'What broke',
  race: 'Bug found',
  boxes: 'Flaw found',
  dive: 'What went wrong',
};

/**
 * The review of a design interview. Undefined for a technical round, and for an interview that ended with the verdict
 * of an earlier version.
 */
export function reportOn(interview: Interview): Report | undefined {
  const { scenario, challenges, answers, level } = interview;
  const { review, decision, operations } = interview.state;
  if (scenario.question.kind !== 'design' || decision) return undefined;
  const numbers = answers.numbers(review?.estimates);
  const own = ownDrawingOf(interview);
  return {
    ...leadOf(challenges),
    ...(!isBlank(own.text) && { drawings: { own: own.title, strong: strongDrawingOf(interview)?.title } }),
    caveat: caveatOn(interview),
    challenges: [...challenges.map(viewOfChallenge), ...(operations ? [viewOfOperations(operations)] : [])],
    untested: tellUntested(challenges, scenario.question.challenges ?? []),
    ...numbers,
    expected: scenario.question.levels?.[level],
    next: nextPractice(interview, numbers.estimates),
    opinion: review && opinionInWords(review, challenges),
    comparisons: comparisonsIn(interview),
  };
}

function caveatOn({ set, state, isGuided, isDecidedByMarks }: Interview): string {
  const unread = state.review
    ? 'Only a language model has read your API, data model and explanations.'
    : "Your API, data model and explanations weren't graded, so there is no hiring verdict.";
  if (set.own !== undefined) return `No check knows what this system has to do. ${unread}`;
  if (isDecidedByMarks) return `${unread} The marks on the rubric decide your progress in this topic.`;
  return isGuided ? `${unread} You saw model answers, so this doesn't count toward readiness.` : unread;
}

function viewOfChallenge(record: ChallengeRecord): ReportedChallenge {
  const {
    id,
    kind,
    title,
    defining,
    standing,
    fact,
    mistake,
    laterMistakes = [],
    basis,
    run,
    flow,
    dive,
    inWords,
  } = record;
  const marker = tellMarker(record);
  const aspects = tellAspects(record);
  const isTold = (text: string): boolean => [fact, ...aspects].some((line) => line.includes(text));
  // A dive's slips stand among its answers.
  const isFlawed = !dive || ['after pushback', 'with help', 'never'].includes(dive.found ?? '');
  const mistakes = (isFlawed ? [mistake ?? [], laterMistakes].flat() : []).filter((each) => !isTold(each));
  const label = MISTAKE_LABELS[kind];
  return {
    id,
    title,
    defining,
    standing,
    label: tellStanding(record),
    tone: toneOf(record),
    ...(marker !== undefined && { marker }),
    fact,
    ...(aspects.length > 0 && { aspects: [...aspects] }),
    mistakes: mistakes.map((each) => `${label}: ${each}`),
    ...(basis?.length && { basis: basis.join(' ') }),
    hasRun: (run ?? flow) !== undefined,
    ...(dive && { dive: dive.dive }),
    ...(inWords && { inWords }),
  };
}

/** The answer on operations is listed among the challenges, but counts toward no result. */
function viewOfOperations(answer: MarkedAnswer): ReportedChallenge {
  const made = answer.points.filter(({ isMade }) => isMade).length;
  const isAnswered = 2 * made > answer.points.length;
  const [label, tone] = isAnswered
    ? (['Answered', 'claimed'] as const)
    : made > 0
      ? (['Partly answered', 'risk'] as const)
      : (['Missed', 'failed'] as const);
  return {
    id: 'the operations',
    title: OPERATIONS.title,
    defining: false,
    standing: 'not checked',
    label,
    tone,
    ...(answer.markedBy && { marker: MARKERS[answer.markedBy] }),
    fact: tellPoints(answer),
    mistakes: [],
    hasRun: false,
    inWords: answer,
  };
}

/** Without stages, the answer is one text, which stands above the worked solution. */
function comparisonsIn({ stages }: Interview): Report['comparisons'] {
  if (!stages) return [];
  return STAGES.filter((stage) => stage !== 'deep-dives')
    .map((stage) => ({
      title: STAGE_TITLES[stage],
      own: stages.workOf(stage)?.text ?? '',
      model: modelAnswerTo(stage, stages),
    }))
    .filter(({ own, model }) => own !== '' || model !== '');
}
