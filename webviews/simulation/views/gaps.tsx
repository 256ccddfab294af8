/** The places at which the network can be cut. */
import { Scissors } from 'lucide-preact';
import type { HTMLAttributes } from 'preact';
import { memo } from '../../kit/panel/memo.tsx';
import { Icon } from './icons.ts';
import { encodeGap } from './targets.ts';

interface GapProps extends HTMLAttributes<HTMLElement> {
  /** The nodes on each side, the nearest first. */
  readonly near: readonly number[];
  readonly far: readonly number[];
}

export function Gap({ near, far, ...attributes }: GapProps) {
  return (
    <i class="gap" data-gap={encodeGap(near, far)} {...attributes}>
      <Icon of={Scissors} size={13} />
    </i>
  );
}

export const ColumnGaps = memo(DrawnGaps, ({ columns }) => columns.map(String));

/** @param columns the nodes that are drawn in each of some equally wide columns, the server first */
function DrawnGaps({ columns }: { readonly columns: readonly (readonly number[])[] }) {
  return columns.slice(1).map((_, index) => {
    const [near, far] = [columns.slice(0, index + 1).toReversed(), columns.slice(index + 1)];
    const left = `${(100 * near.length) / columns.length}%`;
    return <Gap key={index} near={near.flat()} far={far.flat()} style={{ left }} />;
  });
}
