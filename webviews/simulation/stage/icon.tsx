/** The icons of nodes. A kind that the whiteboard has too looks the same in both. */
import {
  Archive,
  Cog,
  Database,
  Lock,
  Mails,
  ScrollText,
  Server,
  Split,
  SquareFunction,
  Users,
  Zap,
  type LucideIcon,
} from 'lucide-preact';
import type { NodeIcon } from '../../../src/shared/contract/node-icon.ts';
import type { NodeView } from '../../../src/shared/contract/simulation.ts';

export const ICONS: Readonly<Record<NodeIcon, LucideIcon>> = {
  client: Users,
  service: Server,
  database: Database,
  cache: Zap,
  queue: Mails,
  log: ScrollText,
  balancer: Split,
  worker: Cog,
  function: SquareFunction,
  'object-store': Archive,
  lock: Lock,
};

/** Centered on the node. */
export function Icon({ node, size }: { readonly node: NodeView; readonly size: number }) {
  const kind = node.icon ?? (node.kind === 'client' ? 'client' : 'service');
  const Drawn = ICONS[kind];
  return (
    <g class={`node-icon node-icon-${kind}`} transform={`translate(${-size / 2} ${-size / 2 - 1})`}>
      <Drawn size={size} strokeWidth={1.75} />
    </g>
  );
}
