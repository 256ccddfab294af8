/**
 * The decision rule of the termination protocol: Skeen, "Nonblocking Commit Protocols", SIGMOD 1981; in this form
 * Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems", 1987, section 7.5.
 */
import type { Decision } from '../../atomic-commitment/model/transaction.ts';

/** A node's state in a transaction. */
export type State =
  /** The participant has voted yes, but it or the coordinator may not know the other votes yet. */
  | 'uncertain'
  | 'precommitted'
  | 'committed'
  | 'aborted'
  /** The participant has crashed since it voted, and doesn't know the outcome. */
  | 'recovering';

/**
 * Decides how to finish a transaction after its coordinator has failed.
 * @param states of all nodes that haven't crashed since they voted, and of others as far as known
 * @returns the decision; `precommit` if uncertain nodes must first be told that it will be a commit
 */
export function terminationRule(states: readonly State[]): Decision | 'precommit' {
  const furthest = furthestOf(states);
  if (furthest !== 'precommitted') return decisionIn(furthest) ?? 'abort';
  return states.includes('uncertain') ? 'precommit' : 'commit';
}

/** The state that settles the termination rule. */
export function furthestOf(states: readonly State[]): State {
  return (['aborted', 'committed', 'precommitted'] as const).find((state) => states.includes(state)) ?? 'uncertain';
}

/** The decision that a state stands for, if any. */
export function decisionIn(state: State): Decision | undefined {
  if (state === 'committed') return 'commit';
  return state === 'aborted' ? 'abort' : undefined;
}

export function stateOf(decision: Decision): State {
  return decision === 'commit' ? 'committed' : 'aborted';
}
