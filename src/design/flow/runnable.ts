/** From a flow's block of comments to something that can be searched, whether it has statements or shorthand steps. */
import type { FlowProblem } from '../../shared/contract/flow-report.ts';
import type { IntendedEffect } from '../../shared/contract/flow.ts';
import type { Judge } from './engine/check.ts';
import type { Program } from './engine/program.ts';
import type { FlowBlock } from '../drawing/reading/flow-blocks.ts';
import type { Boxes } from './boxes.ts';
import { hasRules, isEffectLine } from './effect-text.ts';
import { readEffect, readFlow, SEPARATOR, type WrittenFlow } from './flow-text.ts';
import { invariantJudge, ruleJudge, type Flaw } from './judges.ts';
import { compileStatements, type Compilation } from './language/compile.ts';
import { indentOf, type SourceLine } from './language/outline.ts';
import { sectionsOf } from './language/sections.ts';
import { needsShorthand, possibleHoldings, tablesFor } from './rules/tables.ts';
import { compileShorthand, type Shorthand } from './shorthand/compile.ts';
import { holdingsIn, watchCursors } from './shorthand/observe.ts';
import { problemsOf } from './validation.ts';

export interface Runnable {
  readonly program: Program;
  readonly judge: Judge<Flaw>;
  readonly effect: IntendedEffect;
  readonly boxes: Boxes;
  /** What is left of a limited stock. */
  readonly units: number;
  /** Empty for a flow of statements. */
  readonly origins: Shorthand['origins'];
  /** What keeps a search without a failure from meaning "safe". */
  readonly notModeled: readonly string[];
  /** The operation that runs twice by default, which the flow's own invariants may not expect. */
  readonly doubled?: string | undefined;
}

export type Preparation =
  /** All of the variants have to pass. */
  | { readonly kind: 'ready'; readonly variants: readonly Runnable[] }
  | { readonly kind: 'invalid'; readonly problems: readonly FlowProblem[] }
  | { readonly kind: 'no steps' | 'no goal' };

/** No shorthand step looks like this. */
const STATEMENT =
  /^(?:return|if|finally|always|sometimes|table|create|alter|rollback|redis|incr|decr|delete from)\b|^update \w+ set\b|\b(?:where|values|\w+Item)\b|\w ?= ?\S/i;

const SHORTHAND = /^(?:reply|read|write|check|claim|hold|look up)\b/i;

/** No statement looks like this. */
const ONLY_SHORTHAND =
  /^(?:read|write|check|claim|hold|confirm|look up|number|copy) [\w ,]+$|^update \w+(?: in \w+)?,? with key$/i;

const NEEDS_STATEMENTS =
  'This question takes statements on its tables, not shorthand steps. Write out the conditions, as in "update … set … where …" and "if rows = 0 return 409".';

export const codeOf = ({ lines }: FlowBlock): readonly SourceLine[] =>
  lines
    .filter(({ text }) => !isEffectLine(text))
    .map(({ text, line, indent = 0 }) => ({ text: ' '.repeat(indent) + text, line }));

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
function explainShorthand(block: FlowBlock, problems: readonly FlowProblem[]): readonly FlowProblem[] {
  const code = codeOf(block).filter(({ text }) => !text.trim().startsWith('#'));
  const steps = code.flatMap(({ text }) => text.trim().split(SEPARATOR));
  const isShorthand =
    !steps.some((step) => STATEMENT.test(step)) && steps.some((step) => step === 'reply' || ONLY_SHORTHAND.test(step));
  return isShorthand ? [{ message: NEEDS_STATEMENTS, line: code[0]!.line! }] : problems;
}

/** What a question or the flow's own rules supply to a flow of statements. */
export const givenOf = (effect: IntendedEffect, units = 1): string =>
  effect.given ?? (hasRules(effect) ? tablesFor(effect, units) : '');

export function compileBlock(block: FlowBlock, boxes: Boxes, effect: IntendedEffect, units = 1): Compilation {
  const service = boxes.serviceFor(effect.operation) ?? '';
  return compileStatements(
    { lines: codeOf(block), given: givenOf(effect, units), effect, service, firstLine: block.firstLine },
    boxes,
  );
}

/**
 * Makes a flow ready for the search, or says why it can't run.
 * @param asked a question's effect, which replaces any that the block states
 */
export function prepare(block: FlowBlock, boxes: Boxes, asked?: IntendedEffect): Preparation {
  const { effect, problems } = readEffect(block, asked);
  if (problems.length > 0) return { kind: 'invalid', problems };
  const { preamble, operations, declarations, invariants } = sectionsOf(codeOf(block));
  const isEmpty = preamble.length === 0 && operations.every(({ body }) => body.length === 0);
  if (isEmpty && (asked || effect.given !== undefined)) return { kind: 'no steps' };
  // With one unit, only one request gets past the stock, so the steps after it would never race.
  const hasMoreThanStock = effect.records.length > 1 && effect.records.some(({ rule }) => rule === 'limited stock');
  const stocks = hasMoreThanStock && effect.requests > 1 ? [1, 2] : [1];
  const isStatements = hasStatements(block, effect, boxes);
  // Its tables may come from a question.
  if (isStatements && givenOf(effect) === '' && declarations.length + invariants.length === 0)
    return { kind: 'no goal' };
  if (isStatements) return prepareStatements(block, boxes, effect, effect.given === undefined ? stocks : [1]);

  const written = readFlow(block, boxes, effect);
  if (written.problems.length === 0 && !hasRules(effect)) return { kind: 'no goal' };
  const faults = written.problems.length > 0 ? written.problems : locatedProblems(written, boxes);
  if (faults.length > 0) return { kind: 'invalid', problems: faults };
  const variants = stocks.map((units): Runnable => {
    const shorthand = compileShorthand(written, boxes, units);
    const judge = ruleJudge(effect, units, ({ world }) => [holdingsIn(shorthand, world)]);
    return {
      program: { ...shorthand.program, watch: watchCursors(shorthand) },
      judge,
      effect,
      boxes,
      units,
      origins: shorthand.origins,
      notModeled: [],
    };
  });
  return { kind: 'ready', variants };
}

function prepareStatements(
  block: FlowBlock,
  boxes: Boxes,
  effect: IntendedEffect,
  stocks: readonly number[],
): Preparation {
  const usesRules = effect.given === undefined && hasRules(effect);
  if (usesRules && needsShorthand(effect)) {
    const message =
      'A goal with a deadline, a copy or an order of rows takes shorthand steps, such as "update" and "reply". Use those instead of statements.';
    return { kind: 'invalid', problems: [{ message, line: block.firstLine }] };
  }
  const variants: Runnable[] = [];
  for (const units of stocks) {
    const { program, assembly, invariants, problems } = compileBlock(block, boxes, effect, units);
    if (!program) return { kind: 'invalid', problems: effect.given ? explainShorthand(block, problems) : problems };
    if (program.requests.length === 0) return { kind: 'no steps' };
    if (!usesRules && invariants.length === 0) return { kind: 'no goal' };
    const rules = usesRules
      ? ruleJudge(effect, units, (scene) => possibleHoldings(assembly, effect, scene))
      : undefined;
    const judge = invariantJudge(program, invariants, effect, rules);
    const doubled = givenOf(effect) === '' ? assembly.doubled : undefined;
    variants.push({
      program,
      judge,
      effect,
      boxes,
      units,
      origins: new Map(),
      notModeled: [...assembly.notModeled],
      doubled,
    });
  }
  return { kind: 'ready', variants };
}

/** Each message once for a line, however many steps it has. */
function locatedProblems({ flow, effect, lines }: WrittenFlow, boxes: Boxes): readonly FlowProblem[] {
  const problems = problemsOf(flow, effect, boxes).map(({ message, spot }) => {
    const { heading, steps } = lines[spot.handler]!;
    return { message, line: spot.step === undefined ? heading : steps[spot.step]! };
  });
  return [...new Map(problems.map((problem) => [`${problem.line} ${problem.message}`, problem])).values()];
}
