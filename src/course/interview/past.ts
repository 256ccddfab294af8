/**
 * Finished mock interviews. They are kept among the learner's written answers, so they are exported, imported and reset
 * with them.
 */
import * as v from 'valibot';
import { Grade } from '../../shared/contract/scorecard.ts';
import type { TopicQuestion } from '../practice/topic-question.ts';

const PREFIX = 'interview/';

const Score = v.object({ points: v.number(), of: v.number() });
/** Earlier versions kept the verdict with a language model's review, and a share that disagreed with it. */
const EarlierPanel = v.object({
  review: v.object({ decision: v.object({ ...Score.entries, hire: v.optional(v.boolean()) }) }),
});
const ReviewedPanel = v.object({ review: v.object({}) });
const ScenarioPanel = v.object({
  set: v.object({
    questions: v.tuple([v.object({ packId: v.string(), topicId: v.string(), questionId: v.string() })]),
  }),
});

const PastInterview = v.object({
  /** When it began. */
  at: v.number(),
  kind: v.picklist(['design', 'technical']),
  title: v.string(),
  /** The share of the points that the answers got. */
  share: v.number(),
  /** The same in numbers, as in its review. Earlier versions didn't keep them. */
  score: v.optional(Score),
  /** The verdict of a design interview. Earlier versions didn't keep it. */
  grade: v.optional(Grade),
  /** The data from which the panel can show it again. */
  panel: v.unknown(),
});
export type PastInterview = v.InferOutput<typeof PastInterview>;

/** The key under which an interview is kept, and its text. */
export function writtenInterview(interview: PastInterview): readonly [key: string, text: string] {
  return [`${PREFIX}${interview.at}`, JSON.stringify(interview)];
}

/** The oldest first. @param written all written answers by key */
export function pastInterviews(written: Readonly<Record<string, string>>): PastInterview[] {
  return Object.entries(written)
    .filter(([key]) => key.startsWith(PREFIX))
    .flatMap(([, text]) => readInterview(text) ?? [])
    .toSorted((one, other) => one.at - other.at);
}

/** Whether the learner awarded the points, without a language model. */
export function isSelfAssessed({ panel }: PastInterview): boolean {
  return !v.is(ReviewedPanel, panel);
}

/** The verdict of the latest interview about a scenario, if it had one. @param past the oldest first */
export function latestGrade(past: readonly PastInterview[], { topic, question }: TopicQuestion): Grade | undefined {
  return past.findLast(({ kind, panel }) => {
    if (kind !== 'design' || !v.is(ScenarioPanel, panel)) return false;
    const [{ packId, topicId, questionId }] = panel.set.questions;
    return packId === topic.packId && topicId === topic.topicId && questionId === question.questionId;
  })?.grade;
}

/** Undefined if it's damaged or comes from a newer version. */
function readInterview(text: string): PastInterview | undefined {
  try {
    const interview = v.parse(PastInterview, JSON.parse(text));
    const earlier = v.is(EarlierPanel, interview.panel) ? interview.panel.review.decision : undefined;
    const score = interview.score ?? (earlier && { points: earlier.points, of: earlier.of });
    return {
      ...(earlier?.hire !== undefined && { grade: earlier.hire ? 'hire' : 'no-hire' }),
      ...interview,
      ...(score && { score, share: score.points / score.of }),
    };
  } catch {
    return undefined;
  }
}
