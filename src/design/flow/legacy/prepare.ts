/** Tells shorthand from statements, and makes it ready for the search. */
import type { FlowBlock } from '../../drawing/reading/flow-blocks.ts';
import type { Boxes } from '../boxes.ts';
import { hasRules } from '../effect-text.ts';
import { codeOf } from '../flow-text.ts';
import { ruleJudge } from '../judges.ts';
import { indentOf } from '../language/outline.ts';
import { needsShorthand } from '../rules/tables.ts';
import type { Preparation, Runnable } from '../runnable.ts';
import type { FlowProblem } from '../../../shared/contract/flow-report.ts';
import type { IntendedEffect } from '../../../shared/contract/flow.ts';
import { compileShorthand } from './compile.ts';
import { readFlow, SEPARATOR, type WrittenFlow } from './flow-text.ts';
import { readHoldings } from './observe.ts';
import { createTranslation } from './translation.ts';
import { findFlowProblems } from './validation.ts';

/** Matches statements, but never a shorthand step. */
const STATEMENT =
  /^(?:return|if|finally|always|sometimes|table|create|alter|rollback|redis|incr|decr|delete from)\b|^update \w+ set\b|\b(?:where|values|\w+Item)\b|\w ?= ?\S/i;

const SHORTHAND = /^(?:reply|read|write|check|claim|hold|look up)\b/i;

/** Matches shorthand steps, but never a statement. */
const ONLY_SHORTHAND =
  /^(?:read|write|check|claim|hold|confirm|look up|number|copy) [\w ,]+$|^update \w+(?: in \w+)?,? with key$/i;

const NEEDS_STATEMENTS =
  'This question takes statements on its tables, not shorthand steps. Write out the conditions, as in "update … set … where …" and "if rows = 0 return 409".';

export function hasStatements(block: FlowBlock, effect: IntendedEffect, boxes: Boxes): boolean {
  const code = codeOf(block)
    .map(({ text }) => text.trim())
    .filter((text) => !text.startsWith('#'));
  if (effect.given !== undefined) return true;
  const written = readFlow(block, boxes, effect);
  const isShorthand = hasRules(effect) && written.problems.length === 0 && locatedProblems(written, boxes).length === 0;
  if (isShorthand || code.some((text) => STATEMENT.test(text))) return !isShorthand;
  // What is only half typed gets the messages of the form that the editor has offered.
  const isIndented = new Set(codeOf(block).map(indentOf)).size > 1;
  return isIndented && !needsShorthand(effect) && !code.some((text) => SHORTHAND.test(text));
}

/** Replaces the problems of a flow that answers a question's tables in shorthand with the one that matters. */
export function explainShorthand(block: FlowBlock, problems: readonly FlowProblem[]): readonly FlowProblem[] {
  const code = codeOf(block).filter(({ text }) => !text.trim().startsWith('#'));
  const steps = code.flatMap(({ text }) => text.trim().split(SEPARATOR));
  const isShorthand =
    !steps.some((step) => STATEMENT.test(step)) && steps.some((step) => step === 'reply' || ONLY_SHORTHAND.test(step));
  return isShorthand ? [{ message: NEEDS_STATEMENTS, line: code[0]!.line! }] : problems;
}

/** @param stocks what is left of a limited stock, in each variant */
export function prepareShorthand(
  block: FlowBlock,
  boxes: Boxes,
  effect: IntendedEffect,
  stocks: readonly number[],
): Preparation {
  const written = readFlow(block, boxes, effect);
  if (written.problems.length === 0 && !hasRules(effect)) return { kind: 'no goal' };
  const faults = written.problems.length > 0 ? written.problems : locatedProblems(written, boxes);
  if (faults.length > 0) return { kind: 'invalid', problems: faults };
  const variants = stocks.map((units): Runnable => {
    const shorthand = compileShorthand(written, boxes, units);
    const judge = ruleJudge(effect, units, ({ world }) => [readHoldings(shorthand, world)]);
    return {
      program: shorthand.program,
      judge,
      effect,
      boxes,
      translation: createTranslation(shorthand),
      notModeled: [],
      assumptions: [],
      invariants: [],
      uncounted: new Set(),
    };
  });
  return { kind: 'ready', variants };
}

/** Lists a flow's problems. A line gets each message once, however many steps it has. */
function locatedProblems({ flow, effect, lines }: WrittenFlow, boxes: Boxes): readonly FlowProblem[] {
  const problems = findFlowProblems(flow, effect, boxes).map(({ message, spot }) => {
    const { heading, steps } = lines[spot.handler]!;
    return { message, line: spot.step === undefined ? heading : steps[spot.step]! };
  });
  return [...new Map(problems.map((problem) => [`${problem.line} ${problem.message}`, problem])).values()];
}
