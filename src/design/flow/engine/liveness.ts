/** Finds the variables that an operation may still read. States that differ only in others are the same. */
import { ERROR, ROWS, type Expression, type Instruction, type FlowOperation, type Query } from './program.ts';

type Parts = readonly (Expression | undefined)[];

const partsOf = ({ where, outputs, order }: Query): Parts => [where, ...(order ?? []).map(({ by }) => by), ...outputs];

/** The expression and all that it contains. */
export function within(expression: Expression | undefined): readonly Expression[] {
  if (!expression) return [];
  if ('operands' in expression) return [expression, ...expression.operands.flatMap(within)];
  const parts = [
    ...('query' in expression ? partsOf(expression.query) : []),
    'operand' in expression ? expression.operand : undefined,
  ];
  return [expression, ...parts.flatMap(within)];
}

/** The expressions that decide what an instruction does. A note's don't. */
export function expressionsOf(instruction: Instruction): Parts {
  switch (instruction.kind) {
    case 'select':
    case 'delete':
      return partsOf(instruction.query);
    case 'update':
      return [...partsOf(instruction.query), ...instruction.set.map(([, value]) => value)];
    case 'insert': {
      const { query, values, onConflict } = instruction;
      return [...partsOf(query), ...values, onConflict?.where, ...(onConflict?.set ?? []).map(([, value]) => value)];
    }
    case 'assign':
      return [instruction.value];
    case 'jump':
      return [instruction.unless];
    case 'lock':
    case 'unlock':
      return [instruction.name];
    case 'watch':
      return [instruction.key];
    case 'publish':
      return [instruction.deduplicationId];
    case 'answer':
      return [instruction.status];
    default:
      return [];
  }
}

function assignedBy(instruction: Instruction): readonly number[] {
  if ('into' in instruction) return [ROWS, ...instruction.into];
  if (['lock', 'unlock', 'unwatch'].includes(instruction.kind)) return [ROWS];
  return instruction.kind === 'assign' ? [instruction.index] : [];
}

export function successorsOf(instruction: Instruction, index: number): readonly number[] {
  if (instruction.kind === 'jump') return instruction.unless ? [index + 1, instruction.to.at] : [instruction.to.at];
  if (instruction.kind === 'restart') return [0];
  return ['stop', 'wait', 'fail'].includes(instruction.kind) ? [] : [index + 1];
}

const HANDING_ON: ReadonlySet<string> = new Set(['publish', 'commit', 'insert', 'update']);

/**
 * The variables that may still be read, for each instruction.
 * @param carried the variables that consumers read from the operation that starts them
 */
export function findLiveVariables(
  { instructions }: Pick<FlowOperation, 'instructions'>,
  carried: readonly number[],
): readonly (readonly number[])[] {
  const live = instructions.map((instruction) => {
    const read = expressionsOf(instruction)
      .flatMap(within)
      .flatMap((each) => (each.kind === 'variable' ? each.index : []));
    return new Set(HANDING_ON.has(instruction.kind) ? [...read, ...carried] : read);
  });
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (let instructionIndex = instructions.length - 1; instructionIndex >= 0; instructionIndex--) {
      const [instruction, own] = [instructions[instructionIndex]!, live[instructionIndex]!];
      const { size } = own;
      const inherit = (from: number, assigned: readonly number[]): void => {
        for (const index of live[from]!) if (!assigned.includes(index)) own.add(index);
      };
      for (const successor of successorsOf(instruction, instructionIndex)) inherit(successor, assignedBy(instruction));
      if (instruction.kind === 'step' && instruction.onError) inherit(instruction.onError.at, [ROWS, ERROR]);
      hasGrown ||= own.size > size;
    }
  }
  return live.map((indexes) => [...indexes]);
}
