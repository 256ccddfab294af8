/** The way in: from a drawing with a flow to a report on it. */
import type { FaultResult, FlowProblem, FlowReport } from '../../shared/contract/flow-report.ts';
import { DAMAGE_KINDS, type DamageKind, type FlowFault, type IntendedEffect } from '../../shared/contract/flow.ts';
import {
  checkFlow,
  FLOW_LIMITS,
  MAX_FULL_STATES,
  plainRun,
  type Counterexample,
  type FlowLimits,
  type FlowResult,
} from './engine/check.ts';
import { Explorer } from './engine/explorer.ts';
import { fullSearch } from './engine/search.ts';
import type { NotModeled } from './engine/values.ts';
import { unreachedIn, vacuityOf } from './vacuity.ts';
import { NO_EFFECT } from './effect-text.ts';
import { flowBlocksIn, type FlowBlock } from '../drawing/reading/flow-blocks.ts';
import { readDesign } from '../drawing/reading/read-design.ts';
import type { Reading } from '../drawing/reading/reading.ts';
import { Boxes } from './boxes.ts';
import { explanationsOf, tellFlaw } from './explanations.ts';
import type { Flaw } from './judges.ts';
import type { Remark } from './language/assembly.ts';
import { prepare } from './prepare.ts';
import type { Preparation, Runnable } from './runnable.ts';
import { isMySql, isOtherSql, isRelative } from './stores.ts';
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

/** For a search on the side: with one kind of fault once a flow has failed, or with more requests. */
const MAX_SIDE_STATES = 10_000;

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
    for (const checked of fullSearch(new Explorer(program), FLOW_LIMITS.faults)) {
      if (states++ === MAX_FULL_STATES) break;
      const finding = judge.findingAt(checked);
      if (finding?.damage?.kind === damage && !(finding.repair && judge.allowsRepairs)) return true;
    }
    return false;
  });
}

/** Few enough to follow each keystroke. */
const WHILE_TYPING = { ...FLOW_LIMITS, states: 2_000 };

/**
 * What keeps the drawing's flows from being searched, and the notes of a search that ends soon. A flow that states no
 * effect may get one from a question.
 */
export function flowProblemsIn(text: string, reading: Reading): readonly FlowProblem[] {
  if (!reading.isDesign) return [];
  return flowBlocksIn(text).flatMap((block) => {
    const prepared = prepare(block, new Boxes(reading));
    if (prepared.kind === 'invalid') return prepared.problems;
    if (prepared.kind !== 'ready') return [];
    const { result, runnable } = worstOf(prepared.variants, WHILE_TYPING);
    return reportOn(result, runnable, true).notes ?? [];
  });
}

const invalid = (problems: readonly FlowProblem[]): FlowReport => ({
  ...NOTHING,
  verdict: 'invalid',
  summary: problems[0]!.message,
  problems,
});

const undecided = (summary: string): FlowReport => ({
  ...NOTHING,
  verdict: 'undecided',
  summary: `Undecided: ${summary}`,
});

function beyondModel({
  message,
  remedy = 'Test this flow on your database.',
  line,
}: Pick<NotModeled, 'message' | 'remedy' | 'line'>): FlowReport {
  const report = undecided(`${message}, which the checker doesn't model. ${remedy}`);
  return line === undefined
    ? report
    : { ...report, notes: [{ message: `No verdict, because here ${message}.`, line }] };
}

function examine(
  block: FlowBlock,
  reading: Reading,
  asked: IntendedEffect | undefined,
  limits = FLOW_LIMITS,
): FlowReport {
  if (!reading.isDesign) return invalid([{ message: reading.why, line: block.firstLine }]);
  const boxes = new Boxes(reading);
  const prepared = prepare(block, boxes, asked);
  if (prepared.kind === 'invalid') return invalid(prepared.problems);
  if (prepared.kind !== 'ready')
    return prepared.kind === 'no steps' ? MISSING : invalid([{ message: NO_GOAL, line: block.firstLine }]);
  const warnings = reading.problems.map(({ message, line }) => ({ message, line }));
  const first = worstOf(prepared.variants, limits);
  const { runnable, result } = withMoreRequests(first, (extra) => prepare(block, boxes, asked, extra), limits);
  const report = reportOn(result, runnable, asked === undefined);
  const variants = runnable === first.runnable ? prepared.variants : [runnable];
  const faults =
    report.verdict === 'undecided' ? [] : runnable.effect.faults.map(resultsByFault(variants, result, limits));
  const more =
    runnable === first.runnable
      ? []
      : ['With fewer requests, no run reaches a limit that the flow tests, so the checker added some.'];
  return { ...report, details: [...report.details, ...more], faults, ...(warnings.length > 0 && { warnings }) };
}

interface Searched {
  readonly runnable: Runnable;
  readonly result: FlowResult<Flaw>;
}

/**
 * Two requests can't oversell two seats. While no run reaches a limit, its operation gets another request, unless its
 * heading has a count. An invariant that was written for fewer requests breaks even if they take turns, and that
 * doesn't count.
 */
function withMoreRequests(
  first: Searched,
  prepareWith: (extra: ReadonlyMap<string, number>) => Preparation,
  limits: FlowLimits,
): Searched {
  const unreached = ({ runnable, result }: Searched): readonly string[] =>
    unreachedIn(runnable.program, result.coverage).flatMap(({ isLimit, operation }) =>
      isLimit && runnable.uncounted.has(operation) ? operation : [],
    );
  const extra = new Map<string, number>();
  let best = first;
  for (let last = first; last.result.verdict === 'safe' && unreached(last)[0] !== undefined;) {
    const [operation] = unreached(last) as [string];
    const prepared = prepareWith(extra.set(operation, (extra.get(operation) ?? 0) + 1));
    if (prepared.kind !== 'ready') break;
    last = worstOf(prepared.variants, { ...limits, states: Math.min(limits.states, MAX_SIDE_STATES) });
    const { result } = last;
    if (result.verdict === 'unsafe')
      return result.counterexample.needsRace || result.counterexample.events.some(({ fault }) => fault) ? last : best;
    if (result.verdict === 'safe' && unreached(last).length < unreached(best).length) best = last;
  }
  return best;
}

function worstOf(variants: readonly Runnable[], limits: FlowLimits): Searched {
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
      states: Math.min(limits.states, MAX_SIDE_STATES),
    });
    return told(fault, result, runnable);
  };
}

export function reportOnFailure(counterexample: Counterexample<Flaw>, runnable: Runnable): FlowReport {
  const { damage, events } = counterexample;
  const terminals = terminalsOf(events, runnable);
  const notes = located(runnable.assumptions);
  return {
    verdict: 'unsafe',
    summary: tellFlaw(damage, runnable),
    details: explanationsOf(counterexample, runnable),
    problems: [],
    ...(notes.length > 0 && { notes }),
    failure: {
      probe: probeOf(counterexample, runnable),
      damage: DAMAGE_KINDS.find((kind) => kind === damage?.kind) ?? null,
      story: storyOf(events, runnable),
      ...(terminals && { terminals }),
    },
  };
}

/** Each remark once, in the order of the lines. */
function located(remarks: readonly Remark[]): FlowProblem[] {
  const all = remarks.flatMap(({ message, line }) => (line === undefined ? [] : { message, line }));
  return [...new Map(all.map((each) => [`${each.line} ${each.message}`, each])).values()].toSorted(
    (one, other) => one.line - other.line,
  );
}

/** Whether a statement runs in this box. Shorthand steps name their isolation themselves. */
function isUsed(box: string, { program, translation }: Runnable): boolean {
  const instructions = program.operations.flatMap((operation) => operation.instructions);
  return !translation && instructions.some((each) => 'query' in each && each.query.table.box === box);
}

/** @param isOwn whether the flow's author has chosen the faults */
function reportOn(result: FlowResult<Flaw>, runnable: Runnable, isOwn: boolean): FlowReport {
  const { effect, program, notModeled, boxes } = runnable;
  const { verdict } = result;
  if (verdict === 'unsafe') return reportOnFailure(result.counterexample, runnable);
  const otherSql = boxes.all.find((box) => isOtherSql(box) && isUsed(box.id, runnable));
  if (otherSql)
    return beyondModel({
      message: `${boxes.label(otherSql.id)} has isolation rules of its own`,
      remedy: OTHER_SQL_REMEDY,
      line: undefined,
    });
  if (notModeled[0]) return beyondModel(notModeled[0]);
  if (verdict === 'undecided' && result.gap) return beyondModel(result.gap);
  const clients = program.requests.filter(({ operation }) => program.operations[operation]!.trigger.kind === 'request');
  const requests = Math.max(...clients.map(({ group }) => clients.filter((each) => each.group === group).length));
  const bounds = { requests, faults: effect.faults.filter((each) => each === 'race' || result.applied.has(each)) };
  const covered = [
    `Searched ${tellStates(result.states)}, with these faults: ${tellFaults({ faults: effect.faults.filter((each) => result.applied.has(each)) })}.`,
  ];
  if (verdict === 'undecided') {
    const partly = result.faults > 0 ? [`It found no failure for ${tellBounds(bounds, result.faults - 1)}.`] : [];
    const remedy =
      'Check each kind of fault in a flow of its own, or with fewer requests. A pass then covers only those.';
    return {
      ...undecided(`the search stopped at its limit of ${tellStates(result.states)}.`),
      details: [...partly, remedy],
    };
  }
  const findings = runnable.translation ? [] : vacuityOf(program, runnable.invariants, result.coverage);
  const notes = located([...runnable.assumptions, ...findings]);
  const fatal = findings.find(({ isFatal }) => isFatal);
  const isUnchallenged =
    isOwn &&
    runnable.invariants.length > 0 &&
    result.applied.size === 0 &&
    effect.faults.length < NO_EFFECT.faults.length &&
    effect.faults.some((fault) => fault !== 'race');
  const relatives = boxes.all.filter((box) => isRelative(box) && isUsed(box.id, runnable));
  const details = [
    ...covered,
    ...relatives.map(
      (box) =>
        `${boxes.label(box.id)} was checked by ${isMySql(box) ? 'MySQL' : 'PostgreSQL'}'s rules, from which it may differ.`,
    ),
  ];
  const passed = {
    ...NOTHING,
    details,
    example: storyOf(plainRun(program), runnable),
    ...(notes.length > 0 && { notes }),
  };
  if (fatal)
    return {
      ...passed,
      verdict: 'undecided',
      summary: `Undecided: nothing that could break "${runnable.invariants.find(({ line }) => line === fatal.line)!.text}" ever happened.`,
    };
  if (isUnchallenged)
    return {
      ...passed,
      verdict: 'undecided',
      summary: `Undecided: none of its faults (${tellFaults(effect)}) can strike in this flow.`,
    };
  if (verdict === 'safe') return { ...passed, verdict, summary: `Safe for ${tellBounds(bounds)}.` };
  return {
    ...passed,
    verdict,
    summary: `Eventually right for ${tellBounds(bounds)}.`,
    details: [tellRepairs(result.repairs), ...details],
  };
}
