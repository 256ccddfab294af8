import { MAELSTROM } from '../maelstrom/choices.ts';

/** The type of the simulation. */
export const SERVICE = 'service';

/** Whether the nodes of this type of system are real processes, whose runs are recorded because they never repeat. */
export function runsInRealTime(type: string): boolean {
  return type === SERVICE || type === MAELSTROM;
}
