/** Finds the drill that is most like a flow that went wrong. */
import type { IntendedEffect } from '../../../shared/contract/flow.ts';
import { greatest } from '../../../shared/util/greatest.ts';
import { flowBlocksIn, withSteps } from '../../../design/drawing/reading/flow-blocks.ts';
import { codeOf } from '../../../design/flow/flow-text.ts';
import type { TopicQuestion } from '../../practice/topic-question.ts';
import type { ChallengeRecord } from '../challenges/record.ts';

const QUALIFIERS = ['ordered', 'closes', 'copied', 'mayOvercount'] as const;

/**
 * The drill that is most like an unsafe flow. It has to achieve about the same, starts from about the same steps, and
 * breaks in the same way.
 */
export function closestDrill(
  questions: readonly TopicQuestion[],
  unsafe: ChallengeRecord['unsafe'],
  effect: IntendedEffect,
): TopicQuestion | undefined {
  const steps = stepsIn(unsafe?.design ?? '');
  const scored = questions.flatMap(({ topic, question }) => {
    if (question.kind !== 'flow') return [];
    const broken = stepsIn(withSteps(question.drawing, question.broken ?? ''));
    const breaksAlike = unsafe?.needsFault === question.effect.faults.some((fault) => fault !== 'race');
    const score =
      overlap(traitsOf(effect), traitsOf(question.effect)) + 2 * overlap(steps, broken) + Number(breaksAlike);
    return { topic, question, score };
  });
  return greatest(scored, ({ score }) => score);
}

function traitsOf({ records, calls, event }: IntendedEffect): string[] {
  return [
    ...records.flatMap((record) => [record.rule, ...QUALIFIERS.filter((name) => record[name])]),
    ...calls.map(() => 'call'),
    ...(event ? ['event'] : []),
  ];
}

/** The first word of each statement. */
function stepsIn(design: string): string[] {
  const [block] = flowBlocksIn(design);
  return block
    ? codeOf(block).flatMap(({ text }) => /^ *(?:\w+ = )?([a-z]+)\b(?!.*:$)/.exec(text.toLowerCase())?.[1] ?? [])
    : [];
}

/** The Jaccard index. */
function overlap(one: readonly string[], other: readonly string[]): number {
  return new Set(one.filter((each) => other.includes(each))).size / Math.max(1, new Set([...one, ...other]).size);
}
