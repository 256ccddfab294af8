/** Explains a wrong row of the bill by the clicks that belong to it. */
import { formatTime, COMPLETE, HOUR, MINUTE, nameOf, SECOND, type Click, type Finding, type Row } from './model.ts';

const LAST_FOR_LATEST =
  'The click before it was out of order, too. Does your watermark go back with such a click? It has to be the maximum so far.';

const followsOlderClick = ({ offset }: Click, log: readonly Click[]): boolean =>
  offset > 0 && log[offset - 1]!.time < log[offset - 1]!.latest;

export function explainRow(row: Row, rows: readonly Row[], log: readonly Click[]): Finding {
  const { counted, tooLate, completedBy, billed } = row;
  const dropped = tooLate.find(({ offset }) => offset === billed?.offset);
  if (dropped) return explainCountedTooLate(row, dropped, log);
  const last = counted.at(-1);
  if (!last) return explainRowWithoutClicks(row, log);
  if (!completedBy) return explainBilledEarly(row, log);
  if (last.offset > completedBy.offset)
    return billed && billed.offset >= last.offset
      ? explainWrongCorrection(row, last)
      : explainMissingCorrection(row, last, log);
  return billed ? explainWrongCount(row, billed.clicks) : explainNotBilled(row, completedBy, rows);
}

function explainCountedTooLate(row: Row, click: Click, log: readonly Click[]): Finding {
  const message = `A click from ${formatTime(click.time)} was billed, although the latest one is from ${formatTime(click.latest)}. A click that is more than an hour older doesn’t count.`;
  if (click.latest - HOUR <= row.minute + COMPLETE)
    return {
      message,
      hint: 'It’s only just too old. Compare the click’s own time with the latest click’s time, without rounding to a minute or subtracting the 30 s.',
    };
  return {
    message,
    hint: followsOlderClick(click, log)
      ? LAST_FOR_LATEST
      : 'Does count() check the age of every click against the latest click on any ad, before it counts it?',
  };
}

function explainRowWithoutClicks(row: Row, log: readonly Click[]): Finding {
  const message = `bill() got ${row.billed?.clicks} for ${nameOf(row)}, but no click counts for that ad in that window.`;
  if (row.tooLate.length > 0)
    return {
      message,
      hint: 'Its only clicks were more than an hour late. Are they recorded before their age is checked?',
    };
  if (!log.some(({ ad }) => ad === row.ad))
    return {
      message,
      hint: 'No ad has that name. If you join the ad and the window into one key, can you split it again when the name contains the separator?',
    };
  if (row.billed?.clicks === 0) return { message, hint: 'Bill only the ads that had clicks in the window.' };
  return {
    message,
    hint: 'How do you compute the window? It’s the click’s own time, rounded down to a multiple of 60,000, and bill() gets its start.',
  };
}

function explainBilledEarly(row: Row, log: readonly Click[]): Finding {
  const { time, latest } = log[row.billed!.offset]!;
  return {
    message: `bill() was called for ${nameOf(row)} when the latest click was from ${formatTime(latest)}. That window closes only with a click from ${formatTime(row.minute + COMPLETE)} or later.`,
    hint:
      time < latest
        ? `The click from ${formatTime(time)} came out of order, but its window is still open. How do you decide that a click is late and has to be billed at once?`
        : 'Check your condition for a closed window. The 30 s count from the end of the window, and only the times of clicks matter.',
  };
}

function explainNotBilled(row: Row, click: Click, rows: readonly Row[]): Finding {
  const message = `The click from ${formatTime(click.time)} closed a window, but bill() wasn’t called for ${nameOf(row)}.`;
  const others = rows.filter(({ billed }) => billed?.offset === click.offset);
  if (click.time - row.minute > HOUR)
    return {
      message,
      hint: 'Time jumped by more than an hour. Are old windows deleted or skipped before they have been billed?',
    };
  if (row.counted.every(({ time, latest }) => time < latest))
    return {
      message,
      hint: 'Its clicks came out of order. Are they kept, and does your search for closed windows assume that windows were opened in order?',
    };
  if (others.some(({ minute }) => minute === row.minute))
    return {
      message,
      hint: 'Another ad of that window was billed. Is each ad counted under its exact name, and are all of them billed before count() returns?',
    };
  if (others.length > 0)
    return {
      message,
      hint: 'Another window was billed. One click can close several: does your loop cover all of them?',
    };
  if (click.time === row.minute + COMPLETE)
    return {
      message,
      hint: 'That click is from exactly 30 s after the end of the window. Does your comparison include the boundary?',
    };
  if (click.ad !== row.ad)
    return {
      message,
      hint: 'That click was on another ad. Do you keep one watermark for all ads, and check the windows of all ads?',
    };
  return {
    message,
    hint: 'Does every count() first advance the watermark, and then bill each window whose end it has reached?',
  };
}

function explainWrongCount(row: Row, clicks: number): Finding {
  const times = row.counted.slice(0, 6).map(({ time }) => formatTime(time));
  const message = `bill() got ${clicks} for ${nameOf(row)}, but the right count is ${row.expected}.`;
  const listed = `Its clicks are from ${times.join(', ')}.`;
  if (clicks > row.counted.length)
    return { message, hint: `${listed} Do clicks of another window or another ad end up in the same count?` };
  if (row.counted.some(({ time, latest }) => time < latest))
    return {
      message,
      hint: `${listed} Is a click that comes out of order dropped, or counted in the latest window instead of its own?`,
    };
  return {
    message,
    hint: `${listed} Does each of them add 1 to the same count, from the first millisecond of the window through the last?`,
  };
}

function explainMissingCorrection(row: Row, click: Click, log: readonly Click[]): Finding {
  const { time, latest } = click;
  const message = `A late click from ${formatTime(time)} came when the latest one was from ${formatTime(latest)}, and bill() wasn’t called for ${nameOf(row)}. The corrected count has to be billed immediately.`;
  if (latest - time === HOUR)
    return {
      message,
      hint: 'The click is exactly an hour old, so it still counts. Check the boundary of your comparison.',
    };
  if (latest - row.minute > HOUR)
    return {
      message,
      hint: 'The click is less than an hour old, but the start of its window is older. Does your age check use the click’s own time?',
    };
  if (latest - time > HOUR - 90 * SECOND)
    return {
      message,
      hint: 'The click is just under an hour old. Is your cutoff exactly an hour before the latest click?',
    };
  if (latest === row.minute + COMPLETE)
    return {
      message,
      hint: 'The latest click is from exactly 30 s after the end of that window. Does your test for a late click include the boundary?',
    };
  if (row.counted.length === 1)
    return {
      message,
      hint: 'It’s the first click on that ad in that window, so nothing was billed before. Do you decide that a window is closed by the watermark, or by what you have billed?',
    };
  if (followsOlderClick(click, log)) return { message, hint: LAST_FOR_LATEST };
  return {
    message,
    hint: 'Does count() drop or hold back a click whose window was already billed? Or does this click set your watermark back, so that its window looks open?',
  };
}

function explainWrongCorrection(row: Row, { time, latest }: Click): Finding {
  const { clicks } = row.billed!;
  const message = `After a late click from ${formatTime(time)}, bill() got ${clicks} for ${nameOf(row)}, but the new total is ${row.expected}.`;
  if (clicks > row.counted.length)
    return {
      message,
      hint:
        row.tooLate.length > 0
          ? 'An earlier click was more than an hour late. Is it counted before its age is checked?'
          : 'Is a late click added twice?',
    };
  if (clicks === 1 && latest - row.minute >= HOUR - MINUTE)
    return {
      message,
      hint: `The latest click is from ${formatTime(latest)}, and the count seems to have been deleted too early. Keep a window until its end, not its start, is more than an hour old.`,
    };
  if (clicks === 1)
    return {
      message,
      hint: 'Are the counts of a billed window deleted, or do you bill only the difference? Keep them for an hour, and bill the total.',
    };
  return { message, hint: 'Is each late click added to the stored count, before you pass that count to bill()?' };
}

export function explainRepetition(row: Row, previous: number, log: readonly Click[]): Finding {
  const { clicks, offset } = row.billed!;
  const message = `bill() got ${clicks} for ${nameOf(row)} a second time, after the click from ${formatTime(log[offset]!.time)}. Without a crash, the billing system gets each count only once.`;
  if (previous === offset)
    return {
      message,
      hint: 'Both calls came after the same click. Do two paths bill it, such as those for late clicks and for closed windows?',
    };
  if (log[offset - 1]!.latest === row.minute + COMPLETE)
    return {
      message,
      hint: 'The latest click before it was from exactly 30 s after the end of that window. Do your tests for “closes now” and “was already closed” agree on that boundary?',
    };
  if (log[offset]!.time < row.minute + MINUTE)
    return {
      message,
      hint: 'That click is late, and didn’t change this count. Bill only the ad and the window that it changes.',
    };
  if (log[previous]!.time < row.minute + MINUTE)
    return {
      message,
      hint: 'The first call was for a late click. Is that count recorded as billed, and does your watermark stay where it was?',
    };
  if (followsOlderClick(log[offset]!, log))
    return {
      message,
      hint: 'The click before it was out of order. Does your watermark go back with such a click, so that the window closes again?',
    };
  return { message, hint: 'How do you remember that a closed window has been billed?' };
}
