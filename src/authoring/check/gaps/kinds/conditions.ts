/** Conditions that are slightly wrong, inverted or missing. */
import type { BinaryExpression, LogicalExpression } from '@babel/types';
import { rangeOf, draftReplacement, type ProposedChange } from '../change.ts';
import { endOf, startOf, type ParsedSource } from '../syntax.ts';
import type { MutationKind } from './kind.ts';

const NEIGHBORS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
};

export const missTheBoundary: MutationKind = ({ node }, source) => {
  if (node.type !== 'BinaryExpression') return [];
  const neighbor = NEIGHBORS[node.operator];
  return neighbor === undefined ? [] : [withOperator(node, neighbor, source)];
};

/** `a && b` becomes `a || b`, `a` and `b`. */
export const weakenCondition: MutationKind = ({ node }, source) => {
  if (node.type !== 'LogicalExpression') return [];
  const alone = [node.left, node.right].map((part) => draftReplacement(node, source.textOf(part)));
  if (node.operator === '??') return alone;
  return [withOperator(node, node.operator === '&&' ? '||' : '&&', source), ...alone];
};

/** Ignores a condition, inverts it, or forgets the `else`. */
export const dropCondition: MutationKind = ({ node }, source) => {
  if (node.type !== 'IfStatement') return [];
  const { test, consequent, alternate } = node;
  const otherwise: ProposedChange = alternate
    ? {
        edits: [{ start: endOf(consequent), end: endOf(alternate), text: '' }],
        shown: { start: endOf(consequent), end: endOf(alternate) },
        becomes: '',
      }
    : {
        edits: [{ start: startOf(node), end: startOf(consequent), text: '' }],
        shown: { start: startOf(node), end: endOf(test) + 1 },
        becomes: 'always',
      };
  return [draftReplacement(test, `!(${source.textOf(test)})`), otherwise];
};

export const chooseOneBranch: MutationKind = ({ node }, source) =>
  node.type === 'ConditionalExpression'
    ? [node.consequent, node.alternate].map((part) => draftReplacement(node, source.textOf(part)))
    : [];

export const dropNot: MutationKind = ({ node }, source) =>
  node.type === 'UnaryExpression' && node.operator === '!'
    ? [draftReplacement(node, source.textOf(node.argument))]
    : [];

function withOperator(
  node: BinaryExpression | LogicalExpression,
  other: string,
  { text }: ParsedSource,
): ProposedChange {
  const start = text.indexOf(node.operator, endOf(node.left));
  return { edits: [{ start, end: start + node.operator.length, text: other }], shown: rangeOf(node) };
}
