/** The parts that an exercise's code can play in a built-in simulator. */
export const PATTERN_NAMES = ['circuit-breaker', 'saga', 'event-store', 'projection'] as const;

export type PatternName = (typeof PATTERN_NAMES)[number];

/** The class of the learner's code that plays each part. */
export const PATTERN_CLASSES: Readonly<Record<PatternName, string>> = {
  'circuit-breaker': 'CircuitBreaker',
  saga: 'Orchestrator',
  'event-store': 'EventStore',
  projection: 'Projection',
};
