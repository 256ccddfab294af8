/** Reads of values that nobody wrote. No model explains them. */
import { nameOfRegister, type RegisterHistory } from './register-history.ts';
import type { Registers } from './registers.ts';
import type { ViolationReason } from './verdict.ts';

export function findThinAirRead(history: RegisterHistory, { events }: Registers): ViolationReason | undefined {
  const read = events.find(({ isWrite, candidates }) => !isWrite && candidates.length === 0);
  if (!read) return undefined;
  const { id, process, key } = read;
  return {
    pattern: 'ThinAirRead',
    message: `Process ${process} reads ${JSON.stringify(history[id]!.output)} from ${nameOfRegister(key)}, which nobody has written.`,
    operations: [id],
    edges: [],
    support: [],
    process,
  };
}
