import type { TrafficView } from '../../../../src/shared/contract/views/traffic.ts';
import type { ViewProps } from '../props.ts';

export function Traffic({ view }: ViewProps<TrafficView>) {
  return <div class={view.kind} />;
}
