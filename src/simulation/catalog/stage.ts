/** Builds the system that a scene needs. */
import type { Scene } from '../../engine/scene/scene.ts';
import type { Stage } from '../../engine/scene/vocabulary.ts';
import { valuesOf } from './parameters.ts';
import { simulationOf } from './registry.ts';
import { buildSystem } from './system.ts';

/**
 * Builds the system on which a scene runs with one seed.
 * @throws UserError for an unknown type, and for parameters that are unknown, out of range, or don't go together
 */
export function stageFor(
  { system: { type, design, parameters, undisturbed, searched } }: Scene,
  seed: number,
): Stage<unknown> {
  const definition = simulationOf({ type, design });
  const values = valuesOf(definition.parameters, {
    ...parameters,
    ...(definition.parameters.some(({ name }) => name === 'seed') && { seed }),
  });
  const system = buildSystem(definition, values, searched);
  return {
    system,
    vocabulary: definition.vocabulary,
    watched: definition.watched(values),
    monitor: () => definition.monitor(values, system),
    schedule: undisturbed || searched ? [] : (definition.schedule?.(values) ?? []),
    checkCommand: (command, told) => definition.checkCommand(command, system, told),
  };
}
