/** Programs that are right but slow, and programs that cope with one thing at a time. */
import { draftInsertion, rangeOf, draftReplacement } from '../change.ts';
import { endOf, memberName, startOf } from '../syntax.ts';
import type { MutationKind } from './kind.ts';
import { isPublicMethod } from './restarts.ts';

/** The added delay in milliseconds. It stays below the one second that tests often allow. */
const DELAY = 900;

/** The index of the duration among each timer function's arguments. */
const TIMERS: Readonly<Record<string, number>> = { sleep: 0, setTimer: 0, setTimeout: 1, setInterval: 1 };

/** A mutation that makes a timer or a message come late. That holds a lock for longer, for example. */
export const takeLonger: MutationKind = ({ node, around }, source) => {
  // How long to pause after an error is nearly always up to the learner.
  if (node.type !== 'CallExpression' || around.some(({ type }) => type === 'CatchClause')) return [];
  const { callee } = node;
  const name = memberName(callee.type === 'MemberExpression' ? callee.property : callee) ?? '';
  const duration = Object.hasOwn(TIMERS, name) ? node.arguments[TIMERS[name]!] : undefined;
  if (duration)
    return [
      { ...draftReplacement(duration, `${DELAY} + (${source.textOf(duration)})`, node), becomes: `${DELAY} ms longer` },
    ];
  if (!/context\.send$/i.test(source.textOf(callee)) || around[0]?.type !== 'ExpressionStatement') return [];
  const values = node.arguments.map((value) => source.textOf(value)).join(', ');
  const late = `setTimeout((to: any, message: any) => ${source.textOf(callee)}(to, message), ${DELAY}, ${values})`;
  return [{ ...draftReplacement(node, late), becomes: `${DELAY} ms later` }];
};

/** Drops a request that comes while an earlier one still waits. A node's handlers may do that: messages get lost anyway. */
export const ignoreOverlap: MutationKind = ({ node }, source) => {
  if (!isPublicMethod(node) || node.params.length === 0 || /^on[A-Z]/.test(memberName(node.key) ?? '')) return [];
  if (!/\bawait\b/.test(source.textOf(node.body))) return [];
  const isBusy = `(this as any)['busy with ${memberName(node.key)}']`;
  return [
    {
      edits: [
        draftInsertion(startOf(node.body) + 1, ` if (${isBusy}) return undefined as any; ${isBusy} = true; try {`),
        draftInsertion(endOf(node.body) - 1, `} finally { ${isBusy} = false; } `),
      ],
      shown: { start: startOf(node), end: startOf(node.body) },
      becomes: 'does nothing while an earlier call waits',
    },
  ];
};

/** Copes with one error, but not with a second one. */
export const catchOnce: MutationKind = ({ node, around }) => {
  if (node.type !== 'CatchClause' || !around.some(({ type }) => type === 'ClassBody')) return [];
  const hasFailed = `(this as any)['failed at ${startOf(node)}']`;
  return [
    {
      edits: [
        draftInsertion(startOf(node.body) + 1, ` if (${hasFailed}) throw new Error('again'); ${hasFailed} = true;`),
      ],
      shown: rangeOf(node),
      becomes: 'handles only the first error',
    },
  ];
};
