/**
 * What went wrong or was left out in a mock. It reads only the stored record and no pack, so a list and the review
 * always agree.
 */
import * as v from 'valibot';
import { STANDINGS } from '../../../shared/contract/challenge.ts';
import type { Stage } from '../../../shared/contract/stages.ts';
import { isOpenFlaw, isTest } from './outcome.ts';

const Challenge = v.object({
  id: v.optional(v.string(), ''),
  kind: v.string(),
  title: v.optional(v.string(), ''),
  standing: v.picklist(STANDINGS),
  breaks: v.optional(v.number()),
  mistake: v.optional(v.string()),
  inWords: v.optional(v.unknown()),
  isSkipped: v.optional(v.boolean()),
});
type Challenge = v.InferOutput<typeof Challenge>;

const Work = v.object({ stage: v.string(), text: v.string(), numbers: v.optional(v.array(v.string()), []) });

/** The part of an interview's state that every format with challenges has stored in the same way. */
const MockRecord = v.object({
  challenges: v.fallback(v.array(Challenge), []),
  stages: v.fallback(v.object({ asked: v.array(v.unknown()), ended: v.array(Work) }), { asked: [], ended: [] }),
  conversation: v.fallback(v.optional(v.object({ isLeft: v.optional(v.boolean()) })), undefined),
  wrongEstimates: v.fallback(v.number(), 0),
});
export type MockRecord = v.InferOutput<typeof MockRecord>;

/** The stages before the design, each with the built-in topic that teaches it. */
export const STAGE_TOPICS = {
  requirements: 'design-scenarios',
  estimates: 'estimation',
  api: 'api-design',
  'data-model': 'data-modeling',
} as const;
export type PracticedStage = keyof typeof STAGE_TOPICS;

export type Gap =
  | {
      readonly kind: 'failed tests' | 'skipped tests' | 'unsolved dives';
      readonly challenges: readonly Pick<Challenge, 'id' | 'kind' | 'title'>[];
      /** How many tests or deep dives the mock had. */
      readonly of: number;
    }
  | { readonly kind: 'skipped stages' | 'unwritten stages'; readonly stages: readonly PracticedStage[] }
  | { readonly kind: 'wrong estimates'; readonly count: number };

/** @param state the state of a finished interview, as any release has stored it */
export function readRecord(state: unknown): MockRecord {
  const { success, output } = v.safeParse(MockRecord, state);
  return success ? output : v.parse(MockRecord, {});
}

/**
 * Why the record has nothing from a stage, or undefined if it has something. Without a language model, the candidate
 * may have spoken aloud instead, except where they had to type a question or a number.
 */
export function absenceOf(stage: Stage, { stages, conversation }: MockRecord): 'skipped' | 'unwritten' | undefined {
  const work = stages.ended.find((each) => each.stage === stage);
  if (!work || [work.text, ...work.numbers].some((text) => text.trim() !== '')) return undefined;
  if (stage === 'requirements') return stages.asked.length > 0 ? undefined : 'skipped';
  return stage === 'estimates' || (conversation && !conversation.isLeft) ? 'skipped' : 'unwritten';
}

/** Lists a mock's gaps, the most important first. */
export function findGaps(record: MockRecord): Gap[] {
  const { challenges, wrongEstimates } = record;
  const [tests, dives] = [challenges.filter(isTest), challenges.filter((each) => !isTest(each))];
  const among = (kind: Extract<Gap, { of: number }>['kind'], all: Challenge[], fits: (each: Challenge) => unknown) =>
    all.some(fits) ? [{ kind, challenges: all.filter(fits), of: all.length }] : [];
  const absent = (absence: 'skipped' | 'unwritten'): Gap[] => {
    const stages = (Object.keys(STAGE_TOPICS) as PracticedStage[]).filter(
      (each) => absenceOf(each, record) === absence,
    );
    return stages.length > 0 ? [{ kind: `${absence} stages`, stages }] : [];
  };
  return [
    ...among('failed tests', tests, isOpenFlaw),
    ...absent('skipped'),
    ...among('skipped tests', tests, ({ isSkipped }) => isSkipped),
    ...among('unsolved dives', dives, ({ standing }) => standing === 'unsolved'),
    ...(wrongEstimates > 0 ? [{ kind: 'wrong estimates', count: wrongEstimates } as const] : []),
    ...absent('unwritten'),
  ];
}
