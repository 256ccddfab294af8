/** Looks into a card's content. */
import type { Card, Grid, Shelf } from '../../../../src/shared/contract/simulation/views/board.ts';

export const gridIn = ({ content }: Card): Grid | undefined => (content?.kind === 'grid' ? content.grid : undefined);

export const shelvesIn = ({ content }: Card): readonly Shelf[] => (content?.kind === 'shelves' ? content.shelves : []);
