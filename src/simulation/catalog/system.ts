/** Builds the small system that a search explores. */
import { UserError } from '../../shared/util/user-error.ts';
import type { SearchProblem } from '../../engine/check/search/goals.ts';
import type { System } from '../../engine/sim/system.ts';
import type { SimulationDefinition, Values } from './kit/definition.ts';
import { valuesOf } from './parameters.ts';

/**
 * A simulation's search problem for these parameters and bounds.
 * @throws UserError for bounds that are unknown or out of range, and for a simulation without a search
 */
export function searchProblem<Message>(
  { search, title }: SimulationDefinition<Message>,
  values: Values,
  bounds: Values,
): SearchProblem<Message> {
  if (!search) throw new UserError(`The states of “${title}” can't be searched.`);
  return search.problem(values, valuesOf(search.bounds, bounds));
}

/**
 * A system to run.
 * @param bounds of a search. The system then has the nodes of the search, on the simulation's network
 * @throws UserError for values or bounds that are unknown, out of range, or don't go together
 */
export function buildSystem<Message>(
  definition: SimulationDefinition<Message>,
  values: Values,
  bounds: Values | undefined,
): System<Message> {
  if (!bounds) return definition.build(values);
  const { nodes } = searchProblem(definition, values, bounds).model;
  return { nodes, network: definition.build(values).network };
}
