import type { LogView } from '../../../../src/shared/contract/views/log.ts';
import type { ViewProps } from '../props.ts';

export function Log({ view }: ViewProps<LogView>) {
  return <div class={view.kind} />;
}
