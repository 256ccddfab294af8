/**
 * Finished mock interviews. They are kept among the learner's written answers, so they are exported, imported and reset
 * with them.
 */
import * as v from 'valibot';
import { CHALLENGE_STATUSES } from '#shared/contract/design/challenge.ts';
import { capitalized } from '#shared/util/text.ts';
import { memoized } from '#shared/util/memoized.ts';
import { Grade } from '#shared/contract/interview/scorecard.ts';
import { startOfDay } from '../practice/days.ts';
import { convertRounds, FORMER_ROUNDS, migratePast, type FormerRound } from './legacy/past/index.ts';
import { findGaps, readRecord, type InterviewGap } from './report/gaps.ts';
import { headlineOf } from './report/headline.ts';
import type { MarkedRow } from './report/marks.ts';
import { hasTooManySkips } from './report/outcome.ts';
import { Conversation } from './talk/conversation.ts';
import { verdictOf, type Verdict } from './talk/feedback.ts';
import { VERSION } from './version.ts';

const PREFIX = 'interview/';

/** Where finished rounds are stored, and how they are read. */
export const FINISHED_ROUNDS = {
  prefix: PREFIX,
  keyOf: (at: number): string => `${PREFIX}${at}`,
  read: readInterview,
  isDeletionFinal: true,
};

const LaterPanel = v.object({ version: v.pipe(v.number(), v.gtValue(VERSION)) });
const Score = v.object({ points: v.number(), of: v.number() });
const ReviewedPanel = v.object({ review: v.object({}) });
export const ScenarioRef = v.object({ packId: v.string(), topicId: v.string(), questionId: v.string() });
export type ScenarioRef = v.InferOutput<typeof ScenarioRef>;
const ScenarioPanel = v.object({ set: v.object({ questions: v.tuple([ScenarioRef]), own: v.optional(v.never()) }) });

const PastChallenge = v.object({
  id: v.string(),
  subject: v.string(),
  variant: v.number(),
  standing: v.picklist(CHALLENGE_STATUSES),
  /** How many runs broke. */
  breaks: v.optional(v.number()),
  /** The id of the topic whose lesson teaches the challenge. */
  topic: v.optional(v.string()),
  /** The id of the deep dive, if it is one. */
  dive: v.optional(v.string()),
});
export type PastChallenge = v.InferOutput<typeof PastChallenge>;

const PastInterview = v.object({
  /** When the interview began. */
  at: v.number(),
  kind: v.picklist(['design', 'technical', 'behavioral', 'project']),
  /** Whether it was, or was a part of, a round with behavioral questions and then a design. */
  isFull: v.optional(v.boolean()),
  title: v.string(),
  /** The share of the points that the answers got. */
  share: v.number(),
  /** The result of a design interview. */
  challenges: v.optional(v.array(PastChallenge)),
  isGuided: v.optional(v.boolean()),
  /** The length of a round about past work. */
  minutes: v.optional(v.number()),
  /** Whether a conversation got far enough to count. */
  isDefended: v.optional(v.boolean()),
  /** In place of challenges, earlier versions kept the points and a verdict. */
  score: v.optional(Score),
  grade: v.optional(Grade),
  /** The data from which the panel can show it again. */
  panel: v.unknown(),
});
export type PastInterview = v.InferOutput<typeof PastInterview>;

/** What lists need of a conversation. Its runs are left out, because they are large and their format has changed. */
const SpokenPanel = v.object({
  conversation: v.pick(Conversation, [
    'round',
    'remembers',
    'asked',
    'project',
    'feedback',
    'corrections',
    'followUps',
    'dismissed',
    'isLeft',
    'isGuided',
  ]),
});

/** The key under which an interview is kept, and its text. */
export function writtenInterview(interview: PastInterview): readonly [key: string, text: string] {
  return [`${PREFIX}${interview.at}`, JSON.stringify(interview)];
}

/**
 * The finished interviews among some answers, such as those of an exported file, the oldest first.
 * @param written the answers by key
 */
export function pastInterviews(written: Readonly<Record<string, string>>): PastInterview[] {
  const stored = Object.entries(written)
    .filter(([key]) => key.startsWith(PREFIX))
    .flatMap(([, text]) => readInterview(text) ?? []);
  return withFormerRounds(byTime(stored), FORMER_ROUNDS.among(written));
}

/** The conversation of a past interview. Undefined if it had none. */
export const conversationOf = memoized(({ panel }: PastInterview) => {
  const { success, output } = v.safeParse(SpokenPanel, panel);
  return success ? output.conversation : undefined;
});

/** Whether it had the learner's stories or project, which any sentence of its feedback may cite. */
export function isPersonalRound(interview: PastInterview): boolean {
  const { kind, isFull = false } = interview;
  return kind === 'behavioral' || kind === 'project' || isFull || conversationOf(interview)?.round === 'full';
}

/** Whether an interviewer judged it, and not code or the points of an earlier version. */
export function wasSpoken(interview: PastInterview): boolean {
  const conversation = conversationOf(interview);
  return conversation !== undefined && !conversation.isLeft && !interview.grade && !interview.score;
}

/** A language model's verdict. Undefined if it gave none. */
export function verdictOfRound(interview: PastInterview): Verdict | undefined {
  return verdictOf(conversationOf(interview)?.feedback);
}

/** The latest verdict for each kind of round that has one, the oldest first. */
export function listLastVerdicts(past: readonly PastInterview[]) {
  const judged = past.flatMap((interview) => {
    const verdict = verdictOfRound(interview);
    if (!verdict) return [];
    const { round, feedback } = conversationOf(interview)!;
    return { interview, round, verdict, level: feedback!.level };
  });
  return judged.filter((each) => each === judged.findLast(({ round }) => round === each.round));
}

/** Whether the learner awarded the points, without a language model. */
export function isSelfAssessed({ panel }: PastInterview): boolean {
  return !v.is(ReviewedPanel, panel);
}

/** The scenario of a past interview. Undefined for a technical round, and for a question of the learner's own. */
export function scenarioOf({ kind, panel }: PastInterview): ScenarioRef | undefined {
  return kind === 'design' && v.is(ScenarioPanel, panel) ? panel.set.questions[0] : undefined;
}

/** How a mock's challenges ended, with their kinds, which only its panel has. Undefined if it ended with a verdict. */
export function challengesOfMock({ challenges, panel }: PastInterview) {
  return challenges && readRecord(panel).challenges;
}

/** The headline of a mock's review, without its period. Undefined if the mock ended with a verdict. */
export function headlineOfMock(interview: PastInterview): string | undefined {
  if (!wasSpoken(interview)) return interview.challenges && headlineOf(readRecord(interview.panel));
  const verdict = verdictOfRound(interview);
  const { isClose, level } = conversationOf(interview)!.feedback ?? {};
  const margin = verdict === 'no hire' && isClose ? ', but close' : '';
  if (verdict) return `${capitalized(verdict)}${margin}${level ? ` (${level})` : ''}, in a language model's opinion`;
  const principles = conversationOf(interview)!.asked.flatMap(({ title }) => title || []);
  return principles.join(', ') || 'No verdict';
}

/** What went wrong or was left out in a mock, the most important first. */
export function gapsOfMock({ challenges, panel }: PastInterview): InterviewGap[] {
  return challenges ? findGaps(readRecord(panel)) : [];
}

/** The points of a mock's comparison that the candidate has marked as missed. */
export function missedPointsOf({ panel }: PastInterview): MarkedRow[] {
  return readRecord(panel).compared.filter(({ mark }) => mark === 'missed');
}

/** Whether the candidate left out so much of a mock that it doesn't count toward their plan. */
export function isIncomplete(mock: PastInterview): boolean {
  return mock.isDefended === false || hasTooManySkips(challengesOfMock(mock) ?? []);
}

/** Adds the finished rounds of earlier versions. Only their dates tell which mock was the design of such a round. */
export function withFormerRounds(stored: readonly PastInterview[], former: readonly FormerRound[]): PastInterview[] {
  const all = new Map(stored.map((interview) => [interview.at, interview]));
  for (const { at, changedAt, design, isFinished, panel } of convertRounds(former)) {
    if (!isFinished) continue;
    const isFull = design === 'begun';
    all.set(at, { at, kind: 'behavioral', title: 'Behavioral round', share: 0, panel, ...all.get(at), isFull });
    const mock =
      isFull && stored.find((each) => each.kind === 'design' && each.at >= at && startOfDay(each.at) <= changedAt);
    if (mock) all.set(mock.at, { ...mock, isFull });
  }
  return byTime([...all.values()]);
}

function byTime(interviews: readonly PastInterview[]): PastInterview[] {
  return interviews.toSorted((one, other) => one.at - other.at);
}

/** Parses a stored interview. Returns undefined if it's damaged or comes from a newer version. */
function readInterview(text: string): PastInterview | undefined {
  try {
    const interview = v.parse(PastInterview, migratePast(JSON.parse(text)));
    return v.is(LaterPanel, interview.panel) ? undefined : interview;
  } catch {
    return undefined;
  }
}
