/** Leaves out the parts of a service that an experiment isn't about, and keeps their places free for when they appear. */
import type { SupportingPart } from '../../../../src/shared/contract/views/architecture.ts';
import type { BoardView, Card, Grid } from '../../../../src/shared/contract/views/board.ts';
import { findCard } from '../board/lines.ts';

/** @param subject the nodes that the experiment is about. Without any, every part may matter */
export function listUnneededParts(parts: readonly SupportingPart[], subject: readonly number[]): SupportingPart[] {
  return subject.length === 0 ? [] : parts.filter(({ nodes }) => !nodes.some((node) => subject.includes(node)));
}

export function withoutParts(board: BoardView, parts: readonly SupportingPart[]): BoardView {
  if (parts.length === 0) return board;
  const standIns = parts.flatMap(({ without }) => without?.cards ?? []);
  const cards = board.cards.map((card) => standIns.find(({ id }) => id === card.id) ?? card);
  const gone = new Set(parts.flatMap((part) => part.cards));
  const isEmptied = ({ rows }: Grid): boolean => rows.flat().every((id) => id === '.' || gone.has(id));
  // A card without a title only arranges others, and goes with the last of them.
  for (const { id, title, content } of cards)
    if (title === '' && content?.kind === 'grid' && isEmptied(content.grid)) gone.add(id);
  const nodesIn = ({ rows }: Grid): number[] =>
    cards.flatMap(({ id, node }) => (rows.flat().includes(id) ? (node ?? []) : []));
  const kept = cards
    .filter(({ id }) => !gone.has(id))
    .map((card): Card => {
      const { content, ...bare } = card;
      if (content?.kind !== 'grid') return card;
      if (isEmptied(content.grid)) return { ...bare, standsFor: nodesIn(content.grid) };
      return { ...bare, content: { ...content, grid: vacate(content.grid, gone) } };
    });
  return {
    ...board,
    cards: kept,
    grid: vacate(board.grid, gone),
    ...(board.narrowGrid && { narrowGrid: vacate(board.narrowGrid, gone) }),
    flights: board.flights.filter(({ from, to }) => {
      const [start, end] = [findCard(kept, from), findCard(kept, to)];
      return start && end && start !== end;
    }),
  };
}

function vacate(grid: Grid, gone: ReadonlySet<string>): Grid {
  return { ...grid, rows: grid.rows.map((row) => row.map((id) => (gone.has(id) ? '.' : id))) };
}
