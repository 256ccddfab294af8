/** Creates sessions synchronously, because all definitions are loaded. */
import type { SimulationView } from '../../src/shared/contract/simulation/simulation.ts';
import type { Values } from '../../src/simulation/catalog/kit/definition.ts';
import { readSavedSession } from '../../src/simulation/sessions/opening.ts';
import { simulationOf, simulationOfType } from '../../src/simulation/catalog/registry.ts';
import type { YieldToEventLoop } from '../../src/simulation/sessions/runner.ts';
import { resumeSession, openSession, type Session } from '../../src/simulation/sessions/session.ts';

export { replayRun } from '../../src/simulation/sessions/opening.ts';
export type { Session } from '../../src/simulation/sessions/session.ts';

export function createSession(type: string, changes?: Values, yieldToEventLoop?: YieldToEventLoop): Session {
  return openSession(simulationOfType(type), changes, yieldToEventLoop);
}

export function restoreSession(data: unknown, yieldToEventLoop?: YieldToEventLoop): Session {
  const saved = readSavedSession(data);
  return resumeSession(simulationOf(saved), saved, yieldToEventLoop);
}

/** A view as it is after a reload, which forgets what could be undone. */
export const asRestored = ({ undoes: _, ...view }: SimulationView) => view;
