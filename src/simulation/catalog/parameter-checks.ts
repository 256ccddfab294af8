/** Checks the parameter values in packs, and the simulations that packs define. */
import type { SimulationDefinition } from './kit/definition.ts';
import { MAELSTROM } from './maelstrom/choices.ts';
import { shortName } from './own-simulations.ts';
import { parseWrittenValues, resolveValues, type WrittenValues } from './parameters.ts';
import { describedSimulation, type OwnSimulation } from './program/described.ts';
import { DescriptionError } from './program/description.ts';
import { simulations } from './registry.ts';

/** Throws a UserError that says what is wrong with the parameters. */
type Check = (written: WrittenValues) => void;

/** The check of each simulation's parameters, by its type. */
export function parameterChecks(): ReadonlyMap<string, Check> {
  return new Map([...simulations].map(([type, definition]) => [type, checkFor(definition)]));
}

/** The check for a pack's own simulation. @throws DescriptionError if its author's description is invalid */
export function checkOwn(own: Pick<OwnSimulation, 'type' | 'description'>): Check {
  if (shortName(own.type) === MAELSTROM)
    throw new DescriptionError([], `Scenarios know another system called "${MAELSTROM}".`, 'Rename the folder.');
  return checkFor(describedSimulation(own));
}

function checkFor<Message>({ parameters, build }: SimulationDefinition<Message>): Check {
  return (written) => void build(resolveValues(parameters, parseWrittenValues(parameters, written)));
}
