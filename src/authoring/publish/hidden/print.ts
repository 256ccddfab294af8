/** Writes a file of tests again, with only some of its pieces and without comments. */
import type { Comment, ImportDeclaration } from '@babel/types';
import type { Piece } from './pieces.ts';

/** Stands where a comment was, until it is known what else is on its line. */
const GAP = '\0';

export function printKept(text: string, comments: readonly Comment[], root: Piece, kept: ReadonlySet<Piece>): string {
  const blanked = comments.reduce(
    (rest, { start, end }) => rest.slice(0, start) + GAP.repeat(end! - start!) + rest.slice(end),
    text,
  );
  const print = ({ node, parts, holds }: Piece): string => {
    const between = (index: number): string =>
      blanked.slice(parts[index - 1]?.node.end ?? node.start!, parts[index]?.node.start ?? node.end!);
    if (node.type === 'ImportDeclaration')
      return printImport(
        node,
        parts.filter((part) => kept.has(part)),
        blanked,
      );
    if (parts.length === 0) return between(0);
    // The other elements of an array keep their indexes.
    const shown = parts.flatMap((part, index) => (kept.has(part) || holds === 'array' ? [index] : []));
    const list = shown.map(
      (index, shownIndex) =>
        (shownIndex === 0 ? '' : between(index)) + (kept.has(parts[index]!) ? print(parts[index]!) : 'undefined'),
    );
    const end = between(parts.length);
    return between(0) + list.join('') + (list.length === 0 ? end.replace(/^[\s\0]*,/, '') : end);
  };
  return withoutGaps(print(root));
}

/** The names of an import are no plain list: `import a, { b, c } from …`. */
function printImport(declaration: ImportDeclaration, names: readonly Piece[], text: string): string {
  const { specifiers, importKind, source, start, end } = declaration;
  if (names.length === specifiers.length) return text.slice(start!, end!);
  const written = (isInBraces: boolean): readonly string[] =>
    names.flatMap(({ node }) =>
      (node.type === 'ImportSpecifier') === isInBraces ? [text.slice(node.start!, node.end!)] : [],
    );
  const inBraces = written(true);
  const clause = [...written(false), ...(inBraces.length > 0 ? [`{ ${inBraces.join(', ')} }`] : [])].join(', ');
  return `import ${importKind === 'type' ? 'type ' : ''}${clause} from ${text.slice(source.start!, end!)}`;
}

function withoutGaps(text: string): string {
  return `${text
    .replace(/^[\t ]*\0[\t \0]*(\r?\n|$)/gm, '')
    .replace(/[\t ]*\0[\t \0]*$/gm, '')
    .replace(/ ?\0+ ?/g, ' ')
    .trim()}\n`;
}
