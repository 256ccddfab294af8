import type { SequenceView } from '../../../../src/shared/contract/views/sequence.ts';
import type { ViewProps } from '../props.ts';

export function Sequence({ view }: ViewProps<SequenceView>) {
  return <div class={view.kind} />;
}
