/** Statements that are missing or in the wrong order. */
import type { Node, Statement } from '@babel/types';
import { rangeOf, type ProposedChange } from '../change.ts';
import { endOf, startOf, type ParsedSource } from '../syntax.ts';
import type { MutationKind } from './kind.ts';
import { isOrdered } from './order.ts';

/** Forgets a statement: a call, an assignment, a guard clause, a whole loop. */
export const dropStatement: MutationKind = ({ node, around: [parent] }, { text }) =>
  isInList(node, parent) && isDroppable(node) ? [draftRemoval(node, text)] : [];

/** Does two things in the wrong order. */
export const swapStatements: MutationKind = ({ node }, source) => {
  const list = statementsOf(node);
  return list.flatMap((first, index): ProposedChange[] => {
    const second = list[index + 1];
    if (!second || !canSwap(first, second, source)) return [];
    return [
      {
        edits: [
          { ...rangeOf(first), text: source.textOf(second) },
          { ...rangeOf(second), text: source.textOf(first) },
        ],
        shown: { start: startOf(first), end: endOf(second) },
      },
    ];
  });
};

/** Removes a node, and its whole line if nothing else is on it. */
export function draftRemoval(node: Node, text: string): ProposedChange {
  const { start, end } = rangeOf(node);
  const before = /(^|\n)[ \t]*$/.exec(text.slice(0, start));
  const after = /^[ \t]*(\r?\n|$)/.exec(text.slice(end));
  const edit =
    before && after
      ? { start: start - before[0].length + before[1]!.length, end: end + after[0].length }
      : { start, end };
  return { edits: [{ ...edit, text: '' }], shown: edit, becomes: '' };
}

export function statementsOf(node: Node): readonly Statement[] {
  if (node.type === 'BlockStatement') return node.body;
  return node.type === 'SwitchCase' ? node.consequent : [];
}

function isInList(node: Node, parent: Node | undefined): boolean {
  return parent !== undefined && statementsOf(parent).includes(node as Statement);
}

function isDroppable({ type }: Node): boolean {
  return /Statement$/.test(type) && type !== 'BlockStatement';
}

/**
 * Whether two statements can be swapped. They can't if one of them is a jump, or declares a name that the other needs.
 */
function canSwap(first: Statement, second: Statement, source: ParsedSource): boolean {
  const jumps = /^(Return|Throw|Break|Continue)/;
  if (jumps.test(first.type) || jumps.test(second.type) || !isOrdered(first, second, source)) return false;
  if ([first, second].some((statement) => isBare(statement))) return false;
  if (first.type !== 'VariableDeclaration') return true;
  const names = first.declarations.flatMap(({ id }) => source.textOf(id).match(/[\w$]+/g) ?? []);
  return !names.some((name) =>
    new RegExp(`(?<![\\w$.#])${name.replaceAll('$', '\\$')}(?![\\w$])`).test(source.textOf(second)),
  );
}

/** Whether a statement is a declaration without a value. */
function isBare(statement: Statement): boolean {
  return statement.type === 'VariableDeclaration' && statement.declarations.every(({ init }) => !init);
}
