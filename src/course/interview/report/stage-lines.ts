/** A line of facts for each stage of a mock. A stage is only green if code or a language model has checked it. */
import type { StageLine } from '../../../shared/contract/report.ts';
import type { Stage } from '../../../shared/contract/stages.ts';
import { counted } from '../../../shared/util/numbers.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import type { Interview } from '../interview.ts';
import type { Stages } from '../stages/stages.ts';
import { absenceOf, readRecord, type MockRecord } from './gaps.ts';
import { isTest, outcomeOf } from './outcome.ts';

type Line = Omit<StageLine, 'name'>;

const MINUTE = 60_000;
const SKIPPED: Line = { tone: 'failed', facts: ['Skipped'] };
/** The candidate may have said it aloud, so it earns nothing and costs nothing. */
const UNWRITTEN: Line = { tone: 'unchecked', facts: ['Nothing written'] };

export function listStageLines(interview: Interview): StageLine[] {
  const { stages, state } = interview;
  const record = readRecord(state);
  const unlessSkipped = (stage: Stage, describe: (stages: Stages) => Line): Line | undefined =>
    stages?.workOf(stage) && (absenceOf(stage, record) === 'skipped' ? SKIPPED : describe(stages));
  const lines = {
    Requirements: unlessSkipped('requirements', describeQuestions),
    Estimates: unlessSkipped('estimates', () => describeEstimates(interview)),
    'API and data': stages?.workOf('api') && describeApiAndData(interview, record),
    Design: describeDesign(interview),
    Tests: describeTests(interview),
    'Deep dives': describeDives(interview),
    'Wrap-up': unlessSkipped('wrap-up', () => (absenceOf('wrap-up', record) ? UNWRITTEN : describeWords(interview))),
  };
  return Object.entries(lines).flatMap(([name, line]) => (line ? { name, ...line } : []));
}

/** Such as "31 of 45 minutes". Undefined for an interview without stages, whose time isn't recorded. */
export function describeDuration({ stages }: Interview): string | undefined {
  if (!stages) return undefined;
  const minutesOf = (key: 'spent' | 'planned'): number =>
    Math.ceil(stages.pace.reduce((sum, slot) => sum + (slot[key] ?? 0), 0) / MINUTE);
  return `${minutesOf('spent')} of ${minutesOf('planned')} minutes`;
}

/** Nobody asks everything in five minutes, so half of the key questions are enough. */
function describeQuestions({ facts, unasked, forgotten }: Stages): Line {
  const key = facts.filter(({ essential }) => essential);
  if (key.length === 0) return { tone: 'unchecked', facts: ['Not checked'] };
  const asked = key.filter((fact) => !unasked.includes(fact)).length;
  // A fact that the candidate has stated, or may have asked for in other words, earns nothing and costs nothing.
  const shortfall = asked === 0 ? 'failed' : 'mixed';
  const tone = 2 * asked >= key.length ? 'good' : 2 * forgotten.length <= key.length ? 'unchecked' : shortfall;
  return { tone, facts: [`${asked} of ${counted(key.length, 'key question')}`] };
}

function describeEstimates({ answers, state: { review } }: Interview): Line {
  const { estimates, miscalculations } = answers.numbers(review?.estimates);
  const [right = 0, wrong = 0] = [true, false].map((is) => estimates.filter((each) => each.right === is).length);
  const missing = estimates.length - right - wrong;
  const facts = [
    ...(right + wrong > 0 ? [`${right} of ${estimates.length} right`] : []),
    ...(right + wrong > 0 && missing > 0 ? [`${missing} missing`] : []),
    ...(miscalculations.length > 0 ? [counted(miscalculations.length, 'wrong formula')] : []),
  ];
  if (facts.length === 0) return { tone: 'unchecked', facts: ['Not checked'] };
  const isFlawless = right === estimates.length && miscalculations.length === 0;
  return {
    tone: isFlawless ? 'good' : wrong > right ? 'failed' : 'mixed',
    facts,
    ...(answers.areSpoken && right + wrong > 0 && { source: 'As the model heard them' }),
  };
}

function describeApiAndData(interview: Interview, record: MockRecord): Line {
  const [api, data] = [absenceOf('api', record), absenceOf('data-model', record)];
  if (api && data) return api === 'skipped' ? SKIPPED : UNWRITTEN;
  if (!api && !data) return describeWords(interview);
  return { tone: 'mixed', facts: [api ? 'No API' : 'No data model'] };
}

/** Code reads no words, and a model's review marks the points of the whole answer rather than a stage. */
function describeWords({ isSpoken }: Interview): Line {
  return { tone: 'unchecked', facts: [isSpoken ? 'Answered' : 'Written'], source: 'Not checked' };
}

/** Only the tests say anything about the drawing. */
function describeDesign({ design, stages }: Interview): Line {
  if (isBlank(design)) return { tone: 'failed', facts: ['No drawing'] };
  const boxes = counted(readDesign(design).boxes.length, 'box', 'boxes');
  const spent = stages?.workOf('design')?.spent;
  return { tone: 'unchecked', facts: [spent ? `${boxes}, in ${Math.ceil(spent / MINUTE)} min` : boxes] };
}

function describeTests({ challenges }: Interview): Line {
  const results = challenges.filter(isTest).map((test) => (test.isSkipped ? 'skipped' : outcomeOf(test)));
  if (results.length === 0) return { tone: 'unchecked', facts: ['None'] };
  const facts = (['still breaks', 'skipped', 'broke, then held', 'held', 'not tested'] as const).flatMap((result) => {
    const { length } = results.filter((each) => each === result);
    return length === 0 ? [] : `${length} ${result === 'still breaks' ? 'failed' : result}`;
  });
  if (results.includes('still breaks') || results.every((each) => each === 'skipped')) return { tone: 'failed', facts };
  if (results.includes('skipped') || results.includes('broke, then held')) return { tone: 'mixed', facts };
  if (!results.includes('held')) return { tone: 'unchecked', facts };
  return { tone: results.includes('not tested') ? 'mixed' : 'good', facts };
}

function describeDives({ challenges }: Interview): Line | undefined {
  const dives = challenges.filter((each) => !isTest(each));
  if (dives.length === 0) return undefined;
  if (dives.every(({ isSkipped }) => isSkipped)) return SKIPPED;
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
