/** How a design round divides its time. */
import { DRILL_MINUTES, STAGES, type Format, type Stage } from '../../../shared/contract/stages.ts';

const MINUTE = 60_000;

/** In the order of the stages. Most of a longer round goes to the deep dives, and so does each change of a constraint. */
const TIMETABLES = {
  35: { minutes: [3, 3, 2, 2, 8, 16, 1], turns: 1, probed: { turns: 0, dives: 2 } },
  45: { minutes: [4, 3, 3, 3, 10, 20, 2], turns: 2, probed: { turns: 1, dives: 2 } },
  60: { minutes: [5, 4, 4, 4, 12, 28, 3], turns: Infinity, probed: { turns: 2, dives: 3 } },
};

/** What a change of a constraint takes. A candidate who is this late after the design gets one fewer. */
export const CHANGE_MS = 4 * MINUTE;
/** What a conversation leaves for the flow and the deep dives. */
export const PROBING_MINUTES = 15;

/** In milliseconds. */
export function timetableOf(format: Format): { stage: Stage; planned: number }[] {
  if (format.mode === 'drill') return [{ stage: format.stage, planned: DRILL_MINUTES * MINUTE }];
  return STAGES.map((stage, place) => ({ stage, planned: TIMETABLES[format.minutes].minutes[place]! * MINUTE }));
}

/** How many of a scenario's changes the interviewer gets to. Probing takes the time of one. */
export function turnsIn(format: Format, hasProbing: boolean): number {
  if (format.mode === 'drill') return 0;
  const timetable = TIMETABLES[format.minutes];
  return (hasProbing ? timetable.probed : timetable).turns;
}

/** @param format missing for a conversation */
export function divesIn(format: Format = { mode: 'mock', minutes: 45 }): number {
  return format.mode === 'drill' ? 0 : TIMETABLES[format.minutes].probed.dives;
}
