/** The rule by which replicated witnesses vouch for a cached entry (re:Invent 2025, STG407). */

/**
 * A single witness that knows of a later write makes the entry stale. Only a quorum makes it fresh, because a write is
 * acknowledged once a quorum of witnesses has it, and any two quorums share a witness.
 * @param isLatest the answer that has just arrived
 * @param answers how many witnesses have answered, including this one. All earlier ones confirmed the entry
 */
export function verdictOfWitnesses(isLatest: boolean, answers: number, quorum: number): 'stale' | 'fresh' | 'pending' {
  if (!isLatest) return 'stale';
  return answers >= quorum ? 'fresh' : 'pending';
}
