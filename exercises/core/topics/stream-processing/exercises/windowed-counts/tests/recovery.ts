/** Explains a wrong position or a wrong row by the crash before it. */
import { type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { formatTime, isTooLate, nameOf, type Click, type Finding, type Row } from './model.ts';

/** A checkpoint that has returned. */
export interface Checkpoint {
  readonly position: number;
  readonly hasWaited: boolean;
  readonly returned?: Found;
}

export interface Restart {
  /** The offset at which the new counter resumed. */
  readonly position: number;
  /** How many clicks the old counter had been given. */
  readonly read: number;
  /** The position of the last checkpoint that had returned. */
  readonly confirmed: number;
  readonly isInCheckpoint: boolean;
  readonly crash: Found;
  /** The return of position(). */
  readonly resumed: Found;
}

export function explainPosition(position: number, checkpoint: Checkpoint, log: readonly Click[]): Finding {
  const said = `After a crash, position() returned ${position}`;
  if (!Number.isInteger(position) || position < 0)
    return { message: `${said}, which isn’t an offset.`, hint: 'With nothing in the store, the position is 0.' };
  if (position > log.length)
    return {
      message: `${said}, but the next click has offset ${log.length}, so it would be skipped.`,
      hint: 'The position is the offset of the last click plus 1, and 0 at first. Is 1 added twice?',
    };
  const message = `${said}, but checkpoint() had returned after the click with offset ${checkpoint.position - 1}. The log now begins at ${checkpoint.position}.`;

  const missed = log.slice(position, checkpoint.position);
  if (missed.every(isTooLate))
    return {
      message,
      hint: 'The last click was too late to count. Does such a click still advance the position that you save?',
    };
  if (missed.every(({ time, latest }) => time < latest))
    return {
      message,
      hint: 'The last click came late. Does that path through count() advance the position that you save?',
    };
  if (!checkpoint.hasWaited)
    return {
      message,
      hint: 'That checkpoint() returned without waiting for the disk. Does it call store.sync() and wait for it?',
    };
  if (missed.length === 1)
    return {
      message,
      hint: 'Is that the offset of the last click that you counted? The position is that of the next one.',
    };
  return {
    message,
    hint: 'Does every checkpoint() put the current position into the store before it syncs, and does the constructor read it back?',
  };
}

/** Explains a wrong row by a crash. Returns undefined if the crashes have no evident part in it. */
export function explainRecovery(row: Row, restarts: readonly Restart[]): Finding | undefined {
  const { counted, tooLate, completedBy, billed } = row;
  const restart = restarts.at(-1);
  if (!restart || !completedBy) return undefined;
  const dropped =
    tooLate.find(({ offset }) => offset === billed?.offset) ?? (counted.length === 0 ? tooLate[0] : undefined);
  if (dropped)
    return {
      message: `After a restart, a click from ${formatTime(dropped.time)} was billed, although it’s more than an hour older than the latest one, from ${formatTime(dropped.latest)}.`,
      hint: 'Is the exact latest event time saved in the checkpoint, and restored?',
    };
  const last = counted.at(-1);
  if (!last) return undefined;
  const message = `After a restart from offset ${restart.position}, the billing system has ${billed?.clicks ?? 'nothing'} for ${nameOf(row)} instead of ${row.expected}.`;
  const due = Math.max(last.offset, completedBy.offset);
  const isBilled = billed !== undefined && billed.offset >= due;
  const skipping = restarts.find(({ position }) => position > due);
  if (!isBilled && skipping) return explainSavedBeforeBilling(row, due, skipping);
  const isTooHigh = (billed?.clicks ?? 0) > counted.length;
  if (restarts.some(({ isInCheckpoint }) => isInCheckpoint))
    return {
      message: `${message} A crash had interrupted checkpoint().`,
      hint: `${isTooHigh ? 'The counts seem to have reached the disk without their position' : 'Only a part of the state seems to have reached the disk'}. Do you set the position, the counts and the latest event time before a single sync?`,
    };
  if (isTooHigh)
    return {
      message,
      hint: 'Clicks seem to count twice. Do the saved counts include clicks from the saved position on? Save both together.',
    };
  if (restart.position > restart.confirmed)
    return {
      message,
      hint: 'That offset is past the last checkpoint. Is the position saved without the counts that belong to it?',
    };
  if (!isBilled && due < restart.read)
    return {
      message,
      hint: 'The click that leads to this count was read again, without a call of bill(). Does the store have something newer than the saved position, such as the latest event time or a mark that it was billed?',
    };
  if (!isBilled && last.offset > completedBy.offset)
    return {
      message: `${message} The late click from ${formatTime(last.time)} wasn’t billed.`,
      hint: 'The new counter doesn’t seem to know that this window is closed. Is the latest event time saved and restored, along with any record of billed windows?',
    };
  if (counted[0]!.offset >= restart.position) return undefined;
  if (completedBy.offset >= restart.position)
    return {
      message,
      hint: `That window was still open at the checkpoint. Are its counts saved, and restored under the same keys${isBilled ? ' of the same type' : ' as not yet billed'}?`,
    };
  const wasCorrected = counted.some(({ offset }) => offset > completedBy.offset && offset < restart.position);
  return {
    message,
    hint: wasCorrected
      ? 'A late click had changed that window before the checkpoint. Does the checkpoint save such a change, too?'
      : 'That window was billed before the checkpoint. Are the counts of billed windows saved and restored, too? Late clicks need them for an hour.',
  };
}

function explainSavedBeforeBilling(row: Row, due: number, { position, confirmed, isInCheckpoint }: Restart): Finding {
  const message = `The machine crashed before a bill() of ${row.expected} for ${nameOf(row)} had finished. The saved position, ${position}, was already past the click that leads to it, so the billing system never got that count.`;
  const kind = due === row.completedBy?.offset ? 'a closed window' : 'a late click';
  return {
    message,
    hint:
      confirmed > due || isInCheckpoint
        ? `Does count() wait for every bill() of ${kind}? If not, checkpoint() has to, before it saves.`
        : 'No checkpoint covered that click. Does count() save its progress before bill() has returned?',
  };
}
