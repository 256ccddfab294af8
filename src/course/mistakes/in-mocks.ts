/** The open mistakes in mock interviews: challenges, the comparison, estimates and clarifying questions. */
import * as v from 'valibot';
import { DiveOutcome } from '../../shared/contract/dives.ts';
import type { CheckedEstimate } from '../../shared/contract/questions.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { Walked } from '../interview/challenges/walked.ts';
import { challengeOfDive, ChallengeRecord, recordOfDive } from '../interview/challenges/record.ts';
import type { WrittenQuestion } from '../interview/material.ts';
import { scenarioOf, type PastInterview } from '../interview/past.ts';
import { MarkedRow, rowOfFlaw } from '../interview/report/marks.ts';
import { adviseOnDive, chooseRemedy, subjectOf as subjectOfChallenge } from '../interview/report/remedy.ts';
import { isRightAtFirst, wasMissed } from '../interview/report/standings.ts';
import { forgottenFacts } from '../interview/stages/forgotten.ts';
import { resolveTopic } from '../pack/built-in.ts';
import type { DistributedSystemsTopic, Fact, Pack } from '../pack/model.ts';
import { daysUntil } from '../practice/days.ts';
import { checkEstimates } from '../practice/estimates.ts';
import { topicsOf } from '../practice/syllabus.ts';
import { questionsOf } from '../practice/topic-question.ts';
import { MIN_DAYS_BETWEEN } from '../progress/readiness.ts';
import { askAgainFor } from './missed-points.ts';
import type { Mistake } from './mistake.ts';

const ESTIMATION_TOPIC = 'estimation';

/** What every version has stored alike. A part that is missing or can't be read costs only its own mistakes. */
const Panel = v.object({
  challenges: v.fallback(v.array(ChallengeRecord), []),
  walked: v.fallback(v.optional(Walked), undefined),
  compared: v.fallback(v.array(MarkedRow), []),
  /** The deep dives of a mock from before there were challenges. */
  probing: v.fallback(v.object({ done: v.array(v.object({ outcome: DiveOutcome })) }), { done: [] }),
  stages: v.fallback(
    v.object({
      asked: v.array(
        v.object({
          question: v.optional(v.string()),
          facts: v.array(v.string()),
          offered: v.optional(v.array(v.string())),
        }),
      ),
      ended: v.array(
        v.object({ stage: v.string(), text: v.optional(v.string()), numbers: v.optional(v.array(v.string())) }),
      ),
    }),
    { asked: [], ended: [] },
  ),
  /** The stored answers. The answer to the scenario comes first. */
  answers: v.fallback(v.record(v.string(), v.object({ numbers: v.optional(v.array(v.string())) })), {}),
  /** A language model's review has the estimates that were only said. */
  review: v.fallback(v.object({ estimates: v.record(v.string(), v.string()) }), { estimates: {} }),
});

interface Mock extends v.InferOutput<typeof Panel> {
  readonly interview: PastInterview;
  /** A key that is the same for all mocks about one scenario. */
  readonly key: string;
  /** The mock's scenario. It is undefined for a question of the learner's own, and if its pack is gone. */
  readonly scenario: WrittenQuestion | undefined;
  /** The topic that has the scenario. */
  readonly home: DistributedSystemsTopic | undefined;
}

/** A row of a mock's comparison that went wrong. */
interface Missed {
  readonly id: string;
  readonly wrong: string;
  readonly fix: string;
  readonly topic: string | undefined;
  /** The point that the candidate marked as missed. A flaw has none. */
  readonly point?: MarkedRow;
}

/** @param past the finished interviews, the oldest first */
export function mistakesInMocks(past: readonly PastInterview[], packs: readonly Pack[]): Mistake[] {
  const all = questionsOf(topicsOf(packs));
  const mocks = past.flatMap((interview): Mock | [] => {
    const panel = v.safeParse(Panel, interview.panel);
    if (interview.kind !== 'design' || !panel.success) return [];
    const ref = scenarioOf(interview);
    const { topic: home, question } =
      all.find(
        ({ topic, question }) =>
          topic.packId === ref?.packId && topic.topicId === ref.topicId && question.questionId === ref.questionId,
      ) ?? {};
    return {
      ...panel.output,
      interview,
      home,
      key: ref ? Object.values(ref).join('/') : interview.title,
      scenario: question?.kind === 'design' ? question : undefined,
    };
  });
  return [
    ...inChallenges(mocks, packs),
    ...inComparisons(mocks, packs),
    ...inEstimates(mocks, packs),
    ...inClarifying(mocks),
  ];
}

/** A challenge stays open until it goes right at the first try, and not from memory. Scenarios share their deep dives. */
function inChallenges(mocks: readonly Mock[], packs: readonly Pack[]): Mistake[] {
  const open = new Map<string, { readonly mock: Mock; readonly record: ChallengeRecord }>();
  for (const mock of mocks) {
    const { at, isGuided } = mock.interview;
    const dives = mock.probing.done.map(({ outcome }) =>
      recordOfDive(challengeOfDive(outcome.dive, outcome.title), outcome, 0),
    );
    for (const record of [...mock.challenges, ...dives]) {
      const key = record.dive?.dive ?? `${mock.key}/${record.id}`;
      const before = open.get(key)?.mock.interview.at ?? at;
      if (record.mistake !== undefined || wasMissed(record)) open.set(key, { mock, record });
      else if (isRightAtFirst(record) && !isGuided && daysUntil(at, before) >= MIN_DAYS_BETWEEN) open.delete(key);
    }
  }
  return [...open.values()].map(({ mock, record }) => buildChallengeMistake(mock, record, packs));
}

function buildChallengeMistake(
  { interview, scenario }: Mock,
  record: ChallengeRecord,
  packs: readonly Pack[],
): Mistake {
  const questions = questionsOf(topicsOf(packs));
  const { id, title, mistake = `You needed a hint for “${title}”.`, laterMistakes = [], dive } = record;
  const remedy = chooseRemedy(record, scenario, questions);
  const fix = dive ? fixOfDive(dive, packs) : (remedy.fix ?? '');
  const topicId = dive?.topic ?? interview.challenges?.find((each) => each.id === id)?.topic;
  return {
    kind: 'challenge',
    at: interview.at,
    mock: interview.title,
    title,
    wrong: [mistake, ...laterMistakes],
    subject: dive?.title ?? subjectOfChallenge(record),
    fix,
    topic: remedy.practice?.topic ?? topicsOf(packs).find((topic) => topic.topicId === topicId),
    practice: remedy.practice,
  };
}

function fixOfDive(outcome: DiveOutcome, packs: readonly Pack[]): string {
  const probes = packs.flatMap(
    ({ deepDives = [] }) => deepDives.find(({ diveId }) => diveId === outcome.dive)?.probes ?? [],
  );
  const sums = probes.filter(({ number }) => number !== undefined).map(({ id }) => id);
  const { question = '', fix } = adviseOnDive(outcome, sums);
  return `${question} ${fix}`.trim();
}

/**
 * The flaws of a walk-through, and the points that the candidate marked as missed. Each stays open until a later mock
 * about the scenario is without it, and not from memory.
 */
function inComparisons(mocks: readonly Mock[], packs: readonly Pack[]): Mistake[] {
  const open = new Map<string, { readonly mock: Mock; readonly row: Missed }>();
  for (const mock of mocks) {
    const { key, interview, walked, compared } = mock;
    for (const [place, earlier] of open) {
      const isFresh = !interview.isGuided && daysUntil(interview.at, earlier.mock.interview.at) >= MIN_DAYS_BETWEEN;
      const isRevisited = earlier.row.point !== undefined || walked !== undefined;
      if (earlier.mock.key === key && isFresh && isRevisited) open.delete(place);
    }
    for (const point of compared.filter(({ mark }) => mark === 'missed')) {
      const { id, strong, topic } = point;
      open.set(`${key}/${id}`, {
        mock,
        row: { id, wrong: `You missed a point: ${strong}`, fix: strong, topic, point },
      });
    }
    for (const flaw of walked?.flaws ?? []) {
      const { topic } = walked?.jobs.find(({ id }) => id === flaw.job) ?? {};
      const row = { id: rowOfFlaw(flaw), wrong: flaw.headline, fix: flaw.remedy, topic };
      open.set(`${key}/${row.id}`, { mock, row });
    }
  }
  const pointsOn = (key: string): MarkedRow[] =>
    [...open.values()].flatMap(({ mock, row }) => (mock.key === key && row.point) || []);
  return [...open.values()].map(
    ({ mock: { interview, key, scenario, home }, row: { wrong, fix, topic: name, point } }) => {
      const ref = name === undefined ? undefined : resolveTopic(name, scenarioOf(interview)?.packId ?? '');
      const topic = topicsOf(packs).find(({ packId, topicId }) => packId === ref?.packId && topicId === ref.topicId);
      const { at, title } = interview;
      return {
        kind: 'challenge',
        ...(point && { isPoint: true }),
        at,
        mock: title,
        title,
        subject: title,
        wrong: [wrong],
        fix,
        topic,
        practice: point && scenario && home && { topic: home, question: askAgainFor(point, pointsOn(key), scenario) },
      };
    },
  );
}

/** The latest number for each estimate of a scenario counts. Each mock gets the next calculation to practice. */
function inEstimates(mocks: readonly Mock[], packs: readonly Pack[]): Mistake[] {
  const latest = new Map(
    mocks.flatMap((mock) =>
      estimatesIn(mock)
        .filter(({ right }) => right !== null)
        .map((estimate) => [`${mock.key}/${estimate.ask}`, { mock, estimate }] as const),
    ),
  );
  const wrong = [...latest.values()].filter(({ estimate }) => !estimate.right);
  const topic = topicsOf(packs).find(({ topicId }) => topicId === ESTIMATION_TOPIC);
  const calculations = questionsOf(topic ? [topic] : []).filter(({ question }) => question.kind === 'number');
  return wrong.map(({ mock, estimate: { ask, given, because } }, index) => ({
    kind: 'estimate',
    at: mock.interview.at,
    mock: mock.interview.title,
    ask,
    given: given!,
    because,
    topic,
    practice: wrong[index - 1]?.mock === mock ? undefined : calculations[mocks.indexOf(mock) % calculations.length],
  }));
}

function estimatesIn({ scenario, stages, answers, review }: Mock): CheckedEstimate[] {
  const { estimates = [] } = scenario ?? {};
  const typed = stages.ended.find(({ stage }) => stage === 'estimates')?.numbers ?? Object.values(answers)[0]?.numbers;
  try {
    return checkEstimates(estimates, typed ?? estimates.map(({ id }) => review.estimates[id] ?? ''), new Map());
  } catch (error) {
    // The pack has changed its estimates since.
    if (error instanceof UserError) return [];
    throw error;
  }
}

/** Scenarios share questions, so a habit shows. Asking about a subject clears it, unless a review has just listed it. */
function inClarifying(mocks: readonly Mock[]): Mistake[] {
  const open = new Map<string, { readonly subject: string; readonly mistake: Mistake & { kind: 'unasked' } }>();
  const subjectOf = ({ about, question }: Fact): string => about[0] ?? question;
  for (const { interview, scenario, stages } of mocks) {
    const requirements = stages.ended.find(({ stage }) => stage === 'requirements');
    if (!requirements) continue;
    const { at, title: mock } = interview;
    const facts = scenario?.interview?.facts ?? [];
    const asked = facts.filter(({ id }) => stages.asked.some((each) => each.facts.includes(id))).map(subjectOf);
    for (const [key, { subject, mistake }] of open)
      if (asked.includes(subject) && daysUntil(at, mistake.at) >= MIN_DAYS_BETWEEN) open.delete(key);
    for (const fact of forgottenFacts(facts, stages.asked, requirements.text)) {
      const { question } = fact;
      const times = (open.get(question)?.mistake.times ?? 0) + 1;
      const mistake = { kind: 'unasked', at, mock, question, times, topic: undefined, practice: undefined } as const;
      open.set(question, { subject: subjectOf(fact), mistake });
    }
  }
  return [...open.values()].map(({ mistake }) => mistake);
}
