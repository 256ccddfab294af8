import type { History } from '../history.ts';
import { checkLinearizability, type LinearizabilityBudget } from '../linearizability/check.ts';
import { checkCausal } from './causal.ts';
import { checkPram } from './pram.ts';
import {
  registersByKey,
  type RegisterHistory,
  type RegisterOperation,
  type RegisterValue,
} from './register-history.ts';
import { checkSequentialRegisters } from './sequential-registers.ts';
import { checkSession, type SessionGuarantee } from './sessions.ts';
import type { Consistency } from './verdict.ts';

export type ConsistencyModel = 'linearizable' | 'sequential' | 'CCv' | 'CM' | 'CC' | 'PRAM' | SessionGuarantee;

export function checkModel(
  history: RegisterHistory,
  model: ConsistencyModel,
  budget: LinearizabilityBudget,
): Consistency {
  switch (model) {
    case 'linearizable':
      return judgeLinearizability(history, budget);
    case 'sequential':
      return checkSequentialRegisters(history, budget);
    case 'CC':
    case 'CCv':
    case 'CM':
      return checkCausal(history, model, budget);
    case 'PRAM':
      return checkPram(history, budget);
    default:
      return checkSession(history, model, budget);
  }
}

/** Converts the linearizability checker's verdict to the form that the other models use. */
function judgeLinearizability(history: RegisterHistory, budget: LinearizabilityBudget): Consistency {
  const verdict = checkLinearizability(registersByKey, history as History<RegisterOperation, RegisterValue>, budget);
  switch (verdict.kind) {
    case 'linearizable':
      return { kind: 'holds', orders: verdict.orders };
    case 'undecided':
      return { kind: 'undecided', states: verdict.configurations };
    case 'violated': {
      const { part, operations, from, until } = verdict.conflict;
      const message = `No order of these operations${part === '' ? '' : ` on ${part}`} explains what they gave between ${from} and ${until}.`;
      return { kind: 'violated', reason: { pattern: 'no-linearization', message, operations, edges: [], support: [] } };
    }
  }
}
