/** A log is the term of each of its entries. */

export function isAhead(log: readonly number[], other: readonly number[]): boolean {
  const [last, otherLast] = [log.at(-1) ?? 0, other.at(-1) ?? 0];
  return last === otherLast ? log.length > other.length : last > otherLast;
}

export function show(log: readonly number[]): string {
  if (log.length === 1) return `one entry, of term ${log[0]}`;
  return log.length === 0 ? 'an empty log' : `entries of the terms ${log.join(', ')}`;
}

/** Describes what a voter compares: the log's last term and its length. */
export function summarize(log: readonly number[]): string {
  return `last term ${log.at(-1) ?? 0}, length ${log.length}`;
}

/** The hint for a candidate that got a vote although its log is behind the voter's. */
export function comparisonHint(candidate: readonly number[], voter: readonly number[]): string {
  if (candidate.at(-1) === voter.at(-1))
    return 'Both logs end in the same term, so a voter has to refuse the shorter one. Does it compare the lengths then, and do both sides count them alike?';
  return candidate.length > voter.length
    ? "The candidate's log is longer, but ends in an earlier term. Compare the terms of the last entries first, and the lengths only if those are equal."
    : "The candidate's log is shorter and ends in an earlier term. Does a voter compare the logs before every vote, using the term of the last entry rather than the current term?";
}
