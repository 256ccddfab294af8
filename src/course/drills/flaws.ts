/** The flaws from mock interviews that a learner still has to drill. */
import * as v from 'valibot';
import { ChallengeRecord } from '../interview/challenges/record.ts';
import { scenarioOf, type PastInterview } from '../interview/past.ts';
import { findDrillOrFlowQuestion, chooseRemedy, type TopicFlowQuestion } from '../interview/report/remedy.ts';
import type { DesignDrill } from '../pack/design-drills/drill.ts';
import { designDrillsIn, designDrillsOf } from '../pack/design-drills/offered.ts';
import type { Pack } from '../pack/model.ts';
import { topicsOf } from '../practice/syllabus.ts';
import { questionsOf } from '../practice/topic-question.ts';
import { questionKey, reviewsOf, type Progress } from '../progress/progress.ts';
import { listOpenFlaws, type Flaw } from '../progress/readiness.ts';
import { playsOf } from './rotation.ts';

export interface FlawToPractice extends Flaw {
  /**
   * The drill or flow question that the mock's review links to. Undefined if the review has only a lesson for the flaw.
   */
  readonly practice: DesignDrill | TopicFlowQuestion | undefined;
}

const Panel = v.object({ challenges: v.array(ChallengeRecord) });

/**
 * The open flaws whose drills the learner hasn't solved since their mocks.
 * @param past the finished interviews, the oldest first
 */
export function listFlawsToPractice(
  past: readonly PastInterview[],
  progress: Progress,
  packs: readonly Pack[],
): FlawToPractice[] {
  return listOpenFlaws(past)
    .map((flaw) => ({ ...flaw, practice: findPracticeForFlaw(flaw, packs) }))
    .filter(
      ({ mock, practice }) => !practice || !listSolvingTimes(practice, progress, packs).some((at) => at > mock.at),
    );
}

function findPracticeForFlaw({ mock, challengeId }: Flaw, packs: readonly Pack[]): FlawToPractice['practice'] {
  const [ref, panel] = [scenarioOf(mock), v.safeParse(Panel, mock.panel)];
  const record = panel.success ? panel.output.challenges.find(({ id }) => id === challengeId) : undefined;
  if (!ref || !record) return undefined;
  const questions = questionsOf(topicsOf(packs).filter(({ packId }) => packId === ref.packId));
  const { question } =
    questions.find(({ topic, question }) => topic.topicId === ref.topicId && question.questionId === ref.questionId) ??
    {};
  const { practice } = chooseRemedy(record, question?.kind === 'design' ? question : undefined, questions);
  return findDrillOrFlowQuestion(record, designDrillsIn(packs, ref), practice);
}

/** A missed design drill returns on another scenario, so every drill on its problem counts. */
function listSolvingTimes(
  practice: DesignDrill | TopicFlowQuestion,
  progress: Progress,
  packs: readonly Pack[],
): number[] {
  const plays =
    'drillId' in practice
      ? playsOf(
          progress,
          designDrillsOf(packs).filter(({ problem }) => problem === practice.problem),
        )
      : reviewsOf(progress, questionKey(practice.topic, practice.question));
  return plays.filter(({ right }) => right).map(({ at }) => at);
}
