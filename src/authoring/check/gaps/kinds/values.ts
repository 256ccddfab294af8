/** Values that are off by one or incomplete, and the wrong items of a list. */
import type { CallExpression, Node, TemplateLiteral } from '@babel/types';
import { rangeOf, draftReplacement, type ProposedChange } from '../change.ts';
import { endOf, isFunction, startOf } from '../syntax.ts';
import type { MutationKind } from './kind.ts';
import { draftRemoval } from './statements.ts';

/** `n + 1` becomes `n`. */
export const offByOne: MutationKind = ({ node }, source) =>
  node.type === 'BinaryExpression' &&
  /^[+-]$/.test(node.operator) &&
  node.right.type === 'NumericLiteral' &&
  node.right.value === 1
    ? [draftReplacement(node, source.textOf(node.left))]
    : [];

/** Doubles a named constant, and adds one to a small number. */
export const changeNumber: MutationKind = ({ node, around }, source) => {
  const isOutside = !around.some(isFunction);
  if (node.type === 'VariableDeclarator' && node.init && isOutside)
    return /^[\d_.*/ ]+$/.test(source.textOf(node.init))
      ? [draftReplacement(node.init, `2 * ${source.textOf(node.init)}`, node)]
      : [];
  if (node.type !== 'NumericLiteral' || node.value > 10 || isOutside) return [];
  const [parent] = around;
  // The changes to conditions cover boundaries.
  if (parent?.type === 'BinaryExpression' && /^[<>]/.test(parent.operator)) return [];
  return [draftReplacement(node, String(node.value + 1), enclosingExpression(node, around))];
};

/** The shift overflows from 2 ** 31 on. */
export const overflow: MutationKind = ({ node }, source) =>
  node.type === 'BinaryExpression' && node.operator === '**' && source.textOf(node.left) === '2'
    ? [draftReplacement(node, `(1 << ${source.textOf(node.right)})`)]
    : [];

const OPPOSITES: Readonly<Record<string, string>> = {
  min: 'max',
  max: 'min',
  floor: 'ceil',
  ceil: 'floor',
  some: 'every',
  every: 'some',
  find: 'findLast',
  findLast: 'find',
  findIndex: 'findLastIndex',
  findLastIndex: 'findIndex',
};

export const takeTheOpposite: MutationKind = ({ node, around: [parent] }) => {
  if (node.type !== 'MemberExpression' || node.property.type !== 'Identifier' || parent?.type !== 'CallExpression')
    return [];
  const { name } = node.property;
  return Object.hasOwn(OPPOSITES, name) ? [draftReplacement(node.property, OPPOSITES[name]!, node)] : [];
};

/** Skips a step that may seem to change nothing: `max(a, b)` becomes `a`, and `list.filter(…)` is `list`. */
export const dropStep: MutationKind = ({ node }, source) => {
  if (node.type !== 'CallExpression') return [];
  const { callee } = node;
  if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return [];
  const { name } = callee.property;
  if (/^(min|max)$/.test(name)) return node.arguments.map((part) => draftReplacement(node, source.textOf(part)));
  if (/^(filter|sort|toSorted|reverse|slice)$/.test(name))
    return [without(node, callee.object), ...(/ort/.test(name) ? withoutArguments(node) : [])];
  return [];
};

function without(call: CallExpression, list: Node): ProposedChange {
  const end = endOf(call);
  return { edits: [{ start: endOf(list), end, text: '' }], shown: { start: endOf(list), end }, becomes: '' };
}

function withoutArguments(call: CallExpression): readonly ProposedChange[] {
  const [first] = call.arguments;
  return first ? [draftReplacement(first, '')] : [];
}

/** Hands out an internal object that others may then change. */
export const dropCopy: MutationKind = ({ node }, source) => {
  const parts =
    node.type === 'ArrayExpression' ? node.elements : node.type === 'ObjectExpression' ? node.properties : [];
  const [part, ...others] = parts;
  return part?.type === 'SpreadElement' && others.length === 0
    ? [draftReplacement(node, source.textOf(part.argument))]
    : [];
};

/** Omits one field of an object. */
export const forgetField: MutationKind = ({ node }, { text }) => {
  if (node.type !== 'ObjectExpression') return [];
  return node.properties.map((property) => {
    const end = endOf(property) + (/^\s*,/.exec(text.slice(endOf(property)))?.[0].length ?? 0);
    const { edits } = draftRemoval({ ...property, end }, text);
    return { edits, shown: { start: startOf(property), end }, becomes: '' };
  });
};

/** Omits a part of a composed name, or a separator, everywhere in the file. */
export const blurName: MutationKind = ({ node }, source) => {
  if (node.type !== 'TemplateLiteral' || node.expressions.length === 0) return [];
  const same = source.spots.flatMap(({ node: other }) =>
    other.type === 'TemplateLiteral' && source.textOf(other) === source.textOf(node) ? [other] : [],
  );
  if (same[0] !== node) return [];
  const everywhere = (rangesOf: (template: TemplateLiteral) => ProposedChange['shown'][]): ProposedChange => ({
    edits: same.flatMap(rangesOf).map((range) => ({ ...range, text: '' })),
    shown: rangeOf(node),
  });
  return [
    ...node.expressions.map((_, index) =>
      everywhere(({ quasis }) => [{ start: endOf(quasis[index]!), end: startOf(quasis[index + 1]!) }]),
    ),
    ...node.quasis.slice(1, -1).map((_, index) => everywhere(({ quasis }) => [rangeOf(quasis[index + 1]!)])),
  ];
};

/** The expression around a number, which shows what the number means. */
function enclosingExpression(node: Node, around: readonly Node[]): Node {
  return around[0] && /Expression$/.test(around[0].type) ? around[0] : node;
}
