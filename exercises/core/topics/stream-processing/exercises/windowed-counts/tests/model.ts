/** What the bill should say after some clicks, and why. */
import type { Details } from 'dsim/grading';
import { type Found } from '../../../../../shared-tests/patterns/evidence.ts';

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
/** How long after its start a window closes. */
export const COMPLETE = MINUTE + 30 * SECOND;

export interface Click {
  readonly offset: number;
  readonly ad: string;
  readonly time: number;
  /** The time of the latest click so far, including this one. */
  readonly latest: number;
  /** The latest call of count() with this click. */
  event?: Found;
}

/** The clicks on one ad in one minute. */
export interface Place {
  readonly ad: string;
  readonly minute: number;
}

/** A call of bill(). */
export interface Entry extends Place {
  readonly clicks: number;
  /** When the entry reaches the bill. */
  readonly at: number;
  /** The offset of the last click that the counter had been given. */
  readonly offset: number;
  readonly event: Found;
}

export interface Row extends Place {
  readonly counted: readonly Click[];
  readonly tooLate: readonly Click[];
  readonly completedBy: Click | undefined;
  /** The number that the bill should have, if any. */
  readonly expected: number | undefined;
  readonly billed: Entry | undefined;
}

export interface Finding extends Details {
  readonly message: string;
}

export function buildRows(log: readonly Click[], entries: readonly Entry[]): readonly Row[] {
  const rows = new Map<string, Place & { counted: Click[]; tooLate: Click[]; billed: Entry | undefined }>();
  const rowAt = (ad: string, minute: number) => {
    const key = `${minute} ${ad}`;
    if (!rows.has(key)) rows.set(key, { ad, minute, counted: [], tooLate: [], billed: undefined });
    return rows.get(key)!;
  };
  for (const click of log)
    rowAt(click.ad, click.time - (click.time % MINUTE))[isTooLate(click) ? 'tooLate' : 'counted'].push(click);
  for (const entry of entries) rowAt(entry.ad, entry.minute).billed = entry;
  return [...rows.values()].map(({ ad, minute, counted, tooLate, billed }) => {
    const completedBy = log.find(({ time }) => time >= minute + COMPLETE);
    return {
      ad,
      minute,
      counted,
      tooLate,
      billed,
      completedBy,
      expected: completedBy && counted.length > 0 ? counted.length : undefined,
    };
  });
}

export const isTooLate = ({ time, latest }: Click): boolean => time < latest - HOUR;

/** Formats a time as `10:05`, `10:05:30` or `10:05:29.999`. */
export function formatTime(time: number): string {
  const digits = (value: number, length: number): string => String(Math.floor(value)).padStart(length, '0');
  const seconds = time % MINUTE === 0 ? '' : `:${digits((time % MINUTE) / SECOND, 2)}`;
  const fraction = time % SECOND === 0 ? '' : `.${digits(time % SECOND, 3)}`;
  return `${Math.floor(time / HOUR)}:${digits((time % HOUR) / MINUTE, 2)}${seconds}${fraction}`;
}

export const nameOf = ({ ad, minute }: Place): string => `"${ad}" in the ${formatTime(minute)} window`;
