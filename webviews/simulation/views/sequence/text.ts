import type { SequenceView } from '../../../../src/shared/contract/views/sequence.ts';

export function describeSequence(view: SequenceView): readonly string[] {
  return [view.kind];
}
