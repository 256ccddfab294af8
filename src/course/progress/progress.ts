/**
 * A learner's progress: a plain record, and pure functions that return the next one. Times are milliseconds since 1970.
 * Items are stored under the ids of pack, topic and item, so progress survives a new version or another location of a
 * pack.
 */
import * as v from 'valibot';
import type { Ease } from '../../shared/contract/course/questions.ts';
import { memoized } from '../../shared/util/memoized.ts';
import type { DistributedSystemsTopic, ItemState, Question } from '../pack/model.ts';

export const PROGRESS_VERSION = 1;

export const CaseState = v.picklist(['passed', 'failed', 'errored', 'skipped']);
export type CaseState = v.InferOutput<typeof CaseState>;

const common = { state: v.picklist(['in-progress', 'done']), changedAt: v.number() };

export const ItemProgress = v.variant('kind', [
  v.object({ kind: v.picklist(['lesson', 'simulation']), ...common }),
  /** The latest result of each test case. */
  v.object({ kind: v.literal('exercise'), ...common, cases: v.record(v.string(), CaseState) }),
  /** The answers, oldest first. Reviews are scheduled by them. */
  v.object({
    kind: v.literal('question'),
    ...common,
    reviews: v.array(v.object({ at: v.number(), right: v.boolean() })),
  }),
]);
export type ItemProgress = v.InferOutput<typeof ItemProgress>;

const Progress = v.object({ version: v.literal(PROGRESS_VERSION), items: v.record(v.string(), ItemProgress) });
export type Progress = v.InferOutput<typeof Progress>;

/** Something to work on. A topic has at most one lesson, with the id `lesson`. */
export interface ItemKey {
  readonly kind: ItemProgress['kind'];
  readonly packId: string;
  readonly topicId: string;
  readonly itemId: string;
}

export const NO_PROGRESS: Progress = { version: PROGRESS_VERSION, items: {} };

const MAX_REVIEWS = 100;

export function itemProgress(progress: Progress, key: ItemKey): ItemProgress | undefined {
  return progress.items[recordId(progress, key)];
}

/** These join an exercise's id and a digest of its tests. `test-versions.ts` explains the two kinds of items. */
export const TESTS = '#tests/';
export const RESULTS = '#results/';

/** The digest of the tests whose results count, by the id of their exercise. */
export const testsInUse = memoized(
  ({ items }: Progress): ReadonlyMap<string, string> =>
    new Map(
      Object.keys(items)
        .filter((id) => id.includes(TESTS))
        .toSorted((one, other) => items[one]!.changedAt - items[other]!.changedAt)
        .map((id) => id.split(TESTS) as [string, string]),
    ),
);

function recordId(progress: Progress, key: ItemKey): string {
  const id = idOf(key);
  const tests = key.kind === 'exercise' && testsInUse(progress).get(id);
  return tests && progress.items[id + RESULTS + tests] ? id + RESULTS + tests : id;
}

export function itemState(progress: Progress, key: ItemKey): ItemState {
  return itemProgress(progress, key)?.state ?? 'new';
}

/** The latest result of each test case that was ever run. */
export function caseStates(progress: Progress, key: ItemKey): Readonly<Record<string, CaseState>> {
  const item = itemProgress(progress, key);
  return item?.kind === 'exercise' ? item.cases : {};
}

/** Records that the learner opens an item. Has no effect on items that are done. */
export function recordStart(progress: Progress, key: ItemKey, now: number): Progress {
  const item = itemProgress(progress, key);
  if (item?.state === 'done') return progress;
  return withItem(progress, key, item ? { ...item, changedAt: now } : fresh(key.kind, now));
}

/** Records that the learner marks a lesson or a simulation as done, or takes that back. */
export function setItemDone(
  progress: Progress,
  key: ItemKey & { kind: 'lesson' | 'simulation' },
  done: boolean,
  now: number,
): Progress {
  return withItem(progress, key, { kind: key.kind, state: done ? 'done' : 'in-progress', changedAt: now });
}

/**
 * Records that some or all test cases were run. An exercise is done once every case has passed on the same code, and
 * it stays done even if later experiments fail.
 * @param caseIds all cases of the exercise
 * @param results all that one version of the code has earned
 */
export function recordGrade(
  progress: Progress,
  key: ItemKey & { kind: 'exercise' },
  caseIds: readonly string[],
  results: readonly { readonly id: string; readonly state: CaseState }[],
  now: number,
): Progress {
  const cases = { ...caseStates(progress, key), ...Object.fromEntries(results.map(({ id, state }) => [id, state])) };
  const passes = (id: string): boolean => results.some((result) => result.id === id && result.state === 'passed');
  const done = itemState(progress, key) === 'done' || caseIds.every(passes);
  return withItem(progress, key, { kind: 'exercise', state: done ? 'done' : 'in-progress', changedAt: now, cases });
}

/** Records that a question was answered. It is done as long as its latest answer is right. */
export function recordAnswer(
  progress: Progress,
  key: ItemKey & { kind: 'question' },
  right: boolean,
  now: number,
): Progress {
  const item = itemProgress(progress, key);
  const earlier = item?.kind === 'question' ? item.reviews : [];
  // An earlier answer may have a later time, if the clock was ahead.
  const reviews = [...earlier, { at: now, right }].toSorted((left, right) => left.at - right.at).slice(-MAX_REVIEWS);
  return withItem(progress, key, { kind: 'question', state: right ? 'done' : 'in-progress', changedAt: now, reviews });
}

export interface Review {
  readonly at: number;
  readonly right: boolean;
  /** How hard the answer was. It is `good` unless the learner says otherwise. */
  readonly ease: Ease;
}

/** The answers to a question, oldest first. */
export function reviewsOf(progress: Progress, key: ItemKey & { kind: 'question' }): Review[] {
  const [answers, eases] = [idOf(key), easeId(key)]
    .map((id) => progress.items[id])
    .map((item) => (item?.kind === 'question' ? item.reviews : []));
  return (answers ?? []).map((answer) => {
    const easy = eases?.find(({ at }) => at === answer.at)?.right;
    return { ...answer, ease: easy === undefined ? 'good' : easy ? 'easy' : 'hard' };
  });
}

/** Records that the learner rates how hard the latest answer was. */
export function recordEase(progress: Progress, key: ItemKey & { kind: 'question' }, ease: Ease, now: number): Progress {
  const reviews = reviewsOf(progress, key).map((review, index, all) =>
    index === all.length - 1 ? { ...review, ease } : review,
  );
  const unusual = reviews
    .filter((review) => review.ease !== 'good')
    .map((review) => ({ at: review.at, right: review.ease === 'easy' }));
  return {
    ...progress,
    items: { ...progress.items, [easeId(key)]: { kind: 'question', state: 'done', changedAt: now, reviews: unusual } },
  };
}

/**
 * The rating is an item of its own, in which `right` means easy. Earlier versions keep unknown items, but drop unknown
 * fields.
 */
function easeId(key: ItemKey): string {
  return `${idOf(key)}/ease`;
}

type TopicName = Pick<DistributedSystemsTopic, 'packId' | 'topicId'>;

/** The item's id contains the day, so earlier versions keep it and time zones don't shift it. */
const INTERVIEW = 'interview/';

/** The day of the learner's interview, as in `2027-01-15`; undefined if none is set. */
export function interviewDate({ items }: Progress): string | undefined {
  const [latest] = Object.entries(items)
    .filter(([id]) => id.startsWith(INTERVIEW))
    .toSorted(([, one], [, other]) => other.changedAt - one.changedAt);
  return latest?.[1].state === 'in-progress' ? latest[0].slice(INTERVIEW.length) : undefined;
}

/** When the learner set that date. */
export function interviewSetAt(progress: Progress): number | undefined {
  const date = interviewDate(progress);
  return date === undefined ? undefined : progress.items[INTERVIEW + date]?.changedAt;
}

/**
 * The progress with a new date for the learner's interview.
 * @param date undefined if the interview is over or cancelled
 */
export function withInterview(progress: Progress, date: string | undefined, now: number): Progress {
  const others = Object.entries(progress.items).filter(([id]) => !id.startsWith(INTERVIEW));
  const before = interviewDate(progress);
  const id = date ?? before;
  const item = { kind: 'lesson', state: date === undefined ? 'done' : 'in-progress', changedAt: now } as const;
  return { ...progress, items: { ...Object.fromEntries(others), ...(id !== undefined && { [INTERVIEW + id]: item }) } };
}

export function lessonKey({ packId, topicId }: TopicName) {
  return { kind: 'lesson', packId, topicId, itemId: 'lesson' } as const satisfies ItemKey;
}

/**
 * The key under which the progress on a question is stored.
 * @param topic or something else with questions, such as an assessment
 */
export function questionKey({ packId, topicId }: TopicName, { questionId }: Question) {
  return { kind: 'question', packId, topicId, itemId: questionId } as const satisfies ItemKey;
}

/** Everything that a topic offers. */
export function itemsOf(topic: DistributedSystemsTopic): ItemKey[] {
  const { packId, topicId } = topic;
  return [
    ...(topic.lesson === null ? [] : [lessonKey(topic)]),
    ...topic.examples.map(({ simulationId }) => ({
      kind: 'simulation' as const,
      packId,
      topicId,
      itemId: simulationId,
    })),
    ...topic.exercises.map(({ exerciseId }) => ({ kind: 'exercise' as const, packId, topicId, itemId: exerciseId })),
    ...topic.questions.map((question) => questionKey(topic, question)),
  ];
}

/** A topic is done once all its items are, new if none has been begun. */
export function topicState(progress: Progress, topic: DistributedSystemsTopic): ItemState {
  return combinedState(itemsOf(topic).map((key) => itemState(progress, key)));
}

/**
 * Whether the latest attempt failed: the answer to a question, or a case of an exercise that has never passed as a
 * whole.
 */
export function hasFailed(progress: Progress, key: ItemKey): boolean {
  const item = itemProgress(progress, key);
  if (item?.kind === 'question') return item.reviews.at(-1)?.right === false;
  return (
    item?.kind === 'exercise' &&
    item.state !== 'done' &&
    Object.values(item.cases).some((state) => state === 'failed' || state === 'errored')
  );
}

export function combinedState(states: readonly ItemState[]): ItemState {
  if (states.every((state) => state === 'new')) return 'new';
  return states.every((state) => state === 'done') ? 'done' : 'in-progress';
}

/** Merges two records. Nothing achieved in one is lost because of the other. */
export function mergeProgress(one: Progress, other: Progress): Progress {
  const items = { ...one.items };
  for (const [id, item] of Object.entries(other.items)) {
    const known = items[id];
    items[id] = known ? mergedItem(id, known, item) : item;
  }
  return { version: PROGRESS_VERSION, items };
}

export function mergedItem(id: string, one: ItemProgress, other: ItemProgress): ItemProgress {
  const [older, newer] = one.changedAt <= other.changedAt ? [one, other] : [other, one];
  if (older.kind === 'question' && newer.kind === 'question') {
    return { ...newer, reviews: joinedReviews(older.reviews, newer.reviews) };
  }
  if (id.startsWith(INTERVIEW)) return newer;
  const state = older.state === 'done' ? 'done' : newer.state;
  return older.kind === 'exercise' && newer.kind === 'exercise'
    ? { ...newer, state, cases: { ...older.cases, ...newer.cases } }
    : { ...newer, state };
}

/** Merges two lists of answers in order of time. If both have one with the same time, the later record wins. */
export function joinedReviews<Answer extends { readonly at: number }>(
  earlier: readonly Answer[],
  later: readonly Answer[],
): Answer[] {
  const byTime = new Map([...earlier, ...later].map((review) => [review.at, review]));
  return [...byTime.values()].toSorted((left, right) => left.at - right.at).slice(-MAX_REVIEWS);
}

export function isNewerProgress(stored: unknown): boolean {
  return v.is(v.object({ version: v.pipe(v.number(), v.gtValue(PROGRESS_VERSION)) }), stored);
}

/** The usable part of the stored data, and whether anything is unusable. */
export function parseProgress(stored: unknown): { readonly progress: Progress; readonly complete: boolean } {
  if (stored === undefined) return { progress: NO_PROGRESS, complete: true };
  const whole = v.safeParse(Progress, stored);
  if (whole.success) return { progress: whole.output, complete: true };
  const record = v.safeParse(v.object({ version: v.number(), items: v.record(v.string(), v.unknown()) }), stored);
  const items = Object.entries(record.success ? record.output.items : {}).filter(
    (entry): entry is [string, ItemProgress] => v.is(ItemProgress, entry[1]),
  );
  return { progress: { version: PROGRESS_VERSION, items: Object.fromEntries(items) }, complete: false };
}

function fresh(kind: ItemKey['kind'], now: number): ItemProgress {
  const begun = { state: 'in-progress', changedAt: now } as const;
  if (kind === 'exercise') return { kind, ...begun, cases: {} };
  if (kind === 'question') return { kind, ...begun, reviews: [] };
  return { kind, ...begun };
}

function withItem(progress: Progress, key: ItemKey, item: ItemProgress): Progress {
  return { ...progress, items: { ...progress.items, [recordId(progress, key)]: item } };
}

export function isSameItem(one: ItemKey, other: ItemKey): boolean {
  return idOf(one) === idOf(other);
}

/** The key under which everything about an item is stored. */
export function idOf({ packId, topicId, kind, itemId }: ItemKey): string {
  return [packId, topicId, kind, itemId].join('/');
}
