/** The servers' logs below each other, so that a column shows who has an entry, and where logs diverge. */
import type { Cell, InsetView } from '../../../shared/contract/insets.ts';
import type { LogEntryView } from '../../../shared/contract/simulation.ts';
import type { PicturedMoment } from './definition.ts';
import { cell, grid, MAX_ROWS, rowOf } from './insets.ts';

interface LogLook {
  readonly title: string;
  readonly note?: string;
  /** How many of the last indices are shown. */
  readonly columns: number;
  cellOf(entry: LogEntryView): Cell;
}

/** An inset with the servers' logs aligned by index; none for a cluster that is too large. */
export function alignedLogs(
  { simulator, logOf }: PicturedMoment<unknown>,
  { title, note, columns, cellOf }: LogLook,
): InsetView[] {
  const servers = simulator.nodes.filter(({ kind }) => kind === 'server');
  if (servers.length > MAX_ROWS) return [];
  const last = Math.max(columns, ...servers.map(({ id }) => logOf(id).at(-1)?.index ?? 0));
  const indices = Array.from({ length: columns }, (_, column) => last - columns + 1 + column);
  const rows = servers.map((server) => {
    const log = logOf(server.id);
    const end = log.at(-1)?.index;
    // An empty row would look like an empty log.
    if (end !== undefined && end < indices[0]!) return rowOf(server, [cell('←', 'open', `ends earlier, at ${end}`)]);
    const entries = indices.map((index) => log.find((entry) => entry.index === index));
    return rowOf(
      server,
      entries.map((entry) => (entry ? cellOf(entry) : null)),
    );
  });
  return [grid(title, indices.map(String), rows, note)];
}
