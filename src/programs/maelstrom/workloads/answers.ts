/** Reads answers. An answer of the wrong form is a violation by itself. */
import { type MaelstromOperation, isSuccess, type Success } from '../operation.ts';
import { describeError, quoted } from '../protocol.ts';
import type { Workload, WorkloadJudgment } from './workload.ts';

/** An answer that the workload doesn't define. */
export class MalformedAnswer extends Error {
  readonly operation: MaelstromOperation;

  constructor(operation: MaelstromOperation, expected: string) {
    super(expected);
    this.operation = operation;
  }
}

/** The successful operations of a type. @throws MalformedAnswer if one has an answer of another type */
export function successesOf(operations: readonly MaelstromOperation[], type: string): readonly Success[] {
  return operations.filter(isSuccess).filter((operation) => {
    if (operation.request['type'] !== type) return false;
    if (operation.response['type'] !== `${type}_ok`)
      throw new MalformedAnswer(operation, `"type" has to be "${type}_ok"`);
    return true;
  });
}

/**
 * Reads a list from a field of a response. Go prints an empty list as `null`.
 * @throws MalformedAnswer
 */
export function listIn(operation: Success, field: string): readonly unknown[] {
  const value = operation.response[field];
  if (value === null) return [];
  if (!Array.isArray(value)) throw new MalformedAnswer(operation, `"${field}" has to be a list`);
  return value as readonly unknown[];
}

/**
 * Reads a whole number from a field of a response.
 * @throws MalformedAnswer
 */
export function integerIn(operation: Success, field: string): number {
  const value = operation.response[field];
  if (!Number.isSafeInteger(value)) throw new MalformedAnswer(operation, `"${field}" has to be a whole number`);
  return value as number;
}

/**
 * Reads an object from a field of a response. Go prints an empty map as `null`.
 * @throws MalformedAnswer
 */
export function objectIn(operation: Success, field: string): Readonly<Record<string, unknown>> {
  const value = operation.response[field];
  if (value === null) return {};
  if (typeof value !== 'object' || Array.isArray(value))
    throw new MalformedAnswer(operation, `"${field}" has to be an object`);
  return value as Readonly<Record<string, unknown>>;
}

export function hasEntries(list: unknown): boolean {
  return Array.isArray(list) && list.length > 0;
}

/**
 * Looks for a type of request that is always refused. Without this check, a program that refuses everything would be
 * right.
 */
export function findRefusedType(
  operations: readonly MaelstromOperation[],
  { ordinaryErrors = [] }: Workload,
  nameOf: (node: number) => string,
): WorkloadJudgment | undefined {
  const isServed = (operation: MaelstromOperation): boolean =>
    isSuccess(operation) || ordinaryErrors.includes(Number(operation.response?.['code']));
  const types = new Set(operations.map(({ request }) => String(request['type'])));
  for (const type of types) {
    const asked = operations.filter(({ request }) => request['type'] === type);
    if (asked.some(isServed)) continue;
    const first = asked.find(({ response }) => response) ?? asked[0]!;
    const how = first.response ? `answered the first with ${describeError(first.response)}` : 'gave no answer';
    return {
      verdict: 'violated',
      message: `None of ${asked.length} “${type}” requests succeeded: ${nameOf(first.node)} ${how}.`,
      operations: [first],
    };
  }
  return undefined;
}

export function malformed({ operation, message }: MalformedAnswer, nameOf: (node: number) => string): WorkloadJudgment {
  return {
    verdict: 'violated',
    message: `${nameOf(operation.node)} answered “${String(operation.request['type'])}” with ${quoted(JSON.stringify(operation.response))}: ${message}.`,
    operations: [operation],
  };
}
