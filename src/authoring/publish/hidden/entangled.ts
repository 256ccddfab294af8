/** Finds code for hidden cases that can't be separated from what visible cases need. */
import type { Node } from '@babel/types';
import type { Piece, TestFile } from './pieces.ts';
import { COMPUTED, SOME_ROWS, unwrap, type MemberPath } from './references.ts';
import type { Usage } from './usage.ts';

export interface Entanglement {
  readonly file: string;
  readonly node: Node;
  /** The name or key that only hidden cases use, or the name of a table of which they use other rows. */
  readonly word: string;
  readonly isTable?: true;
}

export interface Usages {
  readonly visible: Usage;
  readonly all: Usage;
  /** What the hidden cases need. */
  readonly withheld: Usage;
  /** The ids of the hidden cases. */
  readonly hidden: readonly string[];
  /** The words of the solution. Its code may use what the tests pass in. */
  readonly solution: ReadonlySet<string>;
}

export function findEntanglements(files: readonly TestFile[], usages: Usages): Entanglement | undefined {
  return [...findDestructured(usages), ...findSelectedByWord(files, usages), ...findSharedTables(usages)][0];
}

/**
 * A table of which visible cases only take some rows, and that hidden cases use too. Which rows those are is only known
 * when the code runs, so students would get all of them.
 */
function findSharedTables({ visible, withheld }: Usages): readonly Entanglement[] {
  const own = withheld.references.filter(({ piece }) => !visible.pieces.has(piece));
  return [...visible.uses].flatMap(([table, paths]) => {
    const { file, node, holds } = table;
    const word = nameOfTable(table);
    // The rows of an object with computed keys are told apart by their words.
    const takesSome = (path: MemberPath): boolean =>
      path.includes(SOME_ROWS) || (path[0] === COMPUTED && holds !== 'object' && holds !== 'map');
    if (word === undefined || !withheld.pieces.has(table) || !paths.every(takesSome)) return [];
    const isNamed = own.some(({ name, path }) => name === word || path.includes(word));
    // A shared helper that only looks a row up, such as a node's name, hides no input.
    return isNamed || paths.some((path) => path.includes('slice')) ? [{ file, node, word, isTable: true }] : [];
  });
}

/** Undefined for a piece that isn't a table, such as a text or an import. */
function nameOfTable({ node, key, holds }: Piece): string | undefined {
  if (node.type !== 'VariableDeclarator') return holds === undefined ? undefined : key;
  return node.id.type === 'Identifier' && node.init && !unwrap(node.init).type.endsWith('Literal')
    ? node.id.name
    : undefined;
}

/** `const [SMALL, SECRET] = inputs()` has the values of all its names. */
function findDestructured({ visible, all }: Usages): readonly Entanglement[] {
  return [...visible.names].flatMap(([piece, used]) => {
    const { file, node } = piece;
    if (node.type !== 'VariableDeclarator' || node.id.type === 'Identifier') return [];
    return [...(all.names.get(piece) ?? [])].filter((name) => !used.has(name)).map((word) => ({ file, node, word }));
  });
}

/**
 * Data that a hidden case selects with a word that no visible case has: a row of a table with computed keys, an entry
 * that a statement adds to a table, or a row or a helper's branch for the case's id.
 */
function findSelectedByWord(
  files: readonly TestFile[],
  { visible, all, hidden, solution }: Usages,
): readonly Entanglement[] {
  const hiddenWords = all.words.filter(({ piece }) => !visible.pieces.has(piece));
  const ofHidden = new Set(hiddenWords.map(({ text }) => text));
  // A case is often named after a fault that a shared fake can play. That alone gives nothing away.
  const isPassedToHelper = (word: string): boolean =>
    hiddenWords.some(({ text, isArgument }) => text === word && isArgument);
  const effects = new Set(files.flatMap((file) => file.effects.map(({ piece }) => piece)));
  const isCase = ({ parent }: Piece): boolean => files.some(({ cases }) => cases === parent);
  const isSaid = (word: string, where: (piece: Piece) => boolean): boolean =>
    solution.has(word) || visible.words.some(({ text, piece }) => text === word && where(piece));
  const rows = [...visible.indexed]
    .filter(({ holds }) => holds !== 'array')
    .flatMap(({ parts }) => parts)
    .flatMap(({ file, node, key = '' }) =>
      (ofHidden.has(key) || hidden.includes(key)) && !isSaid(key, () => true) ? [{ file, node, word: key }] : [],
    );
  const mentions = visible.words.flatMap(({ text, node, piece }) => {
    if (!ofHidden.has(text)) return [];
    const isAdded = effects.has(piece) && isEntry(node, piece) && !isSaid(text, (other) => !effects.has(other));
    const isRowId = piece.node.type === 'ObjectProperty' && piece.node.value === node;
    const isBranch = node.type !== 'Identifier' && isPassedToHelper(text);
    const isForCase = (isRowId || isBranch) && hidden.includes(text) && !isSaid(text, isCase);
    return isAdded || isForCase ? [{ file: piece.file, node, word: text }] : [];
  });
  return [...rows, ...mentions];
}

/** Whether a word in a statement is a key: a string, or the member that it assigns to. */
function isEntry(word: Node, { node }: Piece): boolean {
  if (word.type !== 'Identifier') return true;
  return (
    node.type === 'ExpressionStatement' &&
    node.expression.type === 'AssignmentExpression' &&
    node.expression.left.end === word.end
  );
}
