/** The way in: from a drawing with a flow to a report on it. */
import type { FaultResult, FlowProblem, FlowReport } from '../../shared/contract/flow-report.ts';
import { DAMAGE_KINDS, type DamageKind, type FlowFault, type IntendedEffect } from '../../shared/contract/flow.ts';
import {
  checkFlow,
  FLOW_LIMITS,
  plainRun,
  search,
  type Counterexample,
  type FlowLimits,
  type FlowResult,
} from './engine/check.ts';
import { NotModeled } from './engine/functions.ts';
import { flowBlocksIn, type FlowBlock } from '../drawing/reading/flow-blocks.ts';
import { readDesign } from '../drawing/reading/read-design.ts';
import type { Reading } from '../drawing/reading/reading.ts';
import { Boxes } from './boxes.ts';
import { explanationsOf, tellFlaw } from './explanations.ts';
import type { Flaw } from './judges.ts';
import { prepare, type Runnable } from './runnable.ts';
import { isOtherSql } from './stores.ts';
import { probeOf, storyOf } from './story.ts';
import { terminalsOf } from './terminals.ts';
import { tellBounds, tellFaults, tellRepairs, tellStates } from './wording.ts';

export interface ExaminedFlow {
  /** Where it begins in the drawing, from 0. */
  readonly line: number;
  readonly report: FlowReport;
}

const NOTHING = { details: [], problems: [], failure: null };

const MISSING: FlowReport = { ...NOTHING, verdict: 'missing', summary: 'The flow has no steps yet.' };

const OTHER_SQL_REMEDY =
  'To get a result, replace that name in the label with "PostgreSQL" or "MySQL", whichever isolation you rely on.';

const NO_GOAL =
  'The flow doesn\'t say what it has to achieve. Add a line such as "finally: count(booking) <= 1" or "record seat: one holder".';

/** Once a flow has failed, each kind of fault gets a search of its own, of at most this many states. */
const MAX_STATES_PER_FAULT = 10_000;

export function examineFlows(text: string, limits?: FlowLimits): readonly ExaminedFlow[] {
  const blocks = flowBlocksIn(text);
  if (blocks.length === 0) return [];
  const reading = readDesign(text);
  return blocks.map((block) => ({ line: block.firstLine, report: examine(block, reading, undefined, limits) }));
}

/**
 * The drawing's first flow. A question's effect replaces any that the flow states.
 * @param reading of the text, if the caller already has it
 */
export function examineTask(text: string, effect?: IntendedEffect, reading?: Reading, limits?: FlowLimits): FlowReport {
  const [block] = flowBlocksIn(text);
  return block ? examine(block, reading ?? readDesign(text), effect, limits) : MISSING;
}

/** The variants of the drawing's first flow. Empty if it can't be searched. */
export function runnablesIn(text: string, effect?: IntendedEffect): readonly Runnable[] {
  const [[block], reading] = [flowBlocksIn(text), readDesign(text)];
  const prepared = block && reading.isDesign ? prepare(block, new Boxes(reading), effect) : undefined;
  return prepared?.kind === 'ready' ? prepared.variants : [];
}

/** Whether some run of the drawing's first flow ends with this kind of damage, and no repair that is allowed undoes it. */
export function canCause(text: string, effect: IntendedEffect, damage: DamageKind): boolean {
  return runnablesIn(text, effect).some(({ program, judge }) => {
    let states = 0;
    for (const moment of search(program, FLOW_LIMITS.faults)) {
      if (states++ === FLOW_LIMITS.states) break;
      const finding = judge.findingAt(moment);
      if (finding?.damage?.kind === damage && !(finding.repair && judge.allowsRepairs)) return true;
    }
    return false;
  });
}

/** What keeps the drawing's flows from being searched. A flow that states no effect may get one from a question. */
export function flowProblemsIn(text: string, reading: Reading): readonly FlowProblem[] {
  if (!reading.isDesign) return [];
  return flowBlocksIn(text).flatMap((block) => {
    const prepared = prepare(block, new Boxes(reading));
    return prepared.kind === 'invalid' ? prepared.problems : [];
  });
}

const invalid = (problems: readonly FlowProblem[]): FlowReport => ({
  ...NOTHING,
  verdict: 'invalid',
  summary: problems[0]!.message,
  problems,
});

const beyondModel = (reason: string, remedy = 'To get a result, write the flow without that.'): FlowReport => ({
  ...NOTHING,
  verdict: 'undecided',
  summary: `Undecided: ${reason}, which the checker doesn't model. ${remedy}`,
});

function examine(
  block: FlowBlock,
  reading: Reading,
  asked: IntendedEffect | undefined,
  limits = FLOW_LIMITS,
): FlowReport {
  if (!reading.isDesign) return invalid([{ message: reading.why, line: block.firstLine }]);
  const prepared = prepare(block, new Boxes(reading), asked);
  if (prepared.kind === 'invalid') return invalid(prepared.problems);
  if (prepared.kind !== 'ready')
    return prepared.kind === 'no steps' ? MISSING : invalid([{ message: NO_GOAL, line: block.firstLine }]);
  const warnings = reading.problems.map(({ message, line }) => ({ message, line }));
  try {
    const { runnable, result } = worstOf(prepared.variants, limits);
    const report = reportOn(result, runnable);
    const faults =
      report.verdict === 'undecided'
        ? []
        : runnable.effect.faults.map(resultsByFault(prepared.variants, result, limits));
    return { ...report, faults, ...(warnings.length > 0 && { warnings }) };
  } catch (error) {
    if (error instanceof NotModeled) return beyondModel(error.message);
    throw error;
  }
}

function worstOf(variants: readonly Runnable[], limits: FlowLimits): { runnable: Runnable; result: FlowResult<Flaw> } {
  const passed = [];
  for (const runnable of variants) {
    const result = checkFlow(runnable.program, runnable.judge, limits);
    if (result.verdict === 'unsafe' || result.verdict === 'undecided') return { runnable, result };
    passed.push({ runnable, result });
  }
  return passed.find(({ result }) => result.verdict !== 'safe') ?? passed[0]!;
}

/** A fault is tried together with races, unless a race alone breaks the flow. */
function resultsByFault(
  variants: readonly Runnable[],
  overall: FlowResult<Flaw>,
  limits: FlowLimits,
): (fault: FlowFault) => FaultResult {
  const told = (fault: FlowFault, result: FlowResult<Flaw>, runnable: Runnable): FaultResult => {
    if (result.verdict === 'unsafe')
      return { fault, result: 'fails', summary: tellFlaw(result.counterexample.damage, runnable) };
    return {
      fault,
      result: result.verdict === 'undecided' ? 'undecided' : result.applied.has(fault) ? 'passes' : 'never applied',
      summary: '',
    };
  };
  return (fault) => {
    if (overall.verdict !== 'unsafe') return told(fault, overall, variants[0]!);
    const isTried = (each: FlowFault): boolean =>
      each === fault || (each === 'race' && !overall.counterexample.needsRace);
    const narrowed = variants.map((each) => ({
      ...each,
      program: { ...each.program, faults: each.program.faults.filter(isTried) },
    }));
    const { result, runnable } = worstOf(narrowed, {
      ...limits,
      states: Math.min(limits.states, MAX_STATES_PER_FAULT),
    });
    return told(fault, result, runnable);
  };
}

export function reportOnFailure(counterexample: Counterexample<Flaw>, runnable: Runnable): FlowReport {
  const { damage, events } = counterexample;
  const terminals = terminalsOf(events, runnable);
  return {
    verdict: 'unsafe',
    summary: tellFlaw(damage, runnable),
    details: explanationsOf(counterexample, runnable),
    problems: [],
    failure: {
      probe: probeOf(counterexample, runnable),
      damage: DAMAGE_KINDS.find((kind) => kind === damage?.kind) ?? null,
      story: storyOf(events, runnable),
      ...(terminals && { terminals }),
    },
  };
}

/** Whether a statement runs in this box. Shorthand steps name their isolation themselves. */
function isUsed(box: string, { program, origins }: Runnable): boolean {
  const instructions = program.operations.flatMap((operation) => operation.instructions);
  return origins.size === 0 && instructions.some((each) => 'query' in each && each.query.table.box === box);
}

function reportOn(result: FlowResult<Flaw>, runnable: Runnable): FlowReport {
  const { effect, program, notModeled, boxes } = runnable;
  const { verdict } = result;
  if (verdict === 'unsafe') return reportOnFailure(result.counterexample, runnable);
  const otherSql = boxes.all.find((box) => isOtherSql(box) && isUsed(box.id, runnable));
  if (otherSql) return beyondModel(`${boxes.label(otherSql.id)} has isolation rules of its own`, OTHER_SQL_REMEDY);
  if (notModeled[0]) return beyondModel(notModeled[0]);
  const clients = program.requests.filter(({ operation }) => program.operations[operation]!.trigger.kind === 'request');
  const requests = Math.max(...clients.map(({ group }) => clients.filter((each) => each.group === group).length));
  const bounds = { requests, faults: effect.faults.filter((each) => each === 'race' || result.applied.has(each)) };
  const covered = [
    `Searched ${tellStates(result.states)}, with these faults: ${tellFaults({ faults: effect.faults.filter((each) => result.applied.has(each)) })}.`,
  ];
  const example = storyOf(plainRun(program), runnable);
  switch (verdict) {
    case 'safe':
      return { ...NOTHING, verdict, summary: `Safe for ${tellBounds(bounds)}.`, details: covered, example };
    case 'eventually right':
      return {
        ...NOTHING,
        verdict,
        summary: `Eventually right for ${tellBounds(bounds)}.`,
        details: [tellRepairs(result.repairs), ...covered],
        example,
      };
    case 'undecided': {
      const partly = result.faults > 0 ? [`It found no failure for ${tellBounds(bounds, result.faults - 1)}.`] : [];
      const summary = `Undecided: the search stopped at its limit of ${tellStates(result.states)}.`;
      return { ...NOTHING, verdict, summary, details: [...partly, "Leave out steps that don't decide the result."] };
    }
  }
}
