/**
 * Explains a row that is wrong after a restart. The format of the file is the learner's, so the learner's own open()
 * reads earlier versions of it. That finds the change after which the row was no longer there.
 */
import type { Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import {
  changeOf,
  citeCrash,
  citeInterruption,
  quoted,
  type Finding,
  type Version,
  type WrongRow,
} from './evidence.ts';

export interface Loss {
  readonly row: WrongRow;
  readonly versions: readonly Version[];
  /** Returns what a new store finds in a file with this text. It reads all keys by default. */
  readonly replay: (text: string, keys?: string[]) => ReadonlyMap<string, unknown>;
}

type Of<Cause> = Extract<Version, { cause: Cause }>;

const hasRow = ({ row, replay }: Loss, text: string): boolean =>
  row.allowed.includes(replay(text, [row.key]).get(row.key));

export function explainLoss(loss: Loss): Finding {
  const since = loss.versions.slice(loss.row.write?.begun);
  const fatal = since.findLast(({ before }) => hasRow(loss, before));
  return { ...explainChange(loss, since, fatal), evidence: citeLoss(loss, fatal) };
}

/** Cites how the write reached the file, and the change after which open() no longer found the row. */
function citeLoss(loss: Loss, fatal: Version | undefined): Evidence[] {
  const {
    row: { write },
    versions,
  } = loss;
  if (fatal?.cause === 'crash' && hasRow(loss, fatal.safe))
    return citeInterruption(versions.slice(0, versions.indexOf(fatal) + 1));
  const own = write
    ? versions.slice(write.begun, write.returned?.versions).filter(({ cause }) => cause !== 'crash')
    : [];
  const logged = own.find(({ text }) => hasRow(loss, text));
  const earlier = versions.slice(0, write?.begun).slice(-1);
  const sync = fatal?.cause === 'crash' ? write?.returned?.sync.event : undefined;
  const isSyncDone = (sync?.end?.index ?? Infinity) < (write?.call.event?.end?.index ?? 0);
  return [
    citeCrash(earlier),
    cite.context((logged ?? own.at(-1))?.event, logged ? 'put this write into the file' : 'wrote this text'),
    cite.context(sync, isSyncDone ? 'the last sync before write() returned' : 'still running when write() returned'),
    cite.cause(fatal?.cause === 'crash' ? undefined : fatal?.event, 'once this takes effect, open() misses the write'),
    citeCrash(fatal?.cause === 'crash' ? [fatal] : versions),
  ];
}

function explainChange(loss: Loss, since: readonly Version[], fatal: Version | undefined): Finding {
  if (!fatal) return explainNeverReadable(loss, since);
  if (fatal.cause === 'replace') return explainLossInReplace(loss, fatal);
  if (fatal.cause === 'append') return explainLossInAppend(loss, fatal);
  return hasRow(loss, fatal.safe) ? explainMisreadDamage(loss, fatal) : explainUnsynced(loss, since);
}

function explainUnsynced(loss: Loss, since: readonly Version[]): Finding {
  const returned = loss.row.write?.returned;
  const logged = since.find(({ text }) => hasRow(loss, text));
  const early = (when: string, hint: string): Finding => ({
    message: `write() returned ${when}, and a crash then undid ${changeOf(loss.row)}. A confirmed write has to be durable.`,
    hint,
  });
  if (returned?.isReplacing)
    return early(
      'while replace() was still running',
      'The new text is durable only when replace() has returned. Does write() wait for it?',
    );
  if (!returned || !logged || loss.versions.indexOf(logged) >= returned.versions)
    return early(
      'before its changes were in the file',
      loss.row.write?.overlaps
        ? 'This write began during another one. Is it confirmed together with that one, before its own record is appended and synced?'
        : 'Each write has to append its changes, sync them, and wait for both before it returns.',
    );
  if (returned.sync.covers >= logged.text.length)
    return early('while the sync() of its record was still running', 'Wait until that sync() has returned.');
  if (returned.sync.length >= logged.text.length)
    return early(
      'after a sync() that began while its append() was still running',
      'A sync only covers appends that have returned. Wait for append() before you call sync().',
    );
  return early(
    'without a call of sync() after its append()',
    'Every record needs a sync that begins after it was appended. An earlier sync doesn’t cover it, even one that is still running.',
  );
}

function explainMisreadDamage({ row }: Loss, { damage }: Of<'crash'>): Finding {
  if (row.actual !== null && !row.wasWritten)
    return {
      message: `A crash left the last record ${damage ?? 'unconfirmed'}, and open() applied it: ${quoted(row.key)} has a value that was never written.`,
      hint: 'A damaged record can have the right length and still parse. Does open() verify a checksum that covers all of its keys and values?',
    };
  return {
    message: `A crash left the last record ${damage ?? 'unconfirmed'}, and open() lost ${changeOf(row)}, which is intact in the synced part of the file.`,
    hint: 'What does open() do at a damaged record? It has to keep every record before it, and apply nothing of the damaged one.',
  };
}

function explainLossInReplace(loss: Loss, replace: Of<'replace'>): Finding {
  const { row, versions, replay } = loss;
  const { caller, begun, text } = replace;

  const meanwhile = versions.slice(begun, versions.indexOf(replace));
  if (meanwhile.some(({ cause, before }) => cause === 'append' && !hasRow(loss, before)))
    return {
      message: `The store appended ${changeOf(row)} while a replace() from ${caller}() was still running, so the replace erased it.`,
      hint:
        caller === 'open'
          ? 'Does open() wait for its replace() before it returns?'
          : 'Does the next write wait until replace() has returned? Compaction has to take its turn in the same queue as the writes.',
    };
  if (text === '')
    return {
      message: `${caller}() emptied the file with replace(), and ${changeOf(row)} was gone after a crash.`,
      hint: 'Give all rows to a single replace(). If you clear the file and append them afterward, a crash can come in between.',
    };
  const found = replay(text);
  const message = `${caller}() called replace() with a text in which the next open() doesn’t find ${changeOf(row)}.`;
  if ([...found.values()].every((value) => value === null))
    return {
      message: `${message} It finds no rows there at all.`,
      hint: `The text begins with ${quoted(text.slice(0, 60))}. Does it have the rows, in the format that open() reads, including the checksum and the end of the record?`,
    };
  const isLatest = caller === 'write' && begun <= (row.write?.returned?.versions ?? -1);
  const isPartlyThere = Object.entries(row.write?.changes ?? {}).some(
    ([key, value]) => value !== null && found.get(key) === value,
  );
  if (isLatest && !isPartlyThere)
    return {
      message: `${message} That write was the one in progress, and it was confirmed.`,
      hint: 'Is the snapshot built before this write is applied to the rows in memory? It replaces the log, so it has to include the current write.',
    };
  return {
    message,
    hint: `Look at how you build the text for replace(). ${encodingHint(row) ?? 'It needs the current value of every row, however long ago that was written.'}`,
  };
}

function explainLossInAppend(loss: Loss, append: Of<'append'>): Finding {
  const { row, versions } = loss;
  if (row.write?.overlaps && row.wasWritten && row.actual !== null)
    return {
      message: `Writes of ${quoted(row.key)} overlapped, and the file got them in the wrong order. After a restart, the earlier one wins.`,
      hint: 'Append the records in the order in which write() was called. Can a new write bypass those that are waiting, for example during compaction?',
    };
  const message = `open() can read ${changeOf(row)} from the file, but no longer after the next append().`;
  const previous = versions[versions.indexOf(append) - 1];
  if (previous?.cause === 'crash' && previous.damage) return explainLossBehindDamage(loss, previous);
  if (previous?.cause === 'replace')
    return {
      message,
      hint: 'That append followed a replace(). Does the text for replace() end with your record separator?',
    };
  return {
    message,
    hint: 'Can open() tell where one record ends and the next begins, and does it apply each on top of the earlier ones?',
  };
}

function explainLossBehindDamage({ row }: Loss, { damage, before, text }: Of<'crash'>): Finding {
  const isLastCharacter = text.startsWith(before.slice(0, -1));
  return {
    message: `A restart lost ${changeOf(row)}, which the store had confirmed. An earlier crash had left the last ${isLastCharacter ? 'character' : 'record'} of the file ${damage}. open() didn’t replace the file, so the next record was appended behind the damage.`,
    at: 'Store.open',
    hint: isLastCharacter
      ? 'A record can have a valid checksum and still lack its separator, so the next one runs into it. Does open() repair the file in that case, too?'
      : `Does open() remove a record that is ${damage} from the file? Otherwise, the replay has to find the records behind it.`,
  };
}

function explainNeverReadable(loss: Loss, since: readonly Version[]): Finding {
  const { row, versions } = loss;
  const own = versions.slice(row.write?.begun, row.write?.returned?.versions);
  const appends = own.filter((version) => version.cause === 'append');
  const last = own.at(-1);
  if (!last || row.write?.returned?.isReplacing) return explainUnsynced(loss, since);
  const base = versions
    .slice(0, row.write?.begun)
    .findLast((version) => version.cause === 'replace' || (version.cause === 'crash' && version.damage));
  if (base?.cause === 'crash' && appends.length > 0) return explainLossBehindDamage(loss, base);
  const isReadableAlone = row.expected !== null && appends.some(({ record }) => hasRow(loss, record));
  if (last.cause === 'replace' && !isReadableAlone && (appends.length === 0 || row.write?.overlaps))
    return explainLossInReplace(loss, last);
  if (isReadableAlone)
    return {
      message: `open() finds ${changeOf(row)} in a file with only that record, but not behind the text that it was appended to.`,
      hint:
        base?.cause === 'replace' &&
        base.text !== '' &&
        !hasRow(loss, base.text + appends.map(({ record }) => record).join(''))
          ? `That text comes from a replace() in ${base.caller}(), and ends with ${quoted(base.text.slice(-30))}. Does it end with an intact record and exactly one separator?`
          : 'Does open() replay every record, from the oldest to the newest, so that later values overwrite earlier ones?',
    };
  if (row.write?.overlaps)
    return {
      message: `The store confirmed ${changeOf(row)}, which began during another write, but open() finds it in no version of the file.`,
      hint: 'Look at how waiting writes are batched. Is a write confirmed with a batch that was built before it arrived, or does an earlier write overwrite it in the batch?',
    };
  return {
    message: `write() appended ${quoted(appends.at(-1)?.record.slice(0, 80))}, but open() doesn’t restore ${changeOf(row)} from the undamaged file.`,
    at: 'Store.open',
    hint:
      encodingHint(row) ??
      'Does open() replay every record through the last one, and compute its checksum over the same text as write()?',
  };
}

/** Returns a hint if a change is of a kind that is easy to encode wrongly. */
function encodingHint({ key, expected }: WrongRow): string | undefined {
  if (expected === null) return 'Is a deletion saved, and does applying it remove the row?';
  if (expected === '') return 'The value is an empty string. Is that mistaken for a deletion?';
  if (key === '') return 'The key is an empty string. Is that mistaken for a missing key?';
  if (expected === 'null') return 'Can your format tell this string from a deletion?';
  const special = new Set(`${key}${expected}`.match(/[^\w.!]/gu));
  if (special.size === 0) return undefined;
  return `The key or the value contains ${quoted([...special].join(''))}. Does your code split, trim or count the text of a record in a way that such characters break?`;
}
