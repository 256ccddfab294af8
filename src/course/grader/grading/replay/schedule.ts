/** Chooses which of a run's faults and commands its picture shows. */
import type { RunEvent } from './chronicle.ts';
import type { MarkedRun } from './evidence.ts';

/** How many faults and commands are shown without a test's notes, and beside them. */
const ROOM = 12;
const ROOM_BESIDE_NOTES = 6;
/** The kinds of scheduled events, in the order in which they get room. */
const GROUPS = [['crash', 'restart'], ['command'], ['fault']];

/**
 * Selects what the test did to the run. A test that has given several moments a role has told the story itself, and its
 * other faults mostly set the stage. Then only the crashes of the nodes that are down at its end remain.
 */
export function selectSchedule({ events, marks }: MarkedRun): ReadonlySet<RunEvent> {
  const noted = events.filter((event) => marks.get(event)?.moment);
  if (noted.length === 0) {
    const lastCrashes = new Map(events.filter(({ kind }) => kind === 'crash').map((crash) => [crash.node, crash]));
    // Of too many, the last ones are shown, so that no fault lacks its repair.
    return new Set([...fill(events, ROOM, (room) => Math.ceil(room / 2)), ...lastCrashes.values()]);
  }
  const isTold = noted.filter((event) => marks.get(event)!.moment!.role).length > 1;
  const outages = findOutages(events, noted.at(-1)!.step);
  return new Set([...(isTold ? [] : fill(events, ROOM_BESIDE_NOTES, () => 0)), ...outages]);
}

/** @param partOf how many of its last events a group gets if it doesn't fit into the remaining room */
function fill(events: readonly RunEvent[], room: number, partOf: (room: number) => number): readonly RunEvent[] {
  const chosen: RunEvent[] = [];
  for (const kinds of GROUPS) {
    const group = events.filter(({ kind }) => kinds.includes(kind));
    const left = room - chosen.length;
    chosen.push(...(group.length <= left ? group : group.slice(group.length - partOf(left))));
  }
  return chosen;
}

/** Finds the crashes of the nodes that are down at a step. */
function findOutages(events: readonly RunEvent[], step: number): readonly RunEvent[] {
  const changes = events.filter((event) => event.step <= step && (event.kind === 'crash' || event.kind === 'restart'));
  return [...new Map(changes.map((event) => [event.node, event])).values()].filter(({ kind }) => kind === 'crash');
}
