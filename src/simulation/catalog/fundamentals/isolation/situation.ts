/** Says which transactions are open, who waits for whose lock, and what has been committed. */
import { Database, type OpenTransaction } from './model/database.ts';
import { findConflictingHolders } from './model/locks.ts';
import type { IsolationMessage, IsolationNote } from './model/messages.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { inWords } from '../../kit/format.ts';
import { notesUntil } from '../../kit/notes.ts';
import { findOutage, type Outage } from '../../kit/outages.ts';
import { toNarration } from '../../kit/situation.ts';
import { describeAnomalies, sayCommitted } from './sequence.ts';

type Moment = PicturedMoment<IsolationMessage>;

const WHY_STILL_OPEN: Readonly<Record<Outage['kind'], string>> = {
  down: 'but the database hasn’t seen the connection close',
  paused: 'but the connection is still open',
  'cut off': 'which can’t tell that from an idle client',
};

export function situationOfIsolation(moment: Moment): Narration | undefined {
  const { id, life } = moment.simulator.nodes.at(-1)!;
  const outage = findOutage(moment, [id]);
  if (outage)
    return toNarration(
      `${outage.clause}, so no statement gets an answer`,
      outage.kind === 'down'
        ? 'Committed rows are safe on its disk. Open transactions and their locks are gone.'
        : 'It keeps its open transactions and their locks.',
    );
  if (!(life instanceof Database)) return undefined;
  if (life.state.open.size > 0) return describeOpen(moment, life);
  const notes = notesUntil<IsolationNote>(moment);
  if (notes.length === 0) return undefined;
  const anomaly = describeAnomalies(notes, moment).get(
    notes.findLast(({ note }) => note.note === 'commits')?.event ?? -1,
  );
  return toNarration(
    `No transaction is open, and the database has ${sayCommitted(moment)}`,
    anomaly ? `${anomaly}.` : 'Only committed transactions leave a trace, and no lock outlasts its transaction.',
  );
}

function describeOpen(moment: Moment, { state: { open } }: Database): Narration {
  const all = [...open.values()];
  const name = (transactions: readonly OpenTransaction[]): string =>
    inWords(
      transactions.map(({ id, client }) => `${moment.nameOf(client)}’s T${id}`),
      'and',
    );
  const waiting = all.find(({ wanted }) => wanted.length > 0);
  const holders = waiting ? findConflictingHolders(waiting.wanted, waiting.id, all).map((id) => open.get(id)!) : all;
  const outage = findOutage(
    moment,
    holders.map(({ client }) => client),
    [moment.simulator.nodes.length - 1],
  );
  return toNarration(
    waiting
      ? `${name([waiting])} waits for a lock held by ${name(holders)}`
      : `${name(all)} ${all.length === 1 ? 'is' : 'are'} still open`,
    outage
      ? `${outage.clause}, ${WHY_STILL_OPEN[outage.kind]}. In production, a timeout has to end such a transaction.`
      : 'A transaction keeps any locks until it commits or rolls back.',
  );
}
