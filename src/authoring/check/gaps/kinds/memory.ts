/** Programs that forget too early or remember too long, and loops that give up. */
import type { Node } from '@babel/types';
import { draftInsertion, rangeOf, draftReplacement, type ProposedChange } from '../change.ts';
import { endOf, isMethod, memberName, nameOf, startOf } from '../syntax.ts';
import type { MutationKind } from './kind.ts';

/** Only tests with more rounds than this notice the change. */
const MAX_ROUNDS = 100;
const MAX_ENTRIES = 500;
const LONGEST_MEMORY = '3_600_000';

/** A loop that gives up: a retry, or a walk through a list. */
export const giveUp: MutationKind = ({ node, around: [parent] }) => {
  if (parent?.type !== 'BlockStatement' || !('body' in node) || !/^(For|While|DoWhile)/.test(node.type)) return [];
  const body = node.body as Node;
  const leave = `if (++rounds > ${MAX_ROUNDS}) break;`;
  const isBlock = body.type === 'BlockStatement';
  return [
    {
      edits: [
        draftInsertion(startOf(node), 'let rounds = 0; '),
        ...(isBlock
          ? [draftInsertion(startOf(body) + 1, ` ${leave}`)]
          : [draftInsertion(startOf(body), `{ ${leave} `), draftInsertion(endOf(body), ' }')]),
      ],
      shown: { start: startOf(node), end: isBlock ? startOf(body) : endOf(node) },
      becomes: `gives up after ${MAX_ROUNDS} rounds`,
    },
  ];
};

/** Drops the oldest entry if there are many, or every entry after a while. */
export const forgetEntries: MutationKind = ({ node, around: [parent] }, source) => {
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'CallExpression') return [];
  const { callee, arguments: values } = node.expression;
  if (callee.type !== 'MemberExpression' || !values[0]) return [];
  const kind = source.collections.get(memberName(lastOf(callee.object)) ?? '');
  const owner = source.textOf(callee.object);
  const key = source.textOf(values[0]);
  const then = (text: string, becomes: string): ProposedChange => ({
    edits:
      parent?.type === 'BlockStatement' || parent?.type === 'SwitchCase'
        ? [draftInsertion(endOf(node), ` ${text}`)]
        : [draftInsertion(startOf(node), '{ '), draftInsertion(endOf(node), ` ${text} }`)],
    shown: rangeOf(node),
    becomes,
  });
  switch (memberName(callee.property)) {
    case 'push':
      return kind === 'list'
        ? [then(`if (${owner}.length > ${MAX_ENTRIES}) ${owner}.shift();`, `keeps the last ${MAX_ENTRIES}`)]
        : [];
    case 'set':
    case 'add':
      return kind === 'keyed'
        ? [
            then(
              `if (${owner}.size > ${MAX_ENTRIES}) ${owner}.delete(${owner}.keys().next().value!);`,
              `keeps the last ${MAX_ENTRIES}`,
            ),
            then(`setTimeout(() => ${owner}.delete(${key}), ${LONGEST_MEMORY});`, 'forgets it after an hour'),
          ]
        : [];
    default:
      return [];
  }
};

/** Drops old entries of lists and records that are copied for each new entry. */
export const keepTheLast: MutationKind = ({ node }, source) => {
  const most = `.slice(-${MAX_ENTRIES})`;
  const becomes = `keeps the last ${MAX_ENTRIES}`;
  const whole = source.textOf(node);
  if (node.type === 'ArrayExpression' && node.elements.length > 1 && hasSpread(node.elements))
    return [{ ...draftReplacement(node, `${whole}${most}`), becomes }];
  if (node.type === 'ObjectExpression' && hasSpread(node.properties) && node.properties.some(isComputed))
    return [{ ...draftReplacement(node, `Object.fromEntries(Object.entries(${whole})${most})`), becomes }];
  return [];
};

/** Asks once and remembers the answer for good. */
export const rememberAnswers: MutationKind = ({ node, around }, source) => {
  if (node.type !== 'AwaitExpression' || node.argument.type !== 'CallExpression') return [];
  if (around[0]?.type === 'ExpressionStatement') return [];
  const { callee, arguments: values } = node.argument;
  const key = [`'${source.textOf(callee).replaceAll("'", '')}'`, ...values.map((value) => source.textOf(value))];
  const isOwn = around.some(isMethod);
  const answers = isOwn ? '((this as any).answers ??= {})' : 'answers';
  return [
    {
      edits: [
        { ...rangeOf(node), text: `(${answers}[JSON.stringify([${key.join(', ')}])] ??= ${source.textOf(node)})` },
        ...(isOwn ? [] : [draftInsertion(source.text.length, '\nvar answers: Record<string, any> = {};\n')]),
      ],
      shown: rangeOf(node),
      becomes: 'remembers the first answer',
    },
  ];
};

/** Makes all keys of a collection share one entry. */
export const shareEntry: MutationKind = ({ node }, source) => {
  if (!/^Class(Private)?Property$|^VariableDeclarator$/.test(node.type)) return [];
  const name = nameOf(node);
  if (name === undefined || source.collections.get(name) !== 'keyed') return [];
  const keys = source.spots.flatMap(({ node: call }) => {
    if (call.type !== 'CallExpression' || call.callee.type !== 'MemberExpression' || !call.arguments[0]) return [];
    const isKeyed = /^(add|delete|get|has|set)$/.test(memberName(call.callee.property) ?? '');
    return isKeyed && memberName(lastOf(call.callee.object)) === name ? [call.arguments[0]] : [];
  });
  if (keys.length === 0) return [];
  return [
    {
      edits: keys.map((key) => ({ ...rangeOf(key), text: "'all' as any" })),
      shown: rangeOf(node),
      becomes: 'one entry for all',
    },
  ];
};

function lastOf(node: Node): Node {
  return node.type === 'MemberExpression' ? node.property : node;
}

function hasSpread(parts: readonly (Node | null)[]): boolean {
  return parts.some((part) => part?.type === 'SpreadElement');
}

function isComputed(part: Node): boolean {
  return part.type === 'ObjectProperty' && part.computed;
}
