/** What the checks of all models of registers begin with. */
import type { LinearizabilityBudget } from '../linearizability/check.ts';
import { runWithinBudget, type Meter } from './meter.ts';
import type { RegisterHistory } from './register-history.ts';
import { indexRegisters, type Registers } from './registers.ts';
import { findThinAirRead } from './thin-air.ts';
import type { Consistency } from './verdict.ts';

/**
 * Lets a model decide a history within the budget, unless a read returns a value that nobody wrote.
 * @throws UserError for an invalid history
 */
export function checkRegisters(
  history: RegisterHistory,
  budget: LinearizabilityBudget,
  decide: (registers: Registers, meter: Meter) => Consistency,
): Consistency {
  const registers = indexRegisters(history);
  const thinAir = findThinAirRead(history, registers);
  if (thinAir) return { kind: 'violated', reason: thinAir };
  return runWithinBudget(budget, (meter) => decide(registers, meter));
}
