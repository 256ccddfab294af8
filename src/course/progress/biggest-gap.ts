/** Finds the topic on which a learner's results are worst, with the results that show it. */
import { greatest } from '../../shared/util/greatest.ts';
import { groupBy } from '../../shared/util/group-by.ts';
import { listFlawsToPractice, type FlawToPractice } from '../drills/flaws.ts';
import { playsOf } from '../drills/rotation.ts';
import { challengesOfMock, gapsOfMock, type PastInterview } from '../interview/past.ts';
import { STAGE_TOPICS, type PracticedStage } from '../interview/report/gaps.ts';
import type { DesignDrill } from '../pack/design-drills/drill.ts';
import { designDrillsOf } from '../pack/design-drills/offered.ts';
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { isPracticed } from '../practice/choose.ts';
import { firstTries } from '../practice/days.ts';
import { topicsOf } from '../practice/syllabus.ts';
import { missedQuestions } from './mastery.ts';
import { completedAt } from './path.ts';
import { lessonKey, questionKey, reviewsOf, type Progress } from './progress.ts';
import { listMissedChallenges } from './readiness.ts';

export type Evidence =
  | { readonly kind: 'open flaw'; readonly test: string }
  | { readonly kind: 'missed challenge'; readonly challenge: string; readonly mock: string }
  | { readonly kind: 'skipped stage'; readonly stage: PracticedStage }
  | { readonly kind: 'missed drill'; readonly drill: DesignDrill }
  | { readonly kind: 'wrong estimates' | 'missed question' };

export interface BiggestGap {
  /** The topic that teaches it, or the name of a problem that no topic does. */
  readonly subject: DistributedSystemsTopic | string;
  /** The strongest evidence comes first. */
  readonly evidence: readonly Evidence[];
  /** A drill or a flow question that practices it. */
  readonly practice: FlawToPractice['practice'];
}

const WEIGHTS: Readonly<Record<Evidence['kind'], number>> = {
  'open flaw': 4,
  'skipped stage': 3,
  'missed drill': 2,
  'missed challenge': 2,
  'wrong estimates': 2,
  'missed question': 1,
};
/** One missed question alone may be a slip. */
const MIN_WEIGHT = 2;
/** This many right answers on a topic make up for what an earlier mock showed about it. */
const ANSWERS_TO_CLOSE = 3;

interface Sign extends Pick<BiggestGap, 'subject'> {
  readonly evidence: Evidence;
  readonly practice?: BiggestGap['practice'];
}

/** @param past the finished interviews, the oldest first */
export function findBiggestGap(
  progress: Progress,
  past: readonly PastInterview[],
  packs: readonly Pack[],
): BiggestGap | undefined {
  const signs = [...listMockSigns(progress, past, packs), ...listPracticeSigns(progress, packs)].toSorted(
    (one, other) => WEIGHTS[other.evidence.kind] - WEIGHTS[one.evidence.kind],
  );
  const weigh = (some: readonly Sign[]): number => some.reduce((sum, { evidence }) => sum + WEIGHTS[evidence.kind], 0);
  const worst = greatest([...groupBy(signs, ({ subject }) => subject).values()], weigh) ?? [];
  if (weigh(worst) < MIN_WEIGHT) return undefined;
  const [practice] = worst.flatMap((sign) => sign.practice ?? []);
  return { subject: worst[0]!.subject, evidence: worst.map(({ evidence }) => evidence), practice };
}

function listMockSigns(progress: Progress, past: readonly PastInterview[], packs: readonly Pack[]): Sign[] {
  const unlessPracticed = (topicId: string | undefined, { at }: PastInterview, evidence: Evidence): Sign[] => {
    const topic = findTopic(packs, topicId);
    return topic && !hasPracticedSince(at, topic, progress, packs) ? [{ subject: topic, evidence }] : [];
  };
  const flaws = listFlawsToPractice(past, progress, packs);
  const ofFlaws = flaws.flatMap(({ mock, challengeId, practice }): Sign[] => {
    const { subject = '', topic } = mock.challenges?.find(({ id }) => id === challengeId) ?? {};
    const evidence = { kind: 'open flaw', test: titleOf(challengeId, mock) || subject } as const;
    if (!practice) return unlessPracticed(topic, mock, evidence);
    return [{ subject: 'drillId' in practice ? subjectOfDrill(practice, packs) : practice.topic, evidence, practice }];
  });
  const ofChallenges = listMissedChallenges(past)
    .filter(({ mock, id }) => !flaws.some((flaw) => flaw.mock === mock && flaw.challengeId === id))
    .flatMap(({ topic, mock, id, subject }) =>
      unlessPracticed(topic, mock, {
        kind: 'missed challenge',
        challenge: titleOf(id, mock) || subject,
        mock: mock.title,
      }),
    );
  const last = past.findLast(({ kind }) => kind === 'design');
  const ofStages = (last ? gapsOfMock(last) : []).flatMap((gap) => {
    if (gap.kind === 'wrong estimates') return unlessPracticed(STAGE_TOPICS.estimates, last!, { kind: gap.kind });
    const stages = gap.kind === 'skipped stages' ? gap.stages : [];
    return stages.flatMap((stage) => unlessPracticed(STAGE_TOPICS[stage], last!, { kind: 'skipped stage', stage }));
  });
  return [...ofFlaws, ...ofChallenges, ...ofStages];
}

/** The title that a challenge had on the screen. Empty if the mock hasn't stored it. */
function titleOf(challengeId: string, mock: PastInterview): string {
  return challengesOfMock(mock)?.find(({ id }) => id === challengeId)?.title ?? '';
}

/** A missed drill returns on another scenario, so only the latest play of each problem counts. */
function listPracticeSigns(progress: Progress, packs: readonly Pack[]): Sign[] {
  const latest = new Map(playsOf(progress, designDrillsOf(packs)).map((play) => [play.drill.problem, play]));
  const ofDrills = [...latest.values()].flatMap(({ drill, right }): Sign[] =>
    right
      ? []
      : [{ subject: subjectOfDrill(drill, packs), evidence: { kind: 'missed drill', drill }, practice: drill }],
  );
  const ofQuestions = topicsOf(packs).flatMap((subject) =>
    missedQuestions(progress, subject, subject.questions.filter(isPracticed)).map((): Sign => ({
      subject,
      evidence: { kind: 'missed question' },
    })),
  );
  return [...ofDrills, ...ofQuestions];
}

function hasPracticedSince(since: number, topic: DistributedSystemsTopic, progress: Progress, packs: readonly Pack[]) {
  const isRightSince = ({ at, right }: { readonly at: number; readonly right: boolean }) => right && at > since;
  const drills = designDrillsOf(packs).filter((drill) => subjectOfDrill(drill, packs) === topic);
  const questions = topic.questions.filter(isPracticed);
  const known = questions.filter((each) =>
    firstTries(reviewsOf(progress, questionKey(topic, each))).some(isRightSince),
  );
  if (playsOf(progress, drills).some(isRightSince)) return true;
  if (questions.length === 0) return (completedAt(progress, lessonKey(topic)) ?? 0) > since;
  return known.length >= Math.min(ANSWERS_TO_CLOSE, questions.length);
}

function subjectOfDrill({ packId, lesson, problem }: DesignDrill, packs: readonly Pack[]): BiggestGap['subject'] {
  return topicsOf(packs).find((topic) => topic.packId === packId && topic.topicId === lesson) ?? problem;
}

function findTopic(packs: readonly Pack[], id: string | undefined): DistributedSystemsTopic | undefined {
  return topicsOf(packs).find(({ topicId }) => topicId === id);
}
