/** Moves between events with the keyboard. */
import { NONE, type Columns } from './columns.ts';

export type NavigationMove = 'next' | 'previous' | 'later' | 'earlier' | 'other-end' | 'line-after' | 'line-before';

/**
 * Where a move leads from an event.
 * @param from NONE before the first event
 * @returns the event to go to; null if there is none
 */
export function findDestination(columns: Columns, from: number, move: NavigationMove): number | null {
  // Before anything has happened, only the first event can follow.
  if (from === NONE) return within(columns, 0);
  switch (move) {
    case 'next':
      return within(columns, from + 1);
    case 'previous':
      return within(columns, from - 1);
    case 'later':
      return onLine(columns, from, 1);
    case 'earlier':
      return onLine(columns, from, -1);
    case 'other-end':
      return within(columns, columns.otherEndOf(from));
    case 'line-after':
      return acrossLines(columns, from, 1);
    case 'line-before':
      return acrossLines(columns, from, -1);
  }
}

function within(columns: Columns, event: number): number | null {
  return event >= 0 && event < columns.length ? event : null;
}

function onLine(columns: Columns, from: number, by: number): number | null {
  const line = columns.lines[columns.lineOf(from)]!;
  const index = columns.indexOf(from) + by;
  return index >= 0 && index < line.length ? line.at(index) : null;
}

/** The nearest event in time on the next line that has any. */
function acrossLines(columns: Columns, from: number, by: number): number | null {
  for (let line = columns.lineOf(from) + by; line >= 0 && line < columns.lines.length; line += by) {
    const event = columns.nearestOn(line, columns.timeOf(from));
    if (event !== NONE) return event;
  }
  return null;
}
