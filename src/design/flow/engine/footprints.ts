/** What each step of an operation can touch, as sets of bits. Steps that touch nothing in common can't affect each other. */
import { expressionsOf, successorsOf, within } from './liveness.ts';
import type { Instruction, FlowOperation, SqlStatement, Table } from './program.ts';

export const MESSAGES = 1;
export const NAMED_LOCKS = 2;
const GENERATED_IDS = 4;
export const ANSWERS = 8;

/** Tables that share a bit only seem to affect each other. */
export const bitOf = (table: number): number => 16 << (table % 26);

export interface Footprint {
  reads: number;
  /** A lock counts as a write. */
  writes: number;
}

export interface Segment {
  /** The instructions that one move from this step can run. */
  readonly instructions: readonly Instruction[];
  /** Whether its only statement goes by a key to a row that is never deleted, or inserts one without generating an ID. */
  readonly isOnOneRow: boolean;
  readonly now: Footprint;
  /** The footprint of this move and all later ones. */
  readonly later: Footprint;
}

/**
 * Whether one footprint writes what the other reads or writes. No step reads the answers, so their order doesn't
 * matter.
 */
export const conflicts = (one: Footprint, other: Footprint): boolean =>
  (((one.writes & (other.reads | other.writes)) | (one.reads & other.writes)) & ~ANSWERS) !== 0;

/**
 * The bits of all that a write to a table can touch. A write also checks, locks and deletes the rows that foreign keys
 * lead to.
 */
function bitsAround(table: Table): number {
  const connected = new Set([table]);
  for (const each of connected) for (const { child, parent } of each.foreignKeys) connected.add(child).add(parent);
  return [...connected].reduce((all, { index, feed }) => all | bitOf(index) | (feed ? MESSAGES : 0), 0);
}

/** @param locksReads whether some store locks what a plain query reads */
export function computeFootprint(instructions: readonly Instruction[], locksReads: boolean): Footprint {
  const footprint = { reads: 0, writes: 0 };
  for (const instruction of instructions) {
    const { kind } = instruction;
    if (kind === 'publish' || kind === 'ack' || kind === 'nack') footprint.writes |= MESSAGES;
    if (kind === 'lock' || kind === 'unlock') footprint.writes |= NAMED_LOCKS;
    if (kind === 'answer') footprint.writes |= ANSWERS;
    for (const part of [instruction, ...expressionsOf(instruction).flatMap(within)]) {
      if (part.kind === 'fact') footprint.writes |= GENERATED_IDS;
      if (part.kind === 'watch' || part.kind === 'redis') footprint.writes |= bitOf(part.table.index);
      if (!('query' in part)) continue;
      if (part.query.lock || part.kind === 'insert' || locksReads) footprint.writes |= bitsAround(part.query.table);
      else footprint.reads |= bitOf(part.query.table.index);
    }
  }
  return footprint;
}

const hasOneRow = (statement: SqlStatement): boolean =>
  statement.kind === 'insert'
    ? statement.values.flatMap(within).every(({ kind }) => kind !== 'serial' && kind !== 'fact')
    : statement.query.key !== undefined && !statement.query.table.hasDeletes;

/** The segment of each step at which an attempt can rest. */
export function buildSegments({ instructions }: FlowOperation, locksReads: boolean): readonly (Segment | undefined)[] {
  const reachedFrom = (start: number, isOneMove: boolean): readonly Instruction[] => {
    // Each entry is an instruction's index, doubled, and 1 more while the last step leads into the next.
    const reached = new Set([2 * start + 1]);
    const found = new Set<Instruction>();
    for (const entry of reached) {
      const [index, leads] = [entry >> 1, entry % 2 === 1];
      const instruction = instructions[index]!;
      if (isOneMove && instruction.kind === 'step' && instruction.pauses && !leads) continue;
      found.add(instruction);
      const isStep = instruction.kind === 'step';
      const next = isOneMove && instruction.kind === 'restart' ? [] : successorsOf(instruction, index);
      for (const each of [...next, ...(isStep && instruction.onError ? [instruction.onError.at] : [])])
        reached.add(2 * each + Number(isStep ? instruction.leads === true : leads));
    }
    return [...found];
  };
  return instructions.map((instruction, index) => {
    if (instruction.kind !== 'step' || !instruction.pauses) return undefined;
    const [own, rest] = [reachedFrom(index, true), reachedFrom(index, false)];
    const [now, later] = [computeFootprint(own, locksReads), computeFootprint(rest, locksReads)];
    // Any statement may take the snapshot from which a transaction reads later.
    if (instructions.some((each) => each.kind === 'begin' && each.level.reads === 'snapshot'))
      now.reads |= later.reads | later.writes;
    if (own.some(({ kind }) => kind === 'unwatch')) now.reads |= computeFootprint(instructions, locksReads).writes;
    later.reads |= now.reads;
    const [statement, ...others] = own.filter((each) => 'query' in each);
    const isOnOneRow = others.length === 0 && statement !== undefined && !statement.mayPause && hasOneRow(statement);
    return { instructions: own, isOnOneRow, now, later };
  });
}
