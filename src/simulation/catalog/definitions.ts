/** Loads the definition of a single simulation. Loading all of them would delay a panel. */
import type { SimulationDefinition } from './kit/definition.ts';
import { ownSimulation } from './own-simulations.ts';
import type { SimulationName } from './saved.ts';

/** The folders that hold simulations: one for each module of the course, and one for systems that users bring. */
const SUBJECTS = ['fundamentals', 'consensus', 'patterns', 'amazon', 'user-systems'];
const FOLDER_NAME = /^[a-z0-9-]+$/;

/**
 * Loads a simulation's definition on demand.
 * @throws UserError for an unknown type, and for a design that can't be read
 */
export async function loadDefinition({ type, design }: SimulationName): Promise<SimulationDefinition<unknown>> {
  if (design === undefined) return loadDefinitionOfType(type);
  return (await import('./user-systems/design/definition.ts')).designSimulation(design);
}

/**
 * Loads a simulation's definition from the folder that is named after its type.
 * @throws UserError for an unknown type; it lists the known ones
 * @throws Error if the definition exists but can't be loaded; it says why
 */
export async function loadDefinitionOfType(type: string): Promise<SimulationDefinition<unknown>> {
  const own = ownSimulation(type);
  if (own) return own.definition;
  const definition = (await exportsFor(type)).find((each) => each.type === type);
  return definition ?? (await import('./registry.ts')).simulationOfType(type);
}

async function exportsFor(type: string): Promise<readonly SimulationDefinition<unknown>[]> {
  if (!FOLDER_NAME.test(type)) return [];
  for (const subject of SUBJECTS) {
    try {
      return Object.values(
        (await import(`./${subject}/${type}/definition.ts`)) as Record<string, SimulationDefinition<unknown>>,
      );
    } catch (error) {
      if (isMissing(`/${subject}/${type}/definition.ts`, error)) continue;
      const reason = error instanceof Error ? error.message : String(error);
      throw new Error(`The simulation "${type}" can't be loaded: ${reason}`, { cause: error });
    }
  }
  return [];
}

/** Whether the file itself doesn't exist, as opposed to something that it imports. */
function isMissing(file: string, error: unknown): boolean {
  const { code, url, message } = error as Partial<Record<'code' | 'url' | 'message', string>>;
  // Node reports it with a code, and a bundle only in words.
  return code === 'ERR_MODULE_NOT_FOUND' ? !!url?.endsWith(file) : message === `Module not found in bundle: .${file}`;
}
