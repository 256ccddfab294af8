/** A line of facts for each stage of a mock. A stage is only green if code or a language model has checked it. */
import type { CheckedEstimate } from '../../../shared/contract/questions.ts';
import type { Outcome, StageLine } from '../../../shared/contract/report.ts';
import { NOTE_STAGES, STAGE_TITLES, type Stage } from '../../../shared/contract/stages.ts';
import { counted } from '../../../shared/util/numbers.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import type { Interview } from '../interview.ts';
import { countKeyQuestions } from '../stages/forgotten.ts';
import type { Stages } from '../stages/stages.ts';
import { isSkipped, readRecord, type MockRecord } from './gaps.ts';
import { isTest, outcomeOf } from './outcome.ts';
import { labelOutcome } from './tests.ts';

type Line = Omit<StageLine, 'name'>;

const MINUTE = 60_000;
const SKIPPED: Line = { tone: 'failed', facts: ['Skipped'] };

const TONES: Readonly<Record<Outcome, Line['tone']>> = {
  'still breaks': 'failed',
  'broke, then held': 'mixed',
  held: 'good',
  'not tested': 'unchecked',
};

/** Nobody has read an API, a data model or a wrap-up, so they only have a line if they were skipped. */
export function listStageLines(interview: Interview): StageLine[] {
  const { stages, state, challenges } = interview;
  const record = readRecord(state);
  const lineOf = (stage: Stage, describe?: (stages: Stages) => Line): StageLine[] => {
    const line = stages?.workOf(stage) && (isSkipped(stage, record) ? SKIPPED : describe?.(stages));
    return line ? [{ name: STAGE_TITLES[stage], ...line }] : [];
  };
  const dives = describeDives(interview);
  return [
    ...lineOf('requirements', describeQuestions),
    ...lineOf('estimates', () => describeEstimates(interview)),
    ...NOTE_STAGES.flatMap((stage) => lineOf(stage)),
    { name: 'Design', ...describeDesign(interview, record) },
    ...challenges.filter(isTest).map(describeTest),
    ...(dives ? [{ name: 'Deep dives', ...dives }] : []),
    ...lineOf('wrap-up'),
  ];
}

/** Such as "31 of 45 minutes". Undefined for an interview without stages, whose time isn't recorded. */
export function describeDuration({ stages }: Interview): string | undefined {
  if (!stages) return undefined;
  const minutesOf = (key: 'spent' | 'planned'): number =>
    Math.ceil(stages.pace.reduce((sum, slot) => sum + (slot[key] ?? 0), 0) / MINUTE);
  return `${minutesOf('spent')} of ${minutesOf('planned')} minutes`;
}

function describeQuestions(stages: Stages): Line {
  const { asked, of, areTooFew } = countKeyQuestions(stages);
  if (of === 0) return { tone: 'unchecked', facts: ['Not checked'] };
  const shortfall = asked === 0 ? 'failed' : 'mixed';
  const tone = areTooFew ? shortfall : 2 * asked >= of ? 'good' : 'unchecked';
  return { tone, facts: [`${asked} of ${counted(of, 'key question')}`] };
}

function describeEstimates({ answers, state: { review } }: Interview): Line {
  const { estimates, miscalculations } = answers.numbers(review?.estimates);
  const count = (fits: (estimate: CheckedEstimate) => unknown): number => estimates.filter(fits).length;
  const counts = {
    right: count(({ right, isAssumed }) => right && !isAssumed),
    wrong: count(({ right }) => right === false),
    assumed: count(({ right, isAssumed }) => right && isAssumed),
    missing: count(({ right }) => right === null),
  };
  const { right, wrong, missing } = counts;
  const hasNumbers = missing < estimates.length;
  const told = Object.entries(counts).flatMap(([name, number]) => (number > 0 ? `${number} ${name}` : []));
  const facts = [
    ...(hasNumbers ? [told.join(', ')] : []),
    ...(miscalculations.length > 0 ? [counted(miscalculations.length, 'wrong formula')] : []),
  ];
  if (facts.length === 0) return { tone: 'unchecked', facts: ['Not checked'] };
  const flawless = right > 0 ? 'good' : 'unchecked';
  return {
    tone: wrong + missing + miscalculations.length === 0 ? flawless : wrong > right ? 'failed' : 'mixed',
    facts,
    ...(answers.areSpoken && hasNumbers && { source: 'As the model heard them' }),
  };
}

/** The walk-through takes the candidate's word for each box, so it can find a flaw but earns no tick. */
function describeDesign({ design }: Interview, { walked: { jobs, flaws } }: MockRecord): Line {
  if (isBlank(design)) return { tone: 'failed', facts: ['No drawing'] };
  const count = (standing: string): number => jobs.filter((job) => job.standing === standing).length;
  const facts = [
    ...(flaws.length > 0 ? [counted(flaws.length, 'flaw')] : []),
    ...(count('unusual') > 0 ? [counted(count('unusual'), 'unusual choice')] : []),
    ...(count('open') > 0 ? [`${counted(count('open'), 'job')} left open`] : []),
  ];
  if (facts.length > 0) return { tone: flaws.length > 0 ? 'failed' : 'mixed', facts };
  if (jobs.length > 0) return { tone: 'unchecked', facts: [`${counted(jobs.length, 'job')}, by your word`] };
  return { tone: 'unchecked', facts: [counted(readDesign(design).boxes.length, 'box', 'boxes')] };
}

function describeTest(test: ChallengeRecord): StageLine {
  return { name: test.title, tone: test.isSkipped ? 'failed' : TONES[outcomeOf(test)], facts: [labelOutcome(test)] };
}

function describeDives({ challenges }: Interview): Line | undefined {
  const dives = challenges.filter((each) => !isTest(each));
  if (dives.length === 0) return undefined;
  if (dives.every((dive) => dive.isSkipped)) return SKIPPED;
  const answers = dives.flatMap(({ dive }) => dive?.answers ?? []);
  const unaided = answers.filter(({ result }) => result === 'unaided').length;
  const unsolved = dives.filter(({ standing }) => standing === 'unsolved').length;
  const markers = dives.map(({ dive }) => dive?.markedBy);
  const isSelfMarked = markers.includes('self');
  const facts = [
    unsolved > 0 ? `${unsolved} of ${dives.length} unsolved` : `${unaided} of ${answers.length} right without help`,
  ];
  const source = isSelfMarked ? 'Marked by you' : markers.includes('model') ? 'Marked by the model' : undefined;
  if (unsolved === dives.length || 2 * unaided < answers.length) return { tone: 'failed', facts, source };
  if (dives.some(({ standing }) => standing !== 'held' && standing !== 'not checked'))
    return { tone: 'mixed', facts, source };
  const isChecked = !isSelfMarked && dives.every(({ standing }) => standing === 'held');
  return { tone: isChecked ? 'good' : 'unchecked', facts, source };
}
