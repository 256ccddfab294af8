import type { LogView } from '../../../../src/shared/contract/views/log.ts';

export function describeLog(view: LogView): readonly string[] {
  return [view.kind];
}
