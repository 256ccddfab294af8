/** A flow's block of comments, read into a flow. */
import type { Flow, Handler, IntendedEffect, Step } from '../../shared/contract/flow.ts';
import { UserError } from '../../shared/util/user-error.ts';
import type { FlowBlock } from '../drawing/reading/flow-blocks.ts';
import type { Boxes } from './boxes.ts';
import { isEffectLine, NO_EFFECT, withEffectLine } from './effect-text.ts';
import type { FlowProblem } from '../../shared/contract/flow-report.ts';
import { likelyHeading, parseHeading, parseStep } from './step-text.ts';

export interface WrittenFlow {
  readonly flow: Flow;
  readonly effect: IntendedEffect;
  /** For each handler, the line of its heading and those of its steps. */
  readonly lines: readonly { readonly heading: number; readonly steps: readonly number[] }[];
  readonly problems: readonly FlowProblem[];
}

export const SEPARATOR = /\s*(?:→|-+>|;)\s*/;

/** Records a problem instead of throwing it. */
function attempt<Result>(problems: FlowProblem[], line: number, read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    problems.push({ message: error.message, line });
    return undefined;
  }
}

/** Indentation matters only in what a question supplies. */
const tidied = (text: string): string =>
  text.startsWith('given:') ? text : text.replace(/[“”]/g, '"').replace(/\s+/g, ' ');

/**
 * Reads the intended effect of a flow.
 * @param asked a question's effect, which replaces any that the block states
 */
export function readEffect(
  block: FlowBlock,
  asked?: IntendedEffect,
): { effect: IntendedEffect; problems: FlowProblem[] } {
  const problems: FlowProblem[] = [];
  const stated = asked ? [] : block.lines.filter(({ text }) => isEffectLine(tidied(text)));
  const effect = stated.reduce(
    (before, { text, line }) => attempt(problems, line, () => withEffectLine(before, tidied(text))) ?? before,
    asked ?? NO_EFFECT,
  );
  return { effect, problems };
}

/** Reads a flow of shorthand steps. */
export function readFlow(block: FlowBlock, boxes: Boxes, asked?: IntendedEffect): WrittenFlow {
  const { effect, problems } = readEffect(block, asked);
  const lines = block.lines.map(({ text, line }) => ({ text: tidied(text), line }));
  const first = { ...likelyHeading('request', boxes), steps: [] };
  const handlers: (Handler & { steps: Step[] })[] = [first];
  const places = [{ heading: block.firstLine, steps: [] as number[] }];
  for (const { text, line } of lines.filter((each) => !isEffectLine(each.text))) {
    if (text.startsWith('#')) continue;
    for (const part of text.split(SEPARATOR)) {
      const [head = '', ...tail] = part.split(/:(?=\s|$)/);
      const heading = parseHeading(head, boxes);
      if (heading) {
        const replacesFirst = heading.trigger === 'request' && handlers[0] === first && first.steps.length === 0;
        const position = replacesFirst ? 0 : handlers.length;
        handlers[position] = { ...heading, steps: [] };
        places[position] = { heading: line, steps: [] };
      }
      const written = (heading ? tail.join(':') : part).trim();
      const { service, steps } = handlers.at(-1)!;
      if (written === '') continue;
      const step = attempt(problems, line, () => parseStep(written, service, { boxes, effect }));
      if (!step) continue;
      steps.push(step);
      places.at(-1)!.steps.push(line);
    }
  }
  return { flow: handlers, effect, lines: places, problems };
}
