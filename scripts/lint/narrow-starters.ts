/** The starters that fit beside their task on a laptop's screen, where the editor shows about 80 columns. */

export const STARTER_WIDTH = 80;

/** The exercises whose starters keep to that width in every language. */
export const NARROW_EXERCISES: readonly string[] = [
  'cache-round',
  'circuit-breaker',
  'event-store',
  'paxos-acceptor',
  'projection',
  'raft-election',
  'raft-log',
  'rate-limiter-round',
  'saga-orchestrator',
  'scheduler-round',
];
