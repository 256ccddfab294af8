/** Words for the commands that clients send to a replicated key-value store. */

/**
 * Explains the answer to a client's command. A read may be answered from a leader's own state, so nothing is said about
 * its place in the log.
 */
export function explainCompleted(client: string, serial: number, op: string): string {
  return op === 'get'
    ? `This answers ${client}'s command number ${serial}. A read has to show every write that was answered before it began.`
    : 'From now on, every read has to show this write or a newer one, even if the leader crashes.';
}
