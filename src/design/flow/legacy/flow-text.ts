/** A flow's block of comments, read into shorthand steps. */
import type { FlowBlock } from '../../drawing/reading/flow-blocks.ts';
import type { Boxes } from '../boxes.ts';
import { isEffectLine } from '../effect-text.ts';
import { attempt, readEffect, tidied } from '../flow-text.ts';
import type { FlowProblem } from '../../../shared/contract/flow-report.ts';
import type { Flow, Handler, IntendedEffect, FlowStep } from '../../../shared/contract/flow.ts';
import { likelyHeading, parseHeading, parseStep } from './step-text.ts';

export interface WrittenFlow {
  readonly flow: Flow;
  readonly effect: IntendedEffect;
  /** For each handler, the line of its heading and those of its steps. */
  readonly lines: readonly { readonly heading: number; readonly steps: readonly number[] }[];
  readonly problems: readonly FlowProblem[];
}

export const SEPARATOR = /\s*(?:→|-+>|;)\s*/;

/** Reads a flow of shorthand steps. */
export function readFlow(block: FlowBlock, boxes: Boxes, asked?: IntendedEffect): WrittenFlow {
  const { effect, problems } = readEffect(block, asked);
  const lines = block.lines.map(({ text, line }) => ({ text: tidied(text), line }));
  const first = { ...likelyHeading('request', boxes), steps: [] };
  const handlers: (Handler & { steps: FlowStep[] })[] = [first];
  const places = [{ heading: block.firstLine, steps: [] as number[] }];
  for (const { text, line } of lines.filter((each) => !isEffectLine(each.text))) {
    if (text.startsWith('#')) continue;
    for (const part of text.split(SEPARATOR)) {
      const [head = '', ...tail] = part.split(/:(?=\s|$)/);
      const heading = parseHeading(head, boxes);
      if (heading) {
        const replacesFirst = heading.trigger === 'request' && handlers[0] === first && first.steps.length === 0;
        const index = replacesFirst ? 0 : handlers.length;
        handlers[index] = { ...heading, steps: [] };
        places[index] = { heading: line, steps: [] };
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
