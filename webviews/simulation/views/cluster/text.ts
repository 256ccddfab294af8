import type { ClusterView } from '../../../../src/shared/contract/views/cluster.ts';

export function describeCluster(view: ClusterView): readonly string[] {
  return [view.kind];
}
