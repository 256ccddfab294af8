/** Draws both tables row by row with the backfill between them, and the pages that each server has just shown. */
import type { LogClient, LogLabel, LogRow, LogView } from '../../../shared/contract/views/log.ts';
import { Application } from '../../../engine/models/migration/application.ts';
import { Backfill } from '../../../engine/models/migration/backfill.ts';
import { Customers, type Pages } from '../../../engine/models/migration/customers.ts';
import type { Key, MigrationMessage, MigrationNote } from '../../../engine/models/migration/messages.ts';
import { BACKFILL, CUSTOMERS, keysOf, SERVERS, TABLES } from '../../../engine/models/migration/system.ts';
import { rowsIn } from '../../../engine/models/migration/table.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { copiesInFlight } from '../kit/views/log-replicas.ts';
import { bracket, logLabel, logView, nodeRow } from '../kit/views/log.ts';

type Moment = PicturedMoment<MigrationMessage>;

const MAX_KEYS = 12;

export function logOfMigration(moment: Moment): LogView {
  const keys = keysOf(Math.min(moment.values['rows'] ?? 0, MAX_KEYS));
  const rows = [
    tableRow(moment, keys, TABLES.old, TABLES.new),
    backfillRow(moment, keys),
    tableRow(moment, keys, TABLES.new, TABLES.old),
  ];
  const columnsOf = (message: MigrationMessage): number[] =>
    message.type === 'copy' ? message.rows.map(({ key }) => keys.indexOf(key)) : [];
  return logView({
    rows,
    clients: serversOf(moment),
    arrows: copiesInFlight(moment, rows, columnsOf),
    width: keys.length,
    axis: 'Row',
    headingOf: (column) => moment.nameOf.word(keys[column]!),
    legend: 'A box is one subscription, with its version.',
  });
}

function tableRow(moment: Moment, keys: readonly Key[], table: NodeId, otherTable: NodeId): LogRow {
  const { nodes } = moment.simulator;
  const own = rowsIn(nodes[table]!.disk);
  const other = rowsIn(nodes[otherTable]!.disk);
  const records = keys.flatMap((key, column) => {
    const version = own[key]?.version;
    if (version === undefined) return [];
    const isStale = version < (other[key]?.version ?? 0);
    return { ...(isStale ? logLabel(`v${version}`, 'bad', 'stale') : logLabel(`v${version}`)), column };
  });
  const notes = notesUntil<MigrationNote>(moment).flatMap(({ node, note }) => (node === table ? note : []));
  const markers = notes.flatMap((note) => {
    if (note.note !== 'overwritten' || own[note.key]?.version !== note.by || !keys.includes(note.key)) return [];
    const column = keys.indexOf(note.key);
    return bracket(column, column + 1, `✗ a copy of v${note.by} overwrote v${note.version}`, 'bad');
  });
  const missing = keys.length - records.length;
  const size = missing > 0 ? logLabel(`${missing} missing`, 'warning') : logLabel('all rows');
  const status = notes.some(({ note }) => note === 'dropped') ? logLabel('dropped') : size;
  return nodeRow(moment, nodes[table]!, { isSource: true, status, records, markers: markers.slice(-1) });
}

function backfillRow(moment: Moment, keys: readonly Key[]): LogRow {
  const node = moment.simulator.nodes[BACKFILL]!;
  const { waiting, copied } = node.life instanceof Backfill ? node.life.state : { waiting: [], copied: 0 };
  const records = waiting
    .filter(({ key }) => keys.includes(key))
    .map(({ key, version }) => ({ ...logLabel(`v${version}`), state: 'open' as const, column: keys.indexOf(key) }));
  const atRest = logLabel(copied > 0 ? 'done' : node.lives > 1 ? 'idle since its crash' : 'idle');
  return nodeRow(moment, node, { records, status: waiting.length > 0 ? logLabel('copying', 'active') : atRest });
}

function serversOf({ simulator: { nodes }, nameOf }: Moment): LogClient[] {
  const customers = nodes[CUSTOMERS]!.life;
  const lastSecond = customers instanceof Customers ? customers.state.past?.latest : undefined;
  return SERVERS.map(({ id }, position) => {
    const { life } = nodes[id]!;
    const server = { name: nameOf(id), node: id };
    if (!(life instanceof Application)) return { ...server, requests: [logLabel('✗ crashed', 'bad')] };
    const { reads, compares, writes } = life.state.release;
    const detail = `reads ${compares ? 'both' : reads}, writes ${writes.length > 1 ? 'both' : writes[0]}`;
    return { ...server, requests: [{ ...judgePages(lastSecond?.pages[position]), detail }] };
  });
}

function judgePages(pages: Pages | undefined): LogLabel {
  if (pages?.missing) return logLabel('✗ empty pages', 'bad');
  if (pages?.outdated) return logLabel('✗ stale pages', 'bad');
  return pages?.right ? logLabel('✓ pages correct', 'good') : logLabel('no page views');
}
