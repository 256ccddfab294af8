/** What the remedies of two- and three-phase commit have in common: their textbook, and Paxos Commit as the way out. */
import type { Beyond, BrokenRun } from '../../kit/definition.ts';
import { whereDisksWereLost } from '../../kit/remedies.ts';

export const TEXTBOOK = 'Bernstein, Hadzilacos and Goodman 1987';

export const PAXOS_COMMIT = { source: 'Gray and Lamport 2006', section: 'section 4' };

/**
 * Creates advice that points to Paxos Commit, unless disks were lost.
 * @param applies to runs that no setting can save
 * @param text says why Paxos Commit would
 */
export function towardPaxosCommit(applies: (broken: BrokenRun) => boolean, text: string) {
  const beyond: Beyond = { text, reference: PAXOS_COMMIT, simulation: 'Paxos Commit' };
  return (broken: BrokenRun) => whereDisksWereLost(broken) ?? (applies(broken) ? beyond : undefined);
}
