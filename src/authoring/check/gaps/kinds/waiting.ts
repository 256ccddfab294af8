/** Missing `await`s, and errors that nobody handles. */
import { rangeOf } from '../change.ts';
import { endOf, startOf } from '../syntax.ts';
import type { MutationKind } from './kind.ts';

export const dropAwait: MutationKind = ({ node }) =>
  node.type === 'AwaitExpression'
    ? [{ edits: [{ start: startOf(node), end: startOf(node.argument), text: '' }], shown: rangeOf(node) }]
    : [];

/** Drops a `try`, so the first error ends the program. */
export const dropTry: MutationKind = ({ node }, source) =>
  node.type === 'TryStatement'
    ? [
        {
          edits: [{ ...rangeOf(node), text: source.textOf(node.block) }],
          shown: { start: endOf(node.block), end: endOf(node) },
          becomes: '',
        },
      ]
    : [];

/** Splits a disk write into two. A crash may come between them. */
export const syncInBetween: MutationKind = ({ node }, source) => {
  if (node.type !== 'BlockStatement') return [];
  const writes = node.body.map((statement) => /^([\w.#]+)\.set\(/.exec(source.textOf(statement))?.[1]);
  const isSynced = (store: string): boolean =>
    node.body.some((statement) => source.textOf(statement) === `await ${store}.sync();`);
  return node.body.flatMap((statement, index) => {
    const store = writes[index];
    if (store === undefined || store !== writes[index + 1] || !isSynced(store)) return [];
    const end = endOf(statement);
    return [{ edits: [{ start: end, end, text: ` await ${store}.sync();` }], shown: { ...rangeOf(statement) } }];
  });
};
