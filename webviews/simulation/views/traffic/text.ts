import type { TrafficView } from '../../../../src/shared/contract/views/traffic.ts';

export function describeTraffic(view: TrafficView): readonly string[] {
  return [view.kind];
}
