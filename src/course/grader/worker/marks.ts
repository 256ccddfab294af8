/**
 * QuickJS has no position for a call or a property. It reports the variable that it read last, which may be lines away.
 * So the code gets marks, variables that are read just in time: `send(to, message)` runs as
 * `send(to, (last = (0, message), last))`, and `this.log` as `(none, this).log`. The lines stay the same.
 */
import type { CallExpression, NewExpression, Node, OptionalCallExpression } from '@babel/types';
import { PREFIX } from '../realm/program.ts';

const LAST = 'dsim$last';
/** The name of a variable that holds an empty array, so it can also mark a call without arguments. */
const NONE = 'dsim$none';

/** The text that precedes the module's code. With `var`, QuickJS would optimize the marks away. */
export const OPENING = `{ let ${LAST}, ${NONE} = []; ${PREFIX}`;
export const CLOSING = '\n}) }';

/** A position in source code, as Babel counts: lines from 1, and columns from 0. */
export interface BabelPosition {
  readonly line: number;
  readonly column: number;
}

/** Where V8 would report a frame. */
export interface CallSite {
  readonly position: BabelPosition;
  /** Whether it calls the constructor of a base class. */
  readonly isSuper?: boolean;
}

export interface Insertion {
  readonly at: BabelPosition;
  readonly text: string;
  /** The call that it marks. */
  readonly site?: CallSite;
}

/**
 * The insertions that mark the position of a call, an `await` or a `this`.
 * @param path the nodes around it, the innermost first
 * @returns what to insert before the marks of its children, and what after them
 */
export function marksOf(node: Node, path: readonly Node[]): readonly Insertion[] {
  if (node.type === 'CallExpression' || node.type === 'OptionalCallExpression' || node.type === 'NewExpression')
    return marksOfCall(node);
  if (node.type === 'AwaitExpression') return marksOfAwait(node.argument);
  if (node.type !== 'ThisExpression') return [];
  // Such a statement has a position, and a parenthesis would join it to a line without a semicolon.
  if (path.some(({ type, start }) => type === 'ExpressionStatement' && start === node.start)) return [];
  const { start, end } = node.loc!;
  return [
    { at: start, text: `(${NONE}, ` },
    { at: end, text: ')' },
  ];
}

/**
 * `realm/guest/promise-watch.ts` finds an `await` by its read of the promise's constructor. QuickJS reads that only after
 * the function has left the stack, so the mark reads it before.
 */
function marksOfAwait(awaited: Node): readonly Insertion[] {
  const { start, end } = awaited.loc!;
  const position =
    awaited.type === 'CallExpression' ? (nameOf(awaited)?.loc!.start ?? unnamedPosition(awaited)) : start;
  return [
    { at: start, text: `(${LAST} = (0, ` },
    { at: end, text: `), ${LAST}?.constructor, ${LAST})`, site: { position } },
  ];
}

type Call = CallExpression | OptionalCallExpression | NewExpression;

function marksOfCall(call: Call): readonly Insertion[] {
  const name = nameOf(call);
  const site = { position: name?.loc!.start ?? unnamedPosition(call), isSuper: call.callee.type === 'Super' };
  const last = call.arguments.at(-1);
  if (last) {
    const { start, end } = (last.type === 'SpreadElement' ? last.argument : last).loc!;
    // Without the comma, a function would be named after the variable.
    return [
      { at: start, text: `(${LAST} = (0, ` },
      { at: end, text: `), ${LAST})`, site },
    ];
  }
  // QuickJS finds a name by itself, and `new Map` has no room for a mark.
  if (name || !hasParentheses(call)) return [];
  const { line, column } = call.loc!.end;
  return [{ at: { line, column: column - 1 }, text: `...${NONE}`, site }];
}

/** Methods whose names V8 reads as keywords. */
const KEYWORD = /^(?:catch|delete|finally|return|throw|with)$/;

/** The name of what is called, if V8 points at it. */
function nameOf(call: Call): Node | undefined {
  const { callee } = call;
  if (call.type === 'NewExpression' || isOptional(call)) return undefined;
  const name = 'property' in callee && 'computed' in callee && !callee.computed ? callee.property : callee;
  return name.type === 'Identifier' && !KEYWORD.test(name.name) ? name : undefined;
}

/** Returns where V8 points in a call if not at a name: at `new`, `super` or the parenthesis. */
function unnamedPosition(call: Call): BabelPosition {
  if (call.type === 'NewExpression' || call.callee.type === 'Super') return call.loc!.start;
  const { line, column } = call.callee.loc!.end;
  return { line, column: column + (isOptional(call) ? '?.'.length : 0) };
}

function isOptional(call: Call): boolean {
  return call.type === 'OptionalCallExpression' && call.optional;
}

function hasParentheses({ type, callee, end }: Call): boolean {
  return type !== 'NewExpression' || (end !== callee.end && !callee.extra?.['parenthesized']);
}
