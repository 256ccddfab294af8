/** The ids by which links and stored data may name a topic's simulation. */
import type { DistributedSimulation } from './model.ts';

/** Whether it has this id, or had it. */
export function isKnownAs(simulation: DistributedSimulation, id: string): boolean {
  return simulation.simulationId === id || (simulation.replaces ?? []).includes(id);
}
