/** Formats slots, their values and results for people. */
import { formatKeyValue, isKeyValue, type CommandResult } from '../key-value/model/commands.ts';
import type { Slot, Value } from './model/messages.ts';
import type { NameOf } from '../../kit/definition.ts';
import { inWords } from '../../kit/format.ts';
import { abbreviateCommand, describeCommand } from '../raft/format.ts';

/** Formats a slot's value, as in `set x 1` or `no-op`. */
export function formatValue(value: Value, nameOf: NameOf): string {
  if (value.kind === 'no-op') return 'no-op';
  const { command } = value.request;
  return isKeyValue(command) ? nameOf.command(formatKeyValue(command)) : command.op;
}

/** Abbreviates a slot's value, as in `x=1`, `add x 1` or `no-op`. */
export function abbreviateValue(value: Value, nameOf: NameOf): string {
  return value.kind === 'no-op' ? 'no-op' : abbreviateCommand(value.request.command, nameOf);
}

/** Formats a slot's value for a sentence: `x=1`, `a read of x`, `a no-op`. */
export function describeValue(value: Value, nameOf: NameOf): string {
  return value.kind === 'no-op' ? 'a no-op' : describeCommand(value.request.command, nameOf);
}

export function formatOutcome(outcome: CommandResult): string {
  if ('value' in outcome) return String(outcome.value ?? 'nothing');
  return 'session' in outcome ? `session ${outcome.session}` : 'refused';
}

/** Names slots, as in `slot 4`, `slots 4 and 6` or `no slot`. */
export function slotsOf(slots: readonly Slot[]): string {
  if (slots.length === 0) return 'no slot';
  return `${slots.length === 1 ? 'slot' : 'slots'} ${inWords(slots.map(String), 'and')}`;
}
