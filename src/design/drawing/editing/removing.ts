/** Removes a box or arrows from a flowchart's text, with the styles and comments that refer to them. */
import { parseComments, createResolver, stopsOf } from '../reading/comments.ts';
import type { Chain, Directive, Edge, Flowchart, FlowchartLink, BoxMention } from '../reading/flowchart.ts';
import { applyTextEdits, breakAt, itemsReplaced, removal, type TextEdit } from './text-edits.ts';

export interface Removed {
  readonly box?: string;
  readonly edges: ReadonlySet<Edge>;
  readonly keepsComments?: boolean;
}

export function removeFromChart(text: string, chart: Flowchart, removed: Removed): string {
  const kept = chart.edges.filter((edge) => !removed.edges.has(edge));
  const links = [...removed.edges].map(({ link }) => link).filter((link) => !kept.some((edge) => edge.link === link));
  const ids = new Set([removed.box, ...links.map(({ id }) => id)]);
  return applyTextEdits(text, [
    ...chart.chains.flatMap((chain) => chainEdits(text, chain, kept, ids)),
    ...chart.directives.flatMap((directive) => directiveEdits(text, directive, chart.edges, kept, ids)),
    ...(removed.keepsComments ? [] : commentEdits(text, chart, removed)),
  ]);
}

type Ids = ReadonlySet<string | undefined>;

/** Splits a statement such as `a --> b & c --> d` into those that draw what is left of it. */
function chainEdits(text: string, chain: Chain, kept: readonly Edge[], gone: Ids): readonly TextEdit[] {
  const isKept = (from: BoxMention, link: FlowchartLink, to: BoxMention): boolean =>
    kept.some((edge) => edge.link === link && edge.from === from.id && edge.to === to.id);
  const groups = chain.groups.map((group) => group.filter(({ id }) => !gone.has(id)));
  const isWhole = chain.links.map((link, at) =>
    groups[at]!.every((from) => groups[at + 1]!.every((to) => isKept(from, link, to))),
  );
  if (isWhole.every(Boolean) && groups.flat().length === chain.groups.flat().length) return [];

  // A mention is written out once, with its shape and label.
  const unwritten = new Set(groups.flat());
  const write = (mentions: readonly BoxMention[]): string =>
    mentions.map((each) => (unwritten.delete(each) ? text.slice(each.start, each.end) : each.id)).join(' & ');
  const statements: string[] = [];
  let continues = false;
  for (const [at, link] of chain.links.entries()) {
    const [sources, targets] = [groups[at]!, groups[at + 1]!];
    const arrow = text.slice(link.start, link.end);
    const goesOn: boolean = isWhole[at]! && sources.length > 0 && targets.length > 0;
    if (goesOn) statements.push(`${continues ? statements.pop() : write(sources)} ${arrow} ${write(targets)}`);
    for (const from of goesOn ? [] : sources) {
      const ends = targets.filter((to) => isKept(from, link, to));
      if (ends.length > 0) statements.push(`${write([from])} ${arrow} ${write(ends)}`);
    }
    continues = goesOn;
  }
  const isDrawnElsewhere = ({ id, start, end }: BoxMention): boolean =>
    end - start === id.length && chain.subgraph === undefined && kept.some(({ from, to }) => from === id || to === id);
  const alone = [...unwritten].filter((mention) => !isDrawnElsewhere(mention));
  const isFirst = (mention: BoxMention): boolean => groups[0]!.includes(mention);
  const lines = [
    ...alone.filter(isFirst).map((mention) => write([mention])),
    ...statements,
    ...alone.filter((mention) => !isFirst(mention)).map((mention) => write([mention])),
  ];
  if (lines.length === 0) return [removal(text, chain)];
  return [{ start: chain.start, end: chain.end, text: lines.join(breakAt(text, chain.start)) }];
}

/** `style a` would draw the box again, and `linkStyle 3` counts arrows. */
function directiveEdits(
  text: string,
  directive: Directive,
  edges: readonly Edge[],
  kept: readonly Edge[],
  gone: Ids,
): readonly TextEdit[] {
  if (!['style', 'class', 'click', 'linkStyle'].includes(directive.keyword)) return [];
  const [, keyword = '', list = ''] = /^(\w+\s+)((?:,\s*|[^\s,])*)/.exec(text.slice(directive.start, directive.end))!;
  const names = list.split(/,\s*/);
  const left = names.flatMap((name) => {
    if (directive.keyword !== 'linkStyle' || name === 'default') return gone.has(name) ? [] : [name];
    const index = kept.indexOf(edges[Number(name)]!);
    return index < 0 ? [] : [String(index)];
  });
  if (left.length === 0) return [removal(text, directive)];
  const start = directive.start + keyword.length;
  return left.join() === names.join() ? [] : [{ start, end: start + list.length, text: left.join(',') }];
}

function commentEdits(text: string, chart: Flowchart, { box, edges }: Removed): readonly TextEdit[] {
  const resolve = createResolver(chart);
  const isGone = (from: string | undefined, to: string | undefined): boolean =>
    (box !== undefined && (from === box || to === box)) ||
    [...edges].some((edge) => edge.from === from && edge.to === to);
  /** The pieces of a way that are still drawn. */
  const piecesOf = (way: string): readonly string[] => {
    const [first = '', ...stops] = stopsOf(way);
    const pieces = [[first]];
    for (const stop of stops) {
      const piece = pieces.at(-1)!;
      if (isGone(resolve(piece.at(-1)!), resolve(stop))) pieces.push([stop]);
      else piece.push(stop);
    }
    return pieces.length === 1 ? [way] : pieces.filter(({ length }) => length > 1).map((piece) => piece.join(' -> '));
  };
  return parseComments(text, chart).flatMap((comment) => {
    if (comment.about === 'request')
      return itemsReplaced(
        text,
        comment,
        comment.items.flatMap((item) => piecesOf(item.text)),
      );
    const isOutdated =
      comment.about === 'arrow' ? isGone(comment.from, comment.to) : comment.about === 'box' && comment.id === box;
    return isOutdated ? [removal(text, comment)] : [];
  });
}
