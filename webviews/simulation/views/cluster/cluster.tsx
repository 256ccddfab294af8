import type { ClusterView } from '../../../../src/shared/contract/views/cluster.ts';
import type { ViewProps } from '../props.ts';

export function Cluster({ view }: ViewProps<ClusterView>) {
  return <div class={view.kind} />;
}
