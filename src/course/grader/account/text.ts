/** Renders an account as lines of text, for the Testing view, the reports of `dsim grade` and the page's text form. */
import { evidenceOf, type Account, type AccountEvent } from './account.ts';

export interface AccountLine {
  /** The evidence has the same numbers as in the picture and in the code. Without evidence, every event has one. */
  readonly number: number | undefined;
  readonly text: string;
  readonly place: AccountEvent['place'];
}

/** The most events in a row that the text tells although the picture folds them. It has more room than the picture. */
const MAX_BETWEEN = 3;
/** Without evidence, the text tells every event, unless a simulation has more than this. */
const MAX_TOLD = 20;

export function listLines(account: Account): readonly AccountLine[] {
  const evidence: readonly AccountEvent[] = evidenceOf(account);
  const isLong = account.events.length > MAX_TOLD && account.participants.some(({ kind }) => kind === 'node');
  if (evidence.length === 0 && !isLong)
    return account.events.map(({ sentence, place }, index) => ({ number: index + 1, text: sentence, place }));
  let count = 0;
  const lineOf = (event: AccountEvent): AccountLine => ({
    number: event.finding || evidence.length === 0 ? ++count : undefined,
    text: `${event.sentence}${event.finding?.remark ? ` [${event.finding.remark}]` : ''}${event.method ? ` (in ${event.method})` : ''}`,
    place: event.place,
  });
  return splitAtFolds(account.events).flatMap((events) =>
    events[0]!.isShown || events.length <= MAX_BETWEEN
      ? events.map(lineOf)
      : { number: undefined, text: `(${countEvents(events)})`, place: undefined },
  );
}

/** Splits events into stretches that are all shown or all folded. */
export function splitAtFolds(events: readonly AccountEvent[]): readonly (readonly AccountEvent[])[] {
  const starts = [...events.keys()].filter((index) => events[index]!.isShown !== events[index - 1]?.isShown);
  return starts.map((start, index) => events.slice(start, starts[index + 1]));
}

/** Counts folded events, as in `4 more events`. A gap stands for an unknown number. */
export function countEvents(events: readonly AccountEvent[]): string {
  if (events.some(({ kind }) => kind === 'gap')) return 'more events';
  const count = events.filter(({ kind }) => kind !== 'pause').length;
  return `${count} more ${count === 1 ? 'event' : 'events'}`;
}

/** The sentences alone, which are the `story` of a report in JSON and of a stored coding round. */
export function listSentences(account: Account | undefined): string[] {
  return account ? listLines(account).map(({ text }) => text) : [];
}

/** Returns an account's heading. An account claims to explain a failure only if it has evidence. */
export function headingOf(account: Account | undefined): string {
  return account && evidenceOf(account).length > 0 ? 'Why it failed' : 'What happened';
}

/**
 * Formats an account with one event per line. Only evidence names its line of code, as in the picture.
 */
export function formatAccount(account: Account): string {
  const lines = listLines(account);
  const hasEvidence = evidenceOf(account).length > 0;
  const width = String(Math.max(...lines.map(({ number = 0 }) => number))).length + 1;
  return lines
    .map(
      ({ number, text, place }) =>
        `${(number ? `${number}.` : '').padStart(width)} ${text}${hasEvidence && number && place ? ` (${place.file}:${place.line})` : ''}`,
    )
    .join('\n');
}
