/** The steps of an interview. Its formats differ only in which of them they list. */
import * as v from 'valibot';
import { Stage, type Format } from '../../shared/contract/stages.ts';
import { timetableOf } from './stages/timetable.ts';

export const Step = v.variant('kind', [
  /** A language model could lead the interview, and nothing has been said yet. */
  v.object({ kind: v.literal('invitation') }),
  v.object({ kind: v.literal('choosing') }),
  v.object({ kind: v.literal('conversation') }),
  v.object({ kind: v.literal('stage'), stage: Stage }),
  v.object({ kind: v.literal('feedback'), stage: Stage }),
  /** Interrupts the listed steps whenever a drawing is handed in. */
  v.object({
    kind: v.literal('walkthrough'),
    /** What the latest change to the drawing did. */
    notice: v.optional(v.string()),
    /** A language model's answers, by the id of the question. */
    proposals: v.optional(v.record(v.string(), v.string())),
  }),
  /** All unanswered questions. After the stages, those are the changes to the scenario. */
  v.object({ kind: v.literal('questions') }),
  /** The flow and the deep dives. */
  v.object({ kind: v.literal('probing') }),
  v.object({ kind: v.literal('review') }),
]);
export type Step = v.InferOutput<typeof Step>;

/** @param depth the steps that test the finished design */
export function writtenSteps(depth: readonly Step[] = []): Step[] {
  return [{ kind: 'questions' }, ...depth, { kind: 'review' }];
}

/** The questions remain in case the conversation breaks off. */
export function conversationSteps(depth: readonly Step[]): Step[] {
  return [{ kind: 'conversation' }, ...writtenSteps(depth)];
}

/** The steps of a mock, a guided round or a drill. @param turns how often the scenario changes */
export function stagedSteps(format: Format, turns: number, depth: readonly Step[]): Step[] {
  return timetableOf(format).flatMap(({ stage }): Step[] => {
    const work: Step = { kind: 'stage', stage };
    const feedback: Step[] = format.mode === 'mock' ? [] : [{ kind: 'feedback', stage }];
    if (stage === 'wrap-up') return [work, { kind: 'review' }];
    if (stage !== 'deep-dives') return [work, ...feedback];
    return turns + depth.length === 0 ? [work] : [{ kind: 'questions' }, ...depth, work, ...feedback];
  });
}
